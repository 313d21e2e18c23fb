package org.chancery.features.exchange.console;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ApprovalBar;
import org.chancery.console.shell.ConfirmationBanner;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.EndpointService;
import org.chancery.features.exchange.EndpointService.Registration;
import org.chancery.features.exchange.ExchangeAuditService;
import org.chancery.features.exchange.HttpTransport;

/** Lists the connected systems. Administrators propose and approve them, and auditors reconcile with peers. */
@Route(EndpointsView.ROUTE)
@RolesAllowed({"ADMINISTRATOR", "AUDITOR"})
public class EndpointsView extends AbstractConsoleView {

    static final String ROUTE = "endpoints";

    private final transient EndpointService endpoints;
    private final transient ErrorMessages errors;
    private final transient Actor user = CurrentUser.actor();
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div list = new Div();
    private final Section editor = new Section();

    EndpointsView(Engine engine, HttpTransport transport, ErrorMessages errors) {
        super("endpoints.title");
        this.endpoints = engine.service(EndpointService.class);
        this.errors = errors;
        add(new H1(t("endpoints.title")), Widgets.lead(t("endpoints.lead")), feedback);
        List<String> peers = endpoints.list(user).stream()
                .flatMap(registration -> registration.active().stream())
                .filter(Endpoint::hasLedger)
                .map(Endpoint::name)
                .toList();
        if (user.hasRole(Role.AUDITOR) && !peers.isEmpty()) {
            add(new PeerReconciliationPanel(engine.service(ExchangeAuditService.class), transport, errors, peers));
        }
        if (user.hasRole(Role.ADMINISTRATOR)) {
            add(new ActionButton("add-endpoint", t("endpoints.add"), () -> edit(Endpoint.named(""))).primary());
        }
        add(editor, list);
        refresh();
    }

    private void refresh() {
        editor.removeAll();
        list.removeAll();
        List<Registration> registrations = endpoints.list(user);
        registrations.forEach(registration ->
                registration.proposed().ifPresent(proposed -> list.add(proposal(registration, proposed))));
        registrations.forEach(registration -> registration.active().ifPresent(active -> list.add(entry(active))));
        if (registrations.isEmpty()) {
            list.add(Widgets.emptyState(t("endpoints.none")));
        }
    }

    private Section proposal(Registration registration, Endpoint proposed) {
        String name = proposed.name();
        Section section = Widgets.styled(
                new Section(new H2(t("endpoints.proposal", name)), describe(proposed)), "endpoint-proposal");
        if (user.hasRole(Role.ADMINISTRATOR)) {
            section.add(new ApprovalBar(
                    registration.proposer().equals(user.personId()),
                    t("endpoints.waiting"),
                    new ActionButton(
                            t("endpoints.decline"),
                            () -> change("endpoints.declined", name, () -> endpoints.decline(user, name))),
                    new ActionButton(
                                    t("endpoints.approve"),
                                    () -> change(
                                            "endpoints.approved",
                                            name,
                                            () -> endpoints.approve(user, name, proposed.fingerprint())))
                            .primary()));
        }
        return section;
    }

    private Section entry(Endpoint active) {
        String name = active.name();
        Section section = Widgets.styled(new Section(new H2(name), describe(active)), "endpoint");
        if (user.hasRole(Role.ADMINISTRATOR)) {
            section.add(Widgets.box(
                    "actions",
                    new ActionButton(t("endpoints.change"), () -> edit(active)),
                    new ActionButton(t("endpoints.remove"), () -> confirmRemoval(name)).plain()));
        }
        return section;
    }

    private void confirmRemoval(String name) {
        feedback.show(new ConfirmationBanner(
                t("endpoints.remove.title", name),
                t("endpoints.remove.text"),
                new ActionButton(
                        "remove-endpoint",
                        t("endpoints.remove"),
                        () -> change("endpoints.removed", name, () -> endpoints.remove(user, name))),
                new ActionButton(t("endpoints.keep"), feedback::removeAll)));
    }

    /** Shows every member that is set, in full, because an approver vouches for all of them. */
    private KeyValueList describe(Endpoint endpoint) {
        KeyValueList facts = new KeyValueList();
        EndpointForm.toTexts(endpoint).forEach((member, value) -> {
            if (member.equals("authentication")) {
                facts.addItem(t("endpoints.field." + member), t("endpoints.authentication." + value));
            } else if (!value.isEmpty() && !member.equals("name")) {
                Code text = new Code(value.strip());
                text.getStyle().set("white-space", "pre-wrap").set("overflow-wrap", "anywhere");
                facts.addItem(t("endpoints.field." + member), text);
            }
        });
        return facts;
    }

    private void edit(Endpoint initial) {
        feedback.removeAll();
        editor.removeAll();
        editor.add(
                new H2(t("endpoints.propose")),
                new EndpointForm(errors, initial, endpoint -> {
                            endpoints.propose(user, endpoint);
                            refresh();
                            feedback.show(MessageBanner.done(
                                    t("endpoints.proposed", endpoint.name()), t("endpoints.waiting")));
                        })
                        .focused());
    }

    private void change(String doneKey, String name, Runnable command) {
        feedback.report(errors, () -> {
            command.run();
            feedback.show(MessageBanner.done(t(doneKey, name), ""));
        });
        refresh();
    }
}
