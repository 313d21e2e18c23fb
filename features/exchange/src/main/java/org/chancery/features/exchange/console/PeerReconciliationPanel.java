package org.chancery.features.exchange.console;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.BackgroundTask;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.exchange.ExchangeAuditService;
import org.chancery.features.exchange.ExchangeAuditService.Difference;
import org.chancery.features.exchange.ExchangeAuditService.Problem;
import org.chancery.features.exchange.ExchangeAuditService.Reconciliation;
import org.chancery.features.exchange.HttpTransport;

/** Lets an auditor compare one day's exchanges with a peer's, and download the evidence of each difference. */
final class PeerReconciliationPanel extends Section {

    private final FeedbackArea result = new FeedbackArea();

    PeerReconciliationPanel(
            ExchangeAuditService audits, HttpTransport transport, ErrorMessages errors, List<String> peers) {
        setId("reconciliation");
        Actor auditor = CurrentUser.actor();
        SimpleForm form = new SimpleForm(errors);
        LabelledField peer = form.addField(
                "peer",
                LabelledField.select("peer", getTranslation("peers.peer"), getTranslation("endpoints.choose"), peers));
        LabelledField day = form.addField(
                "day",
                LabelledField.textInput("day", getTranslation("peers.day"), getTranslation("peers.day.hint"))
                        .with("type", "date"));
        peer.setValue(peers.getFirst());
        day.setValue(LocalDate.now(ZoneOffset.UTC).toString());
        form.onSubmit(getTranslation("peers.compare"), () -> {
            String name = peer.value();
            if (!peers.contains(name)) {
                throw new EngineException.InvalidInput("peer", "field.required", Map.of());
            }
            LocalDate chosen = parseDay(day.value());
            result.show(MessageBanner.note(getTranslation("peers.running"), ""));
            BackgroundTask.run(
                    "reconciliation",
                    () -> audits.reconcile(auditor, name, chosen, transport),
                    found -> result.show(describe(name, found)),
                    failure -> result.show(errors.banner(failure, getLocale())));
        });
        add(new H2(getTranslation("peers.title")), result, form);
    }

    private static LocalDate parseDay(String text) {
        try {
            return LocalDate.parse(text.length() == "2027-01-31".length() ? text : "");
        } catch (DateTimeParseException invalid) {
            throw new EngineException.InvalidInput("day", "field.date", Map.of());
        }
    }

    private MessageBanner describe(String peer, Reconciliation found) {
        String compared = getTranslation("peers.compared", found.compared());
        if (found.differences().isEmpty()) {
            return MessageBanner.done(getTranslation("peers.agree"), compared);
        }
        DataTable table =
                DataTable.translated("peers.differences", "peers.problem", "catalogue.data", "peers.evidence");
        for (Difference difference : found.differences()) {
            table.addRow(
                    new Span(getTranslation("peers.problem." + difference.problem())),
                    new Span(difference.operation()),
                    difference.problem() == Problem.MISSING_HERE
                            ? new Span(difference.id())
                            : Widgets.downloadLink(
                                    ExchangeController.DOWNLOADS + peer + "/" + difference.id(), difference.id()));
        }
        return MessageBanner.problem(
                getTranslation("peers.differ", found.differences().size()), compared, table);
    }
}
