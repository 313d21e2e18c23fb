package org.chancery.console.workbench;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;

/**
 * Base class for the views of a draft, shown below its header and tabs. The URL holds the {@code draft}. The view
 * reloads when the draft is changed elsewhere.
 */
public abstract class AbstractDraftView extends AbstractConsoleView implements BeforeEnterObserver {

    protected final transient WorkbenchContext context;

    private final DraftTab tab;
    private final Div header = new Div();
    private final Div feedback = new Div();
    private final Div body = Widgets.box("workbench-body");
    private transient DraftSession session;
    private QueryParameters parameters = QueryParameters.empty();

    protected AbstractDraftView(DraftTab tab, WorkbenchContext context) {
        super("workbench.tab." + tab.code());
        this.tab = tab;
        this.context = context;
        addClassNames("wide", "workbench", "workbench-" + tab.code());
        add(header, feedback, body);
        context.live().subscribe(this, this::reloadIfStale);
    }

    /** Creates the content below the tabs. Called whenever the URL changes or the draft is changed elsewhere. */
    protected abstract Component createContent(DraftSession draft);

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        parameters = event.getLocation().getQueryParameters();
        feedback.removeAll();
        reload();
    }

    /** Returns a URL parameter. */
    protected final Optional<String> parameter(String name) {
        return parameters.getSingleParameter(name);
    }

    /** Reloads and displays the draft. */
    protected final void reload() {
        session = new DraftSession(
                context.workbench().drafts(),
                CurrentUser.actor(),
                parameter("draft").orElse(""));
        setPageTitle(t("workbench.tab." + tab.code()) + " · " + session.draft().title());
        refreshHeader();
        Component content = createContent(session);
        if (content.getParent().isEmpty()) { // leave an attached editor in place, so that it retains its state
            body.removeAll();
            body.add(content);
        }
    }

    /** Refreshes the header. Call it after this window has saved. */
    protected final void refreshHeader() {
        header.removeAll();
        header.add(new DraftHeader(context, session, tab, this::takeOver));
    }

    /**
     * Runs an engine command and shows any error above the content.
     *
     * @return whether it succeeded
     */
    protected final boolean tryExecute(Runnable action) {
        feedback.removeAll();
        try {
            action.run();
            return true;
        } catch (EngineException error) {
            showMessage(context.errors().banner(error, getLocale()));
            return false;
        }
    }

    /** Replaces the current message. */
    protected final void showMessage(Component message) {
        feedback.removeAll();
        feedback.add(message);
    }

    private void takeOver() {
        if (tryExecute(() -> context.workbench().drafts().takeOver(session.actor(), session.id()))) {
            reload();
        }
    }

    private void reloadIfStale() {
        try {
            if (session != null && session.isStale()) {
                reload();
            }
        } catch (EngineException unavailable) {
            return; // the page header reports the outage; the next change retries
        }
    }
}
