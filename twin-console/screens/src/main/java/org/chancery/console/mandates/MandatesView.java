package org.chancery.console.mandates;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.form.AccountPrefill;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.DisclosurePanel;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.FeedbackArea;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.MandateService.Mandate;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;

/** Shows whom the user acts for and who acts for them, and lets them give and end mandates. */
@Route(PortalPaths.MANDATES)
@RolesAllowed("APPLICANT")
public class MandatesView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient Engine engine;
    private final transient MandateService mandates;
    private final transient DisplayNameResolver people;
    private final transient ErrorMessages errors;
    private final transient DateTimeFormats time;
    private final transient Clock clock;
    private final FeedbackArea feedback = new FeedbackArea();
    private final Div content = new Div();

    public MandatesView(
            Engine engine, DisplayNameResolver people, ErrorMessages errors, DateTimeFormats time, Clock clock) {
        super("mandates.title");
        this.engine = engine;
        this.mandates = engine.service(MandateService.class);
        this.people = people;
        this.errors = errors;
        this.time = time;
        this.clock = clock;
        add(new H1(t("mandates.title")), Widgets.lead(t("mandates.lead")), feedback, content);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        feedback.report(errors, this::refresh);
    }

    private void refresh() {
        content.removeAll();
        Actor user = CurrentUser.actor();
        if (!user.belongsToPublic()) {
            content.add(Widgets.emptyState(t("mandates.staff")));
            return;
        }
        if (AccountPrefill.currentAccount(engine).profile().verifiedIdentifier().isEmpty()) {
            content.add(MessageBanner.note(
                    t("mandates.unverified"), t("mandates.unverified.text"), new Anchor("account", t("nav.account"))));
            return;
        }
        Map<Boolean, List<Mandate>> byOpen =
                mandates.list(user).stream().collect(Collectors.partitioningBy(Mandate::isOpen));
        Map<Boolean, List<Mandate>> received = byOpen.get(true).stream()
                .collect(Collectors.partitioningBy(mandate -> mandate.agent().equals(user.personId())));
        addSection("mandates.received", received.get(true));
        addSection("mandates.given", received.get(false));
        content.add(new H2(t("mandates.give")));
        mandates.listPrincipals(user).stream()
                .filter(company -> company.legalRepresentative() && !company.closed())
                .forEach(company -> addGrantForm(company.id(), t("mandates.give.company", company.name(getLocale()))));
        addGrantForm(user.personId(), t("mandates.give.self"));
        content.add(Widgets.hint(t("mandates.companies.hint")));
        addSection("mandates.past", byOpen.get(false));
    }

    private void addSection(String titleKey, List<Mandate> listed) {
        if (!listed.isEmpty()) {
            content.add(new H2(t(titleKey)));
            listed.forEach(mandate -> content.add(card(mandate)));
        }
    }

    private void addGrantForm(String principal, String title) {
        MandateForm form =
                new MandateForm(engine, principal, time.toLocalDate(clock.instant()), errors, () -> done("granted"));
        content.add(new DisclosurePanel("give-" + principal, title, form));
    }

    private Component card(Mandate mandate) {
        Map<String, ModelService.Service> offered = engine.models().services().stream()
                .collect(Collectors.toMap(ModelService.Service::key, service -> service));
        boolean usable = mandate.state() == MandateService.State.ACTIVE
                && mandate.agent().equals(CurrentUser.actor().personId());
        Div services = new Div();
        mandate.terms().services().stream().sorted().forEach(key -> {
            String title = offered.containsKey(key)
                    ? ModelTextCache.localize(offered.get(key).titles(), getLocale())
                    : key;
            services.add(
                    usable && offered.containsKey(key)
                            ? new Div(new Anchor(
                                    PortalPaths.applyAs(key, mandate.terms().principal()), title))
                            : new Div(text(title)));
        });
        String heading =
                t("mandates.card", name(mandate.agent()), name(mandate.terms().principal()));
        Div card = Widgets.box(
                "summary-card",
                new H3(heading),
                new KeyValueList()
                        .addItem(t("mandates.services"), services)
                        .addItem(
                                t("mandates.period"),
                                t(
                                        "mandates.period.text",
                                        date(mandate.terms().from()),
                                        date(mandate.terms().until())))
                        .addItem(t("mandates.state"), t("mandates.state." + mandate.state())));
        if (mandate.isOpen()) {
            card.add(new DisclosurePanel(
                    "end-" + mandate.id(),
                    t("mandates.end"),
                    new Paragraph(t("mandates.end.text", name(mandate.agent()))),
                    new ActionButton(
                            t("mandates.end.confirm"),
                            () -> feedback.report(errors, () -> {
                                mandates.end(CurrentUser.actor(), mandate.id());
                                done("ended");
                            }))));
        }
        return card;
    }

    private void done(String change) {
        refresh();
        feedback.show(MessageBanner.done(t("mandates." + change), t("mandates." + change + ".text")));
    }

    private String name(String id) {
        return people.name(id, getLocale()).orElseGet(() -> t(people.placeholderKey(id)));
    }

    private String date(LocalDate day) {
        return time.longDate(day.atStartOfDay(time.zone()).toInstant(), getLocale());
    }
}
