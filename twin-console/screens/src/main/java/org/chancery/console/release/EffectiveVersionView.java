package org.chancery.console.release;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConsoleNavigator;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.QueryTimeParser;
import org.chancery.console.shell.Widgets;
import org.chancery.console.workbench.ReleaseFormatter;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ReleaseService.Period;
import org.chancery.engine.api.workbench.ReleaseService.Proof;
import org.chancery.ledger.Receipt;

/**
 * Shows which version of a service was effective on a day, with proof. The URL holds {@code service} and {@code at}.
 */
@Route("in-force")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class EffectiveVersionView extends AbstractConsoleView implements BeforeEnterObserver {

    private final transient WorkbenchContext context;
    private final transient Clock clock;
    private final transient ReleaseFormatter formatter;
    private final Div content = new Div();

    public EffectiveVersionView(WorkbenchContext context, Clock clock) {
        super("in-force.title");
        this.context = context;
        this.clock = clock;
        this.formatter = new ReleaseFormatter(context, getLocale());
        addClassNames("wide", "release");
        add(new H1(t("in-force.title")), Widgets.lead(t("in-force.lead")), content);
    }

    static String url(String service) {
        return "in-force?" + QueryParameters.of("service", service).getQueryString();
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters parameters = event.getLocation().getQueryParameters();
        Map<String, String> services = HtmlSelect.sortByLabel(context.serviceTitles(getLocale()), getLocale());
        content.removeAll();
        if (services.isEmpty()) {
            content.add(new Paragraph(t("models.none")));
            return;
        }
        String service = parameters
                .getSingleParameter("service")
                .filter(services::containsKey)
                .orElse(services.keySet().iterator().next());
        String at = parameters
                .getSingleParameter("at")
                .orElse(context.time().toLocalDate(clock.instant()).toString());
        Optional<Instant> instant = QueryTimeParser.parse(at, context.time().zone(), clock.instant());
        content.add(queryForm(services, service, instant.map(context.time()::toLocalDate)));
        try {
            content.add(instant.flatMap(when -> context.workbench().releases().proveActiveVersion(service, when))
                    .map(proof -> proofSection(proof, instant.orElseThrow()))
                    .orElseGet(() -> MessageBanner.note(t("in-force.none"), t("in-force.none.text"))));
        } catch (EngineException error) {
            content.add(context.errors().banner(error, getLocale()));
        }
        content.add(new H2(t("models.versions")), periodTable(service));
        Actor actor = CurrentUser.actor();
        if (actor.hasAnyRole(Actor.Role.AUDITOR, Actor.Role.ADMINISTRATOR)) {
            content.add(new RejectedDeploymentsPanel(context, actor));
        }
    }

    private Div queryForm(Map<String, String> services, String service, Optional<LocalDate> shown) {
        HtmlSelect choice = new HtmlSelect(services, service);
        choice.setId("in-force-service");
        NativeLabel label = new NativeLabel(t("workbench.service"));
        label.setFor(choice);
        Div serviceField = Widgets.box("ground-field", label, choice);
        LabelledField day = LabelledField.textInput("in-force-day", t("enact.day"), "");
        day.inputElement().setAttribute("type", "date");
        shown.map(LocalDate::toString).ifPresent(day::setValue);
        ActionButton submit = new ActionButton(
                "in-force-ask", t("in-force.ask"), () -> ConsoleNavigator.navigate(url(choice.value(), day.value())));
        submit.primary();
        return Widgets.box("in-force-question", serviceField, day, submit);
    }

    private static String url(String service, String at) {
        return url(service) + "&" + QueryParameters.of("at", at).getQueryString();
    }

    private Component proofSection(Proof proof, Instant at) {
        Period period = proof.period();
        KeyValueList details = new KeyValueList()
                .addItem(t("in-force.from"), context.time().dateTimeWithSeconds(period.from(), getLocale()))
                .addItem(t("in-force.until"), formatEnd(period))
                .addItem(t("enact.ground"), reason(period));
        period.release()
                .ifPresent(
                        release -> details.addItem(t("enact.step.PROPOSED"), formatter.receiptLink(release.proposal()))
                                .addItem(t("enact.step.APPROVED"), formatter.receiptLink(release.approval())));
        details.addItem(
                t("models.deployed"), formatter.receiptLink(proof.deployment().map(Receipt::index)));
        proof.successor()
                .ifPresent(next ->
                        details.addItem(t("in-force.replaced"), formatter.receiptLink(Optional.of(next.index()))));
        DataTable files = DataTable.translated("in-force.files", "in-force.file", "models.hash");
        proof.files().forEach((name, hash) -> files.addRow(new Code(name), new Code(hash)));
        String key = period.version().service();
        Paragraph downloads = new Paragraph(
                Widgets.downloadLink(
                        "exports/model.zip?"
                                + QueryParameters.of("edition", period.version().text())
                                        .getQueryString(),
                        "",
                        t("in-force.download")),
                Widgets.downloadLink("api/services/" + key + "/in-force?at=" + at, key + ".json", t("in-force.json")));
        downloads.addClassName("in-force-downloads");
        Section section = new Section(
                new H2(t(
                        "in-force.answer",
                        period.version().version(),
                        context.time().dateTime(at, getLocale()))),
                details,
                downloads,
                new NativeDetails(t("in-force.files"), files));
        section.setId("in-force-proof");
        return section;
    }

    private DataTable periodTable(String service) {
        DataTable rows = DataTable.translated(
                "models.versions", "models.version", "in-force.from", "in-force.until", "enact.ground");
        for (Period period : context.workbench().releases().periods(service)) {
            rows.addRow(
                    new Anchor(
                            url(service, period.from().toString()),
                            t("migration.version", period.version().version())),
                    text(context.time().dateTimeWithSeconds(period.from(), getLocale())),
                    text(formatEnd(period)),
                    text(reason(period)));
        }
        return rows;
    }

    private String formatEnd(Period period) {
        return period.until()
                .map(at -> context.time().dateTimeWithSeconds(at, getLocale()))
                .orElseGet(() -> t("in-force.still"));
    }

    private String reason(Period period) {
        return period.release().map(ReleaseService.PublicRelease::reason).orElseGet(() -> t("in-force.unenacted"));
    }
}
