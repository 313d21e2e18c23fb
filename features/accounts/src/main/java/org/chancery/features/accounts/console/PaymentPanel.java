package org.chancery.features.accounts.console;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.print.DocumentPrinter;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.features.accounts.PaymentService;
import org.chancery.features.accounts.PaymentService.Payment;
import org.chancery.features.accounts.bank.BankParty;
import org.chancery.features.accounts.bank.SimulatedBank;

/** The part of a case page that says how to pay, and what has become of each payment and refund. */
class PaymentPanel extends Div implements ConsoleModule.CasePanel {

    private static final BankParty DEMO_PAYER = new BankParty("示例付款人", "EXAMPLE-6200000000000001");

    private final transient BookContext context;
    private transient List<Payment> shown = List.of();

    PaymentPanel(BookContext context) {
        this.context = context;
        addClassName("payments");
    }

    @Override
    public void show(CaseService.Summary summary, boolean current) {
        Actor user = CurrentUser.actor();
        List<Payment> payments = current ? context.payments().list(user, summary.number()) : List.of();
        if (payments.equals(shown)) {
            return;
        }
        shown = payments;
        removeAll();
        String definition =
                context.engine().cases().view(user, summary.number()).definitionId();
        List<Payment> receipts = context.payments().listReceipts(user, summary.number()).stream()
                .map(PaymentService.PaymentReceipt::payment)
                .toList();
        UnorderedList history = new UnorderedList();
        for (Payment payment : payments) {
            String step = context.texts()
                    .elementName(definition, payment.element(), getTranslation("payments.step"), getLocale());
            if (payment.state() == PaymentService.State.REQUESTED) {
                add(request(payment, step, user.hasRole(Actor.Role.APPLICANT)));
            } else {
                ListItem item = historyItem(payment, step);
                if (receipts.contains(payment)) {
                    item.add(DocumentPrinter.link(
                            PaymentReceiptController.PATH + summary.number() + "/" + payment.id(),
                            getTranslation("payments.receipt")));
                }
                history.add(item);
            }
        }
        if (history.getElement().getChildCount() > 0) {
            add(Widgets.styled(new Section(new H2(getTranslation("payments.title")), history), "payment-history"));
        }
    }

    private Section request(Payment payment, String step, boolean citizen) {
        KeyValueList details = new KeyValueList()
                .addItem(getTranslation("payments.for"), step)
                .addItem(getTranslation("books.amount"), money(payment))
                .addItem(
                        getTranslation("payments.account-name"),
                        verbatim(payment.office().name()))
                .addItem(
                        getTranslation("payments.account-number"),
                        verbatim(payment.office().number()))
                .addItem(
                        getTranslation("payments.reference"),
                        Widgets.styled(verbatim(payment.id().replaceAll("(.{4})(?!$)", "$1 ")), "payment-reference"));
        Section section = Widgets.styled(
                new Section(
                        new H2(getTranslation(citizen ? "payments.pay" : "payments.waiting")),
                        new Paragraph(getTranslation(citizen ? "payments.pay.text" : "payments.waiting.text")),
                        details,
                        new Paragraph(getTranslation("payments.next"))),
                "case-needed",
                "payment-request");
        context.bank().simulatedBank().ifPresent(bank -> section.add(demoButton(bank, payment)));
        return section;
    }

    /** Replaces itself with a confirmation, so that a second click cannot pay twice. */
    private FeedbackArea demoButton(SimulatedBank bank, Payment payment) {
        FeedbackArea area = new FeedbackArea();
        area.add(new Paragraph(
                new ActionButton(getTranslation("payments.demo"), () -> {
                            bank.receive(
                                    payment.office().number(),
                                    payment.currency(),
                                    payment.amount(),
                                    DEMO_PAYER,
                                    payment.id());
                            area.show(MessageBanner.done(
                                    getTranslation("payments.demo.done"), getTranslation("payments.demo.done.text")));
                        })
                        .primary(),
                new Span(getTranslation("payments.demo.hint"))));
        return area;
    }

    private ListItem historyItem(Payment payment, String step) {
        String key = "payments." + payment.kind() + "." + payment.state();
        Span state = Widgets.span("tag", getTranslation(key));
        state.setClassName("tag-granted", payment.state() == PaymentService.State.PAID);
        return new ListItem(
                Widgets.span("payment-step", step),
                Widgets.span("amount", money(payment)),
                state,
                Widgets.muted(getTranslation(key + ".text")));
    }

    private String money(Payment payment) {
        return BookFormatter.money(payment.amount(), payment.currency(), context.messages(), getLocale());
    }

    /** Keeps a browser's translator away from what must be read or copied exactly. */
    static Span verbatim(String text) {
        Span span = new Span(text);
        span.getElement().setAttribute("translate", "no");
        return span;
    }

    @Override
    public ConsoleModule.Placement placement() {
        return ConsoleModule.Placement.ACTIONS;
    }
}
