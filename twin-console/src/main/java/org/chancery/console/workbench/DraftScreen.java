package org.chancery.console.workbench;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Screen;
import org.chancery.engine.EngineException;

/**
 * Base class for the views of a draft, shown below its header and tabs. The URL holds the {@code draft}. The view
 * reloads when the draft is changed elsewhere.
 */
public abstract class DraftScreen extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    protected final transient Bench bench;

    private final Tab tab;
    private final Div head = new Div();
    private final Div said = new Div();
    private final Div body = new Div();
    private transient OpenDraft open;
    private QueryParameters address = QueryParameters.empty();

    protected DraftScreen(Tab tab, Bench bench) {
        super("workbench.tab." + tab.code());
        this.tab = tab;
        this.bench = bench;
        addClassNames("wide", "workbench", "workbench-" + tab.code());
        body.addClassName("workbench-body");
        add(head, said, body);
        bench.live().refresh(this, this::follow);
    }

    /** Creates the content below the tabs. Called whenever the URL changes or the draft is changed elsewhere. */
    protected abstract Component content(OpenDraft draft);

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        address = event.getLocation().getQueryParameters();
        said.removeAll();
        show();
    }

    /** Returns a URL parameter. */
    protected final Optional<String> parameter(String name) {
        return address.getSingleParameter(name);
    }

    /** Reloads and displays the draft. */
    protected final void show() {
        open = new OpenDraft(
                bench.workbench().drafts(), SignedIn.actor(), parameter("draft").orElse(""));
        retitle(t("workbench.tab." + tab.code()) + " · " + open.draft().title());
        showHead();
        Component content = content(open);
        if (content.getParent().isEmpty()) { // leave an attached editor in place, so that it retains its state
            body.removeAll();
            body.add(content);
        }
    }

    /** Refreshes the header. Call it after this window has saved. */
    protected final void showHead() {
        head.removeAll();
        head.add(new DraftHead(bench, open, tab, this::takeOver));
    }

    /**
     * Runs an engine command and shows any error above the content.
     *
     * @return whether it succeeded
     */
    protected final boolean attempt(Runnable act) {
        said.removeAll();
        try {
            act.run();
            return true;
        } catch (EngineException refusal) {
            say(bench.refusals().notice(refusal, getLocale()));
            return false;
        }
    }

    /** Replaces the current message. */
    protected final void say(Component notice) {
        said.removeAll();
        said.add(notice);
    }

    private void takeOver() {
        if (attempt(() -> bench.workbench().drafts().takeOver(open.actor(), open.id()))) {
            show();
        }
    }

    private void follow() {
        try {
            if (open != null && open.isBehind()) {
                show();
            }
        } catch (EngineException unanswered) {
            return; // the page header reports the outage; the next change retries
        }
    }
}
