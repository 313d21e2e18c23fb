package org.chancery.features.attestations.console;

import static org.chancery.console.portal.HtmlElements.element;
import static org.chancery.console.portal.HtmlElements.notice;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.portal.PortalRenderer;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.EngineException;
import org.chancery.features.attestations.PresentationService;
import org.chancery.features.attestations.token.CredentialVerifier;
import org.chancery.features.attestations.token.Refusal;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Receives a wallet's answer to a request (OpenID for Verifiable Presentations 1.0, 8). */
@RestController
@AnonymousAllowed
record VerifierController(AttestationScreenContext context, PortalRenderer portal) {

    private static final String PAGE = "check/presentation";

    /** The response mode {@code direct_post}. */
    @PostMapping(PresentationService.PATH)
    ResponseEntity<Map<String, String>> acceptPresentation(HttpServletRequest request) {
        Function<String, Optional<String>> form = PortalRenderer.parameters(request);
        try {
            accept(form.apply("state").orElse(""), form.apply("vp_token").orElse(""));
            return ResponseEntity.ok(Map.of());
        } catch (EngineException.NotPermitted refusal) {
            return IssuerController.toError(context, "invalid_request", refusal);
        }
    }

    /** The response mode {@code fragment}, in which only a script can read the answer. */
    @GetMapping(PresentationService.PATH)
    ResponseEntity<String> forwardPresentation(HttpServletRequest request) {
        return portal.render(
                request,
                page -> page.heading(page.t("present.checking"))
                        .add(
                                element("form", "")
                                        .attr("method", "post")
                                        .attr("action", PAGE)
                                        .id("presentation"),
                                element("script", "").attr("src", "console/forward-presentation.js")));
    }

    @PostMapping("/" + PAGE)
    ResponseEntity<String> showResult(HttpServletRequest request) {
        return portal.render(request, page -> {
            page.heading(page.t("present.title"));
            try {
                accept(page.parameter("state"), page.parameter("vp_token"));
                page.add(notice(MessageBanner.Kind.DONE, page.t("present.accepted"), page.t("present.accepted.text")));
            } catch (EngineException.NotPermitted refusal) {
                page.add(notice(
                        MessageBanner.Kind.PROBLEM,
                        page.t("present.refused"),
                        context.errors().text(refusal, page.locale())));
            }
        });
    }

    private void accept(String state, String token) {
        try {
            Refusal.MALFORMED.unless(token.length() <= 2 * CredentialVerifier.MAX_LENGTH);
            context.presentations()
                    .accept(
                            state,
                            JsonMapper.shared()
                                    .readTree(token)
                                    .path(PresentationService.QUERY)
                                    .path(0)
                                    .asString(""));
        } catch (JacksonException malformed) {
            throw Refusal.MALFORMED.exception();
        }
    }
}
