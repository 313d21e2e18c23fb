package org.chancery.console.portal;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.field;
import static org.chancery.console.page.HtmlElements.form;
import static org.chancery.console.page.HtmlElements.input;
import static org.chancery.console.page.HtmlElements.notice;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.PortalRenderer;
import org.chancery.console.page.UniformRefusal;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.transparency.PublicCaseService;
import org.chancery.engine.api.value.TypedText;
import org.jsoup.nodes.Element;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows a case's status to whoever has its number and tracking code. Both are posted, so that no URL holds them. */
@RestController
@AnonymousAllowed
record TrackingController(
        PortalRenderer portal, ServiceDirectory directory, Engine engine, DateTimeFormats time, CaseWording wording) {

    private static final Pattern NUMBER = Pattern.compile("[\\w.-]{1,64}");
    private static final int MAX_CODE_LENGTH = 32;

    @GetMapping("/track")
    ResponseEntity<String> ask(HttpServletRequest request) {
        return portal.render(request, page -> addForm(page.heading(page.t("portal.track"))));
    }

    @PostMapping("/track")
    ResponseEntity<String> track(HttpServletRequest request) {
        return portal.render(
                request,
                page -> UniformRefusal.apply(() -> find(page.parameter("number"), page.parameter("code")))
                        .ifPresentOrElse(
                                summary -> addStatus(page, summary),
                                () -> addForm(page.heading(page.t("portal.track"))
                                        .add(notice(
                                                MessageBanner.Kind.PROBLEM,
                                                page.t("track.unknown"),
                                                page.t("track.unknown.text"))))));
    }

    private Optional<CaseService.Summary> find(String typed, String code) {
        String number = TypedText.toCaseNumber(typed);
        if (!NUMBER.matcher(number).matches() || code.length() > MAX_CODE_LENGTH) {
            return Optional.empty();
        }
        try {
            return Optional.of(engine.service(PublicCaseService.class).track(number, code));
        } catch (EngineException.NotFound unknown) {
            return Optional.empty();
        }
    }

    private static void addForm(HtmlPage page) {
        Element form = form(
                        "track",
                        page.t("track.submit"),
                        field(page.t("track.number"), "", input("number", "number", page.parameter("number"))),
                        field(
                                page.t("track.code"),
                                page.t("track.code.hint"),
                                input("code", "code", page.parameter("code"))))
                .attr("method", "post");
        form.select("input")
                .attr("required", "")
                .attr("autocomplete", "off")
                .attr("autocapitalize", "none")
                .attr("spellcheck", "false");
        page.lead(page.t("track.lead")).add(form);
    }

    private void addStatus(HtmlPage page, CaseService.Summary summary) {
        List<Map.Entry<String, String>> facts = new ArrayList<>();
        directory
                .find(summary.service(), page.locale())
                .ifPresent(listing -> facts.add(Map.entry(page.t("track.service"), listing.title())));
        facts.add(Map.entry(page.t("case.started"), time.dateTime(summary.started(), page.locale())));
        summary.ended()
                .ifPresentOrElse(
                        ended -> facts.add(Map.entry(page.t("case.ended"), time.dateTime(ended, page.locale()))),
                        () -> summary.promised()
                                .ifPresent(by -> facts.add(
                                        Map.entry(page.t("case.promised"), time.longDate(by, page.locale())))));
        boolean actionNeeded = summary.status() == CaseService.Status.SUPPLEMENT_ASKED
                || engine.service(PublicCaseService.class).waitsForApplicant(summary.number(), page.parameter("code"));
        String advice = page.t(
                actionNeeded
                        ? "track.action-needed"
                        : summary.status() == CaseService.Status.OPEN ? "track.open" : "track.decided");
        String status = wording.status(summary, page.locale());
        page.back("track", page.t("track.another"))
                .heading(summary.number())
                .add(
                        notice(
                                summary.status() == CaseService.Status.GRANTED
                                        ? MessageBanner.Kind.DONE
                                        : MessageBanner.Kind.NOTE,
                                status,
                                advice),
                        facts(facts),
                        anchor("case/" + summary.number(), page.t("track.details"))
                                .addClass("action"));
    }
}
