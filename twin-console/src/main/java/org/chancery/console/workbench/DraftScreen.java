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
 * One screen of a draft, below its name, its editor and the tabs. The address holds the {@code draft}. When somebody else
 * changes the draft, the screen is shown anew.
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

    /** What stands below the tabs. Asked at each change of the address, and of the draft by somebody else. */
    protected abstract Component content(OpenDraft draft);

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        address = event.getLocation().getQueryParameters();
        said.removeAll();
        show();
    }

    /** A parameter of the address. */
    protected final Optional<String> parameter(String name) {
        return address.getSingleParameter(name);
    }

    /** Reads the draft again, and shows it. */
    protected final void show() {
        open = new OpenDraft(
                bench.workbench().drafts(), SignedIn.actor(), parameter("draft").orElse(""));
        retitle(t("workbench.tab." + tab.code()) + " · " + open.draft().title());
        showHead();
        Component content = content(open);
        if (content.getParent().isEmpty()) { // an editor keeps what it has drawn
            body.removeAll();
            body.add(content);
        }
    }

    /** After this window has saved. */
    protected final void showHead() {
        head.removeAll();
        head.add(new DraftHead(bench, open, tab, this::takeOver));
    }

    /**
     * Does something in the engine; a refusal is said above the content.
     *
     * @return whether it was done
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

    /** In place of what was said before. */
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
            return; // the masthead tells of it; the next change asks again
        }
    }
}
