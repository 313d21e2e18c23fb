package org.chancery.console.audit;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.Actor;
import org.chancery.engine.AuditReport.Difference;
import org.chancery.engine.EngineException;
import org.chancery.engine.Integrity;

/** Shows the progress of the background integrity scan and the differing cells, and offers to restore them. */
class IntegrityPanel extends Section {

    private static final long serialVersionUID = 1;

    private final transient Integrity integrity;
    private final transient Refusals refusals;
    private final transient OfficeTime time;
    private final Div facts = new Div();
    private final Div above = new Div();
    private final Div alarm = new Div();
    private transient List<Difference> shown = List.of();
    private String ground = "";

    IntegrityPanel(Integrity integrity, Refusals refusals, OfficeTime time, LiveChanges live) {
        this.integrity = integrity;
        this.refusals = refusals;
        this.time = time;
        addClassName("integrity");
        add(new H2(t("audit.always")), new Paragraph(t("audit.always.lead")), above, alarm, facts);
        show();
        live.refresh(this, this::show);
    }

    private void show() {
        Integrity.Status now = integrity.status();
        facts.removeAll();
        facts.add(facts(now));
        List<Difference> differences = integrity.differences(SignedIn.actor());
        if (!differences.equals(shown)) { // redraw only on change, to preserve typed input
            shown = differences;
            alarm.removeAll();
            if (!differences.isEmpty()) {
                alarm.add(alarm(now.differing(), differences));
            }
        }
    }

    private Facts facts(Integrity.Status now) {
        String round = now.checked()
                .map(at -> t("audit.round.at", time.minute(at, getLocale()), String.valueOf(now.rows())))
                .orElseGet(() -> t("audit.round.none"));
        Facts told = new Facts().fact(t("audit.round"), now.isLate() ? t("audit.round.late", round) : round);
        now.state()
                .ifPresent(state -> told.fact(t("audit.state", String.valueOf(state.size())), new Code(state.total())));
        now.nodes().forEach((node, found) -> told.fact(node, text(found)));
        told.addClassName("across");
        return told;
    }

    private String text(Integrity.Agreement found) {
        String size = String.valueOf(found.size());
        if (found.agrees()) {
            return t("audit.node.agrees", size);
        }
        return found.tables().equals(Integrity.Agreement.SOMEWHERE)
                ? t("audit.node.recorded-differently", size)
                : t("audit.node.differs", size, String.join(", ", found.tables()));
    }

    private Notice alarm(long count, List<Difference> differences) {
        Div act = new Div();
        boolean rows = differences.stream().anyMatch(cell -> !cell.key().equals("*"));
        if (rows && SignedIn.actor().is(Actor.Role.ADMINISTRATOR)) {
            act.add(restoring());
        } else if (rows) {
            act.add(new Paragraph(t("audit.restore.others")));
        }
        return new Notice(
                Notice.Kind.PROBLEM,
                t("audit.wrong", String.valueOf(count)),
                t("audit.wrong.text"),
                new DifferenceRows(
                        t("audit.differences"),
                        List.of(
                                t("audit.table"),
                                t("audit.key"),
                                t("audit.column"),
                                t("audit.ledger"),
                                t("audit.live")),
                        differences),
                act);
    }

    private Div restoring() {
        Field field = Field.ground(
                "restore-ground", t("audit.restore.ground"), t("audit.restore.hint"), ground, text -> ground = text);
        NativeButton restore = new NativeButton(t("audit.restore"), click -> restore());
        restore.addClassNames("action", "primary");
        return new Div(field, restore);
    }

    private void restore() {
        above.removeAll();
        try {
            int restored = integrity.restore(SignedIn.actor(), ground);
            ground = "";
            above.add(new Notice(
                    Notice.Kind.DONE, t("audit.restored", String.valueOf(restored)), t("audit.restored.text")));
        } catch (EngineException.InvalidInput unacceptable) {
            String problems = String.join(" ", refusals.problems(unacceptable, getLocale()));
            above.add(new Notice(Notice.Kind.PROBLEM, t("finding.unacceptable"), problems));
        } catch (EngineException refusal) {
            above.add(refusals.notice(refusal, getLocale()));
        }
        show();
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
