package org.chancery.features.monitors.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.text.NumberFormat;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DisclosurePanel;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.BookService.Transfer;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.alerts.AlertService.HistoryEntry;
import org.chancery.features.alerts.AlertService.State;
import org.chancery.features.monitors.MonitorService.Evidence;

/** Shows an alert's evidence, then what its audience can do, then its history. */
@Route(AlertQueueView.ROUTE + "/:alert([\\w-]+)")
@RolesAllowed({"CLERK", "SUPERVISOR", "AUDITOR"})
public class AlertView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final Set<String> SHOWN_ABOVE =
            Set.of("subject", "counterparty", "amount", "lastAmount", "purpose", "reference");

    private final transient AlertContext context;
    private final transient AccountStore accounts;
    private final Div details = new Div();
    private final Div actions = new Div();
    private final Div form = Widgets.box("alert-form");
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div history = new Div();
    private transient Alert alert;
    private transient AlertFormatter formatter;

    AlertView(AlertContext context, AccountStore accounts, UiChangeBroadcaster live) {
        super("monitors.title");
        this.context = context;
        this.accounts = accounts;
        addClassName("wide");
        add(details, actions, form, feedback, history);
        live.subscribe(details, this::refresh);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        form.removeAll();
        feedback.removeAll();
        show(context.alerts()
                .get(
                        CurrentUser.actor(),
                        event.getRouteParameters().get("alert").orElseThrow()));
    }

    /** Leaves an open form in place. */
    private void refresh() {
        try {
            Optional.ofNullable(alert)
                    .map(old -> context.alerts().get(CurrentUser.actor(), old.id()))
                    .filter(now -> !now.equals(alert))
                    .ifPresent(this::show);
        } catch (EngineException unavailable) {
            return; // the page header reports the outage; the next change retries
        }
    }

    private void show(Alert current) {
        formatter = new AlertFormatter(context, current);
        alert = current;
        setPageTitle(formatter.title());
        Evidence latest = formatter.evidence().getLast();
        KeyValueList facts = new KeyValueList()
                .addItem(t("monitors.subject"), formatter.subjectLink())
                .addItem(t("monitors.raised"), formatter.time(alert.raised()))
                .addItem(t("monitors.assignee"), formatter.assignee());
        alert.caseNumber().ifPresent(number -> facts.addItem(t("monitors.case"), new Anchor("case/" + number, number)));
        details.removeAll();
        details.add(
                new Paragraph(new Anchor(AlertQueueView.ROUTE, t("monitors.back"))),
                new H1(formatter.title()),
                Widgets.box(
                        "alert-tags", formatter.priority(), Widgets.span("tag", t("monitors.state." + alert.state()))),
                Widgets.lead(formatter.explain(latest)),
                facts);
        formatter.findBook().ifPresent(this::addTransfers);
        details.add(new H2(t("monitors.measures")), measures(latest));
        List<Evidence> earlier =
                formatter.evidence().reversed().subList(1, formatter.evidence().size());
        if (!earlier.isEmpty()) {
            details.add(new DisclosurePanel(
                    "earlier-evidence",
                    t("monitors.earlier", earlier.size()),
                    earlier.stream()
                            .map(one -> new Div(new Paragraph(formatter.explain(one)), measures(one)))
                            .toArray(Component[]::new)));
        }
        showActions();
        showHistory();
    }

    private void addTransfers(Book book) {
        BookService books = context.engine().service(BookService.class);
        List<Transfer> transfers = formatter.evidence().stream()
                .flatMap(one -> one.transfers().stream())
                .distinct()
                .map(id -> books.transfer(CurrentUser.actor(), book.name(), id))
                .sorted(Comparator.comparing(Transfer::position))
                .toList();
        DataTable table = new DataTable(
                t("monitors.transfers"),
                Stream.of("time", "from", "to", "amount", "purpose")
                        .map(column -> t("monitors.transfer." + column, book.currency()))
                        .toList());
        NumberFormat amounts = NumberFormat.getInstance(getLocale());
        amounts.setMinimumFractionDigits(book.scale());
        transfers.forEach(transfer -> table.addRow(
                new Anchor("books/" + book.name() + "/transfers/" + transfer.id(), formatter.time(transfer.at())),
                formatter.accountLink(transfer.from()),
                formatter.accountLink(transfer.to()),
                text(amounts.format(transfer.amount())),
                AlertFormatter.asEntered(new Span(formatter.value("purpose", transfer.purpose())
                        + (transfer.reference().isEmpty() ? "" : " · " + transfer.reference())))));
        table.addClassName("alert-transfers");
        if (!transfers.isEmpty()) {
            details.add(new H2(t("monitors.transfers")), table);
        }
    }

    private Div measures(Evidence evidence) {
        KeyValueList values = new KeyValueList();
        evidence.values().forEach((name, value) -> {
            if (!SHOWN_ABOVE.contains(name)) {
                values.addItem(formatter.label(name), AlertFormatter.asEntered(new Span(formatter.value(name, value))));
            }
        });
        return new Div(
                values, Widgets.muted(t("monitors.basis", evidence.version(), evidence.decision(), evidence.row())));
    }

    private void showActions() {
        actions.removeAll();
        Actor user = CurrentUser.actor();
        if (alert.state() == State.CLEARED || !alert.audience().includes(user)) {
            form.removeAll();
            return;
        }
        AlertService alerts = context.alerts();
        String id = alert.id();
        Div buttons = Widgets.box("links");
        if (alert.state() == State.RAISED) {
            buttons.add(actionButton(
                            "acknowledge",
                            () -> feedback.report(context.errors(), () -> save(() -> alerts.acknowledge(user, id, ""))))
                    .primary());
        }
        buttons.add(actionButton(
                "assign", () -> ask("assign", "person", colleagues(), person -> alerts.assign(user, id, person, ""))));
        if ((alert.caseNumber().isEmpty() || alert.nextCase().isPresent())
                && !formatter.evidence().getLast().service().isEmpty()) {
            buttons.add(actionButton(
                    "open", () -> ask("open", "ground", reasonField(), reason -> alerts.openCase(user, id, reason))));
        }
        buttons.add(actionButton(
                "dismiss", () -> ask("dismiss", "ground", reasonField(), reason -> alerts.dismiss(user, id, reason))));
        actions.add(new H2(t("monitors.actions")), buttons);
    }

    private ActionButton actionButton(String action, Runnable onClick) {
        return new ActionButton("alert-" + action, t("monitors.act." + action), onClick);
    }

    private LabelledField reasonField() {
        return LabelledField.reasonInput(
                "alert-reason", t("monitors.act.reason"), t("monitors.act.reason.hint"), "", text -> {});
    }

    private LabelledField colleagues() {
        List<String> people = accounts.staff().stream()
                .filter(account -> alert.audience().includes(account.actor()))
                .map(UserAccount::personId)
                .sorted(Comparator.comparing(formatter::person))
                .toList();
        return LabelledField.select(
                "alert-person", t("monitors.act.person"), t("monitors.act.choose"), people, formatter::person);
    }

    /** @param name the field's name in the service's errors */
    private void ask(String action, String name, LabelledField field, Consumer<String> command) {
        SimpleForm question = new SimpleForm(context.errors());
        question.addField(name, field);
        question.onSubmit(t("monitors.act.submit"), () -> save(() -> command.accept(field.value())));
        ActionButton cancel = actionButton("cancel", () -> {
            form.removeAll();
            getElement().executeJs("document.getElementById($0)?.focus()", "alert-" + action);
        });
        cancel.getElement().setAttribute("type", "button");
        question.add(cancel.plain());
        feedback.removeAll();
        form.removeAll();
        form.add(new H3(t("monitors.act." + action)), question.focused());
    }

    private void save(Runnable command) {
        command.run();
        form.removeAll();
        refresh();
        feedback.show(MessageBanner.done(t("monitors.act.saved"), ""));
    }

    private void showHistory() {
        DataTable table = DataTable.translated(
                "monitors.history", "monitors.history.step", "monitors.transfer.time", "monitors.history.by");
        for (HistoryEntry step : context.alerts().history(CurrentUser.actor(), alert.id())) {
            Div what = new Div(t("act." + step.transition()));
            if (!step.reason().isEmpty()) {
                what.add(AlertFormatter.asEntered(Widgets.muted(step.reason())));
            }
            table.addRow(what, text(formatter.time(step.at())), text(formatter.person(step.by())));
        }
        history.removeAll();
        history.add(new H2(t("monitors.history")), table);
    }
}
