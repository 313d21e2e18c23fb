package org.chancery.console.enactment;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Addresses;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Rows;
import org.chancery.console.workbench.Bench;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Actor;
import org.chancery.engine.Enactments.Enactment;
import org.chancery.engine.Enactments.Shipped;
import org.chancery.engine.EngineException;

/** Lists releases awaiting approval or their date, and bundled service updates awaiting an analyst. Hidden if empty. */
public class PendingProposals extends Section {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient Actor actor = SignedIn.actor();
    private final Div proposals = new Div();
    private final transient List<Shipped> heldBack;
    private transient List<Enactment> shown;

    public PendingProposals(Bench bench) {
        this.bench = bench;
        setId("pending-proposals");
        heldBack = bench.workbench().enactments().heldBack(actor);
        add(new H2(getTranslation("enact.pending")));
        heldBack.forEach(shipped -> add(waiting(shipped)));
        add(proposals);
        show();
        bench.live().refresh(this, this::follow);
    }

    private void follow() {
        try {
            show();
        } catch (EngineException unanswered) {
            return; // the page header reports the outage; the next change retries
        }
    }

    private void show() {
        List<Enactment> pending = bench.workbench().enactments().pending(actor);
        if (pending.equals(shown)) {
            return; // redrawing would lose the focus
        }
        shown = pending;
        setVisible(!pending.isEmpty() || !heldBack.isEmpty());
        proposals.removeAll();
        if (!pending.isEmpty()) {
            proposals.add(rows(pending));
        }
    }

    private Rows rows(List<Enactment> pending) {
        Words words = new Words(bench, getLocale());
        Rows rows = new Rows(
                getTranslation("enact.pending"),
                Stream.of(
                                "workbench.draft",
                                "workbench.service",
                                "workbench.status",
                                "enact.effective",
                                "enact.proposer")
                        .map(this::getTranslation)
                        .toList());
        for (Enactment one : pending) {
            rows.row(
                    new Anchor(Tab.APPROVAL.address(one.draft()), one.title()),
                    new Span(bench.service(one.service(), getLocale())),
                    new Span(getTranslation("enact.pending." + one.state())),
                    new Span(words.effective(one.terms())),
                    new Span(bench.person(one.proposer(), getLocale())));
        }
        return rows;
    }

    private Notice waiting(Shipped shipped) {
        String service = bench.service(shipped.service(), getLocale());
        Notice notice = new Notice(
                Notice.Kind.NOTE, getTranslation("enact.shipped", service), getTranslation("enact.shipped.text"));
        if (Bench.writes(actor)) {
            NativeButton begin =
                    new NativeButton(getTranslation("enact.shipped.begin"), click -> begin(shipped, notice));
            begin.addClassName("action");
            notice.add(begin);
        }
        return notice;
    }

    private void begin(Shipped shipped, Notice notice) {
        try {
            String draft = bench.workbench()
                    .drafts()
                    .create(
                            actor,
                            shipped.service(),
                            getTranslation("enact.shipped.draft"),
                            shipped.files().texts());
            Addresses.go(Tab.CHANGES.address(draft));
        } catch (EngineException refusal) {
            notice.add(bench.refusals().notice(refusal, getLocale()));
        }
    }
}
