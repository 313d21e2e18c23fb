package org.chancery.features.attestations.console;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalRenderer;
import org.chancery.console.web.ContentSecurityPolicy;
import org.chancery.engine.api.EngineException;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.token.Credential;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.ledger.Sha256;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Serves the checker: one file with its script, the trust register and the status lists, so that it works offline. */
@RestController
@AnonymousAllowed
class CheckerController implements PortalModule {

    static final String PATH = "check/credential";

    private static final String SCRIPT = read("checker.js");
    private static final String STYLE = read("checker.css");

    /** The policy is in the page as well, for a saved copy. It lets the script fetch any issuer's status list. */
    private static final String POLICY =
            "default-src 'none'; script-src 'sha256-%s'; style-src 'sha256-%s'; connect-src http: https:; base-uri 'none'; form-action 'none'"
                    .formatted(hash(SCRIPT), hash(STYLE));

    /** Anyone can ask for the page, and it signs every status list. An online checker asks for a newer list anyway. */
    private static final Duration CACHE_TIME = Duration.ofSeconds(10);

    /** @param withBbsKey if false, the script fetches that key, so that the page need not wait for it */
    private record Variant(Locale locale, boolean withBbsKey) {}

    private final AttestationScreenContext context;
    private final PortalRenderer portal;
    private final LoadingCache<Variant, String> pages =
            Caffeine.newBuilder().expireAfterWrite(CACHE_TIME).build(this::render);

    CheckerController(AttestationScreenContext context, PortalRenderer portal) {
        this.context = context;
        this.portal = portal;
    }

    private static String read(String name) {
        try (InputStream in = CheckerController.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String text) {
        return Base64.getEncoder().encodeToString(Sha256.of(text));
    }

    @Override
    public List<Link> checkLinks() {
        return List.of(new Link("checker.title", PATH));
    }

    @GetMapping("/" + PATH)
    ResponseEntity<String> showChecker(HttpServletRequest request) {
        ContentSecurityPolicy.replace(POLICY + "; frame-ancestors 'none'");
        ResponseEntity.BodyBuilder response =
                ResponseEntity.ok().contentType(new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8));
        Locale locale = PortalRenderer.locale(request);
        boolean save = request.getParameter("save") != null;
        if (save) {
            response.header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=checker.html");
        }
        return response.body(
                pages.get(new Variant(locale, save || context.office().bbs().isReady())));
    }

    /** Explains the failure on a page, because the default is JSON. */
    @ExceptionHandler
    ResponseEntity<String> showError(EngineException error, HttpServletRequest request) {
        return portal.render(request, page -> {
            throw error;
        });
    }

    private String render(Variant variant) {
        Locale locale = variant.locale();
        context.requireCurrent();
        CredentialService credentials = context.credentials();
        Map<String, Object> data = new TreeMap<>(context.scriptTexts(locale));
        data.put("created", context.office().clock().instant().getEpochSecond());
        data.put("url", context.office().url() + "/" + PATH);
        data.put("keysPath", ".." + CredentialService.PATH + "/keys");
        if (variant.withBbsKey()) {
            data.put("bbsKey", context.office().bbs().publicKey());
        }
        data.put(
                "issuers",
                context.presentations().listIssuers().stream()
                        .map(issuer -> toJson(issuer, locale))
                        .toList());
        data.put(
                "lists",
                Stream.concat(
                                IntStream.range(0, credentials.countStatusLists())
                                        .mapToObj(credentials::statusList),
                                context.presentations().listStatusCopies().stream())
                        .toList());
        return """
                <!doctype html><html lang="%s"><meta charset="utf-8"><meta http-equiv="Content-Security-Policy" content="%s">
                <meta name="viewport" content="width=device-width, initial-scale=1"><title>%s</title><style>%s</style>
                <main></main><script type="application/json" id="data">%s</script><script>%s</script></html>
                """.formatted(
                        locale.toLanguageTag(),
                        POLICY,
                        context.messages().getTranslation("checker.title", locale),
                        STYLE,
                        JsonMapper.shared().writeValueAsString(data).replace("<", "\\u003c"),
                        SCRIPT);
    }

    private Map<String, Object> toJson(TrustedIssuer issuer, Locale locale) {
        return Map.of(
                "title",
                context.issuerName(issuer.name(), locale),
                "name",
                issuer.name(),
                "url",
                issuer.url(),
                "keys",
                issuer.listKeys(),
                "mayIssue",
                issuer.mayIssue().stream()
                        .map(type -> type.equals(TrustedIssuer.ANY) ? type : Credential.toVct(type))
                        .toList(),
                "from",
                issuer.from().toEpochDay(),
                "until",
                issuer.until().toEpochDay());
    }
}
