package org.chancery.console.enactment;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Addresses;
import org.chancery.console.shell.Choice;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.console.workbench.Bench;
import org.chancery.engine.Actor;
import org.chancery.engine.Enactments;
import org.chancery.engine.Enactments.Period;
import org.chancery.engine.Enactments.Proof;
import org.chancery.engine.EngineException;
import org.chancery.engine.Models;
import org.chancery.ledger.Receipt;

/**
 * Shows which version of a service was effective on a day, with proof. The URL holds {@code service} and {@code at}.
 */
@Route("in-force")
@RolesAllowed({"ANALYST", "ADMINISTRATOR", "AUDITOR"})
public class InForceView extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    private final transient Bench bench;
    private final transient Clock clock;
    private final transient Words words;
    private final Div answer = new Div();

    public InForceView(Bench bench, Clock clock) {
        super("in-force.title");
        this.bench = bench;
        this.clock = clock;
        this.words = new Words(bench, getLocale());
        addClassNames("wide", "enactment");
        Paragraph lead = new Paragraph(t("in-force.lead"));
        lead.addClassName("lead");
        add(new H1(t("in-force.title")), lead, answer);
    }

    static String address(String service) {
        return "in-force?" + QueryParameters.of("service", service).getQueryString();
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters asked = event.getLocation().getQueryParameters();
        Map<String, String> services = new LinkedHashMap<>();
        bench.engine().models().versions().stream()
                .map(Models.Version::key)
                .distinct()
                .sorted()
                .forEach(key -> services.put(key, bench.service(key, getLocale())));
        answer.removeAll();
        if (services.isEmpty()) {
            answer.add(new Paragraph(t("models.none")));
            return;
        }
        String service = asked.getSingleParameter("service")
                .filter(services::containsKey)
                .orElse(services.keySet().iterator().next());
        String at = asked.getSingleParameter("at")
                .orElse(bench.time().date(clock.instant()).toString());
        Optional<Instant> moment = Moment.of(at, bench.time().zone(), clock.instant());
        answer.add(question(services, service, moment.map(bench.time()::date)));
        try {
            answer.add(moment.flatMap(when -> bench.workbench().enactments().inForce(service, when))
                    .map(proof -> proof(proof, moment.orElseThrow()))
                    .orElseGet(() -> new Notice(Notice.Kind.NOTE, t("in-force.none"), t("in-force.none.text"))));
        } catch (EngineException refusal) {
            answer.add(bench.refusals().notice(refusal, getLocale()));
        }
        answer.add(new H2(t("models.versions")), periods(service));
        Actor actor = SignedIn.actor();
        if (actor.is(Actor.Role.AUDITOR) || actor.is(Actor.Role.ADMINISTRATOR)) {
            answer.add(new RefusedAttempts(bench, actor));
        }
    }

    private Div question(Map<String, String> services, String service, Optional<LocalDate> shown) {
        Choice choice = new Choice(services, service);
        choice.setId("in-force-service");
        NativeLabel label = new NativeLabel(t("workbench.service"));
        label.setFor(choice);
        Div which = new Div(label, choice);
        which.addClassName("ground-field");
        Field day = Field.line("in-force-day", t("enact.day"), "");
        day.control().setAttribute("type", "date");
        shown.map(LocalDate::toString).ifPresent(day::set);
        NativeButton ask =
                new NativeButton(t("in-force.ask"), click -> Addresses.go(address(choice.value(), day.value())));
        ask.setId("in-force-ask");
        ask.addClassNames("action", "primary");
        Div question = new Div(which, day, ask);
        question.addClassName("in-force-question");
        return question;
    }

    private static String address(String service, String at) {
        return address(service) + "&" + QueryParameters.of("at", at).getQueryString();
    }

    private Component proof(Proof proof, Instant at) {
        Period period = proof.period();
        Facts facts = new Facts()
                .fact(t("in-force.from"), bench.time().second(period.from(), getLocale()))
                .fact(t("in-force.until"), until(period))
                .fact(t("enact.ground"), ground(period));
        period.enactment()
                .ifPresent(enacted -> facts.fact(t("enact.step.PROPOSED"), words.receipt(enacted.proposal()))
                        .fact(t("enact.step.APPROVED"), words.receipt(enacted.approval())));
        facts.fact(t("models.deployed"), words.receipt(proof.deployment().map(Receipt::index)));
        proof.successor()
                .ifPresent(next -> facts.fact(t("in-force.replaced"), words.receipt(Optional.of(next.index()))));
        Rows files = new Rows(t("in-force.files"), List.of(t("in-force.file"), t("models.hash")));
        proof.files().forEach((name, hash) -> files.row(new Code(name), new Code(hash)));
        String key = period.version().service();
        Paragraph downloads = new Paragraph(
                Words.download(
                        "exports/model.zip?"
                                + QueryParameters.of("edition", period.version().text())
                                        .getQueryString(),
                        "",
                        t("in-force.download")),
                Words.download("api/services/" + key + "/in-force?at=" + at, key + ".json", t("in-force.json")));
        downloads.addClassName("in-force-downloads");
        Section section = new Section(
                new H2(t(
                        "in-force.answer",
                        period.version().version(),
                        bench.time().minute(at, getLocale()))),
                facts,
                downloads,
                new NativeDetails(t("in-force.files"), files));
        section.setId("in-force-proof");
        return section;
    }

    private Rows periods(String service) {
        Rows rows = new Rows(
                t("models.versions"),
                List.of(t("models.version"), t("in-force.from"), t("in-force.until"), t("enact.ground")));
        for (Period period : bench.workbench().enactments().periods(service)) {
            rows.row(
                    new Anchor(
                            address(service, period.from().toString()),
                            t("migration.version", period.version().version())),
                    text(bench.time().second(period.from(), getLocale())),
                    text(until(period)),
                    text(ground(period)));
        }
        return rows;
    }

    private String until(Period period) {
        return period.until().map(at -> bench.time().second(at, getLocale())).orElseGet(() -> t("in-force.still"));
    }

    private String ground(Period period) {
        return period.enactment().map(Enactments.Enacted::ground).orElseGet(() -> t("in-force.unenacted"));
    }
}
