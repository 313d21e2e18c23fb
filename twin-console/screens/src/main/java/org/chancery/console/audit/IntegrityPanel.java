package org.chancery.console.audit;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.AuditReport.Difference;
import org.chancery.engine.api.integrity.IntegrityService;

/** Shows the progress of the background integrity scan and the differing cells, and offers to restore them. */
class IntegrityPanel extends Section {

    private final transient IntegrityService integrity;
    private final transient ErrorMessages errors;
    private final transient DateTimeFormats time;
    private final Div facts = new Div();
    private final Div feedback = new Div();
    private final Div alarm = new Div();
    private transient List<Difference> shown = List.of();
    private String reason = "";

    IntegrityPanel(IntegrityService integrity, ErrorMessages errors, DateTimeFormats time, UiChangeBroadcaster live) {
        this.integrity = integrity;
        this.errors = errors;
        this.time = time;
        addClassName("integrity");
        add(new H2(t("audit.always")), new Paragraph(t("audit.always.lead")), feedback, alarm, facts);
        refresh();
        live.subscribe(this, this::refresh);
    }

    private void refresh() {
        IntegrityService.Status status = integrity.status();
        facts.removeAll();
        facts.add(statusList(status));
        List<Difference> differences = integrity.differences(CurrentUser.actor());
        if (!differences.equals(shown)) { // redraw only on change, to preserve typed input
            shown = differences;
            alarm.removeAll();
            if (!differences.isEmpty()) {
                alarm.add(alarmBanner(status.differing(), differences));
            }
        }
    }

    private KeyValueList statusList(IntegrityService.Status status) {
        String lastScan = status.checked()
                .map(at -> t("audit.round.at", time.dateTime(at, getLocale()), String.valueOf(status.rows())))
                .orElseGet(() -> t("audit.round.none"));
        KeyValueList list = new KeyValueList()
                .addItem(t("audit.round"), status.isStale() ? t("audit.round.late", lastScan) : lastScan);
        status.state()
                .ifPresent(
                        state -> list.addItem(t("audit.state", String.valueOf(state.size())), new Code(state.total())));
        status.nodes().forEach((node, agreement) -> list.addItem(node, describe(agreement)));
        list.addClassName("across");
        return list;
    }

    private String describe(IntegrityService.PeerComparison agreement) {
        String size = String.valueOf(agreement.size());
        if (agreement.isConsistent()) {
            return t("audit.node.agrees", size);
        }
        return agreement.tables().equals(IntegrityService.PeerComparison.UNKNOWN_TABLES)
                ? t("audit.node.recorded-differently", size)
                : t("audit.node.differs", size, String.join(", ", agreement.tables()));
    }

    private MessageBanner alarmBanner(long count, List<Difference> differences) {
        Div actions = new Div();
        boolean restorable = differences.stream().anyMatch(cell -> !cell.key().equals("*"));
        if (restorable && CurrentUser.actor().hasRole(Actor.Role.ADMINISTRATOR)) {
            actions.add(restoreForm());
        } else if (restorable) {
            actions.add(new Paragraph(t("audit.restore.others")));
        }
        return MessageBanner.problem(
                t("audit.wrong", String.valueOf(count)),
                t("audit.wrong.text"),
                new AuditDifferenceTable(
                        t("audit.differences"),
                        List.of(
                                t("audit.table"),
                                t("audit.key"),
                                t("audit.column"),
                                t("audit.ledger"),
                                t("audit.live")),
                        differences),
                actions);
    }

    private Div restoreForm() {
        LabelledField field = LabelledField.reasonInput(
                "restore-ground", t("audit.restore.ground"), t("audit.restore.hint"), reason, text -> reason = text);
        return new Div(field, new ActionButton(t("audit.restore"), this::restore).primary());
    }

    private void restore() {
        feedback.removeAll();
        try {
            int restored = integrity.restore(CurrentUser.actor(), reason);
            reason = "";
            feedback.add(MessageBanner.done(t("audit.restored", String.valueOf(restored)), t("audit.restored.text")));
        } catch (EngineException error) {
            feedback.add(errors.banner(error, t("finding.unacceptable"), getLocale()));
        }
        refresh();
    }

    private String t(String key, Object... parameters) {
        return getTranslation(key, parameters);
    }
}
