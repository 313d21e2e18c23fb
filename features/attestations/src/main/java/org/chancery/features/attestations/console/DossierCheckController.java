package org.chancery.features.attestations.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.field;
import static org.chancery.console.page.HtmlElements.form;
import static org.chancery.console.page.HtmlElements.list;
import static org.chancery.console.page.HtmlElements.notice;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.section;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalRenderer;
import org.chancery.console.shell.MessageBanner.Kind;
import org.chancery.console.web.ContentSecurityPolicy;
import org.chancery.console.web.OpenEndpoints;
import org.chancery.engine.api.EngineException;
import org.chancery.features.attestations.dossier.Dossier;
import org.chancery.features.attestations.dossier.DossierVerifier.Problem;
import org.chancery.features.attestations.dossier.DossierVerifier.Result;
import org.chancery.ledger.Sha256;
import org.jsoup.nodes.Element;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The public page that checks a dossier, and a copy of a file against it. The browser sends the dossier, but only the
 * file's hash. The answer has nothing that is not in the dossier.
 */
@RestController
@AnonymousAllowed
record DossierCheckController(AttestationScreenContext context, DossierChecker checker, PortalRenderer portal)
        implements PortalModule {

    static final String PATH = "check/dossier";
    static final String RESULT = PATH + "/result";

    private static final int MAX_FINDINGS = 10;

    /** Problems that a genuine dossier can have too, for example one from another office. */
    private static final Set<Problem> INCONCLUSIVE = Set.of(
            Problem.NOT_A_DOSSIER, Problem.UNKNOWN_AUTHORITY, Problem.UNKNOWN_TIME_AUTHORITY, Problem.UNRECORDED_SEAL);

    @Override
    public List<Link> checkLinks() {
        return List.of(new Link("dossier-check.title", PATH));
    }

    @GetMapping("/" + PATH)
    ResponseEntity<String> showForm(HttpServletRequest request) {
        ResponseEntity<String> response = portal.render(
                request,
                page -> page.heading(page.t("dossier-check.title"))
                        .lead(page.t("dossier-check.title.summary"))
                        .add(
                                form(
                                                RESULT,
                                                page.t("file-check.submit"),
                                                createChooser(page, "dossier"),
                                                createChooser(page, "copy"))
                                        .id("dossier-check")
                                        .attr("data-max-bytes", String.valueOf(OpenEndpoints.MAX_FILE_BYTES))
                                        .attr("data-too-large", page.t("dossier-check.too-large"))
                                        .attr("data-failed", page.t("dossier-check.failed")),
                                element("noscript", "", page.t("dossier-check.failed")),
                                new Element("div").id("verdict").attr("tabindex", "-1"),
                                section(
                                        page.t("dossier-check.offline"),
                                        paragraph(page.t("dossier-check.offline.text"))),
                                new Element("script").attr("src", "console/dossier-check.js")),
                "attestations");
        ContentSecurityPolicy.replace(PortalRenderer.POLICY + "; connect-src 'self'");
        return response;
    }

    private static Element createChooser(HtmlPage page, String id) {
        return field(
                page.t("dossier-check." + id),
                page.t("dossier-check." + id + ".hint"),
                new Element("input").id(id).attr("type", "file").attr("required", id.equals("dossier")));
    }

    /** Answers with a page, from which the form's script takes the verdict. */
    @PostMapping("/" + RESULT)
    ResponseEntity<String> check(HttpServletRequest request, InputStream body) throws IOException {
        byte[] dossier = body.readAllBytes(); // before the renderer reads it as a form
        return portal.render(request, page -> {
            Element verdict = new Element("div").id("verdict");
            page.heading(page.t("dossier-check.title")).add(verdict);
            try {
                Result result = checker.check(request.getRemoteAddr(), dossier);
                if (result.findings().isEmpty()) {
                    describe(page, verdict, result, Objects.toString(request.getHeader("Chancery-File-Hash"), ""));
                } else {
                    verdict.appendChild(describeFindings(page, result));
                }
            } catch (EngineException.NotPermitted refused) {
                verdict.appendChild(notice(Kind.NOTE, context.errors().text(refused, page.locale()), ""));
            }
        });
    }

    private static Element describeFindings(HtmlPage page, Result result) {
        String key = result.findings().stream().allMatch(finding -> INCONCLUSIVE.contains(finding.problem()))
                ? "dossier-check.unconfirmed"
                : "dossier-check.invalid";
        return notice(Kind.PROBLEM, page.t(key), page.t(key + ".text"))
                .appendChild(list(
                        "ul",
                        result.findings().stream()
                                .limit(MAX_FINDINGS)
                                .map(finding -> page.find("dossier-check.problem." + finding.problem())
                                        // a forger chooses the names, so they must not be able to form a sentence
                                        .orElseGet(() -> finding.file().replaceAll("[^\\w./-]", "?") + ": "
                                                + page.t("dossier.problem." + finding.problem())))
                                .distinct()
                                .toList()));
    }

    /** @param hash the copy's SHA-256 in hex; empty if the user has chosen none */
    private void describe(HtmlPage page, Element verdict, Result result, String hash) {
        String sealedAt =
                context.time().dateTime(result.seal().orElseThrow().timeStamp().time(), page.locale());
        if (hash.matches("[0-9a-f]{64}")) {
            boolean found = result.content().entrySet().stream().anyMatch(file -> isOrNames(file, hash));
            String key = found ? "dossier-check.match" : "dossier-check.mismatch";
            verdict.appendChild(notice(found ? Kind.DONE : Kind.PROBLEM, page.t(key), page.t(key + ".text", hash)));
        }
        verdict.appendChild(
                result.status().isPresent()
                        ? notice(
                                Kind.DONE,
                                page.t("dossier-check.genuine"),
                                page.t("dossier-check.genuine.text", sealedAt))
                        : notice(Kind.NOTE, page.t("dossier-check.old"), page.t("dossier.old-warning")));
        result.content().forEach((path, content) -> {
            if (isText(path)) {
                verdict.appendChild(section(
                        page.t("dossier-check.text", path),
                        element("p", "dossier-text", new String(content, UTF_8)).attr("translate", "no")));
            }
        });
    }

    /** Only attachments and prepared texts count, because a receipt records each of them. */
    private static boolean isOrNames(Map.Entry<String, byte[]> file, String hash) {
        String path = file.getKey();
        return isText(path)
                ? new String(file.getValue(), UTF_8).lines().anyMatch(line -> line.endsWith(" " + hash))
                : path.startsWith(Dossier.ATTACHMENTS)
                        && !path.endsWith(Dossier.SALT)
                        && Sha256.hex(file.getValue()).equals(hash);
    }

    private static boolean isText(String path) {
        return path.startsWith(Dossier.DOCUMENTS) && path.endsWith(Dossier.TEXT);
    }
}
