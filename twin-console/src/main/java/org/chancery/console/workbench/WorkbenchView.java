package org.chancery.console.workbench;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.chancery.console.access.SignedIn;
import org.chancery.console.enactment.PendingProposals;
import org.chancery.console.shell.Addresses;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Drafts.Draft;
import org.chancery.engine.Edition;
import org.chancery.engine.EngineException;
import org.chancery.engine.Models;

/** The analyst's start page: the list of drafts and the three forms that create one. */
@Route("workbench")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class WorkbenchView extends Screen {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient Actor actor = SignedIn.actor();
    private final Div drafts = new Div();
    private final Div said = new Div();
    private transient List<Draft> shown;

    public WorkbenchView(Bench bench, Beginning beginning) {
        super("workbench.title");
        this.bench = bench;
        addClassNames("wide", "workbench-list");
        Paragraph lead = new Paragraph(t("workbench.lead"));
        lead.addClassName("lead");
        add(new H1(t("workbench.title")), lead, new PendingProposals(bench), new H2(t("workbench.drafts")), drafts);
        if (Bench.writes(actor)) {
            Div ways = new Div(
                    new ChangeForm(bench, inForce(), this::open),
                    new StarterForm(bench, beginning, this::open),
                    new ImportForm(bench, this::open));
            ways.addClassName("draft-ways");
            add(new H2(t("workbench.begin")), said, ways);
        }
        showDrafts();
        bench.live().refresh(this, this::showDrafts);
    }

    private List<Edition.Deployed> inForce() {
        Set<String> seen = new HashSet<>();
        List<Models.Version> newestFirst = bench.engine().models().versions();
        return newestFirst.stream()
                .filter(version -> seen.add(version.key()))
                .map(version -> new Edition.Deployed(version.key(), version.version()))
                .sorted(Comparator.comparing(Edition.Deployed::service))
                .toList();
    }

    /** @param beginning creates a draft and returns its id */
    private void open(Supplier<String> beginning) {
        said.removeAll();
        try {
            Addresses.go(Tab.EDIT.address(beginning.get()));
        } catch (EngineException refusal) {
            said.add(bench.refusals().notice(refusal, getLocale()));
        }
    }

    private void showDrafts() {
        List<Draft> all = bench.workbench().drafts().list(actor);
        if (all.equals(shown)) {
            return; // rendering again would lose the keyboard focus
        }
        shown = all;
        drafts.removeAll();
        List<Draft> open = all.stream().filter(WorkbenchView::isOpen).toList();
        List<Draft> closed = all.stream().filter(draft -> !isOpen(draft)).toList();
        drafts.add(open.isEmpty() ? empty() : rows(t("workbench.drafts"), open));
        if (!closed.isEmpty()) {
            String name = t("workbench.drafts.closed", closed.size());
            drafts.add(new NativeDetails(name, rows(name, closed)));
        }
    }

    private static boolean isOpen(Draft draft) {
        return draft.state() == Drafts.State.OPEN;
    }

    private Component empty() {
        Div empty = new Div(new Paragraph(t("workbench.drafts.none")));
        empty.addClassName("empty");
        return empty;
    }

    private Rows rows(String caption, List<Draft> some) {
        Rows rows = new Rows(
                caption,
                List.of(t("workbench.draft"), t("workbench.service"), t("workbench.status"), t("workbench.changed")));
        for (Draft draft : some) {
            rows.row(
                    new Anchor(Tab.EDIT.address(draft.id()), draft.title()),
                    text(bench.service(draft.service(), getLocale())),
                    text(bench.state(draft, actor, getLocale())),
                    text(bench.time().minute(draft.changedAt(), getLocale())));
        }
        return rows;
    }
}
