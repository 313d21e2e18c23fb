package org.chancery.features.attestations.console;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.field;
import static org.chancery.console.page.HtmlElements.form;
import static org.chancery.console.page.HtmlElements.input;
import static org.chancery.console.page.HtmlElements.notice;
import static org.chancery.console.page.HtmlElements.paragraph;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.PortalModule;
import org.chancery.console.page.PortalRenderer;
import org.chancery.console.print.DocumentWording;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.engine.api.printing.PrintService.IssuedFile;
import org.chancery.printing.PrintValue;
import org.jsoup.nodes.Element;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The public page that checks a sealed file. The browser hashes the file, so it is neither uploaded nor parsed. */
@RestController
@AnonymousAllowed
record FileCheckController(ShardRegistry shards, PortalRenderer portal) implements PortalModule {

    private static final String PATH = "check/file";

    @Override
    public List<Link> checkLinks() {
        return List.of(new Link("file-check.title", PATH));
    }

    @GetMapping("/" + PATH)
    ResponseEntity<String> check(HttpServletRequest request) {
        return portal.render(request, page -> {
            String hash = page.parameter("sha256").strip().toLowerCase(Locale.ROOT);
            page.heading(page.t("file-check.title"));
            if (!hash.isEmpty()) {
                find(hash)
                        .ifPresentOrElse(
                                file -> show(page, file),
                                () -> page.add(notice(
                                        MessageBanner.Kind.PROBLEM,
                                        page.t("file-check.unknown"),
                                        page.t("file-check.unknown.text"))));
            }
            Element chooser =
                    new Element("input").id("sealed-file").attr("type", "file").attr("accept", ".pdf,.ofd");
            page.add(
                    field(page.t("file-check.file"), page.t("file-check.file.hint"), chooser)
                            .id("file-chooser")
                            .attr("hidden", true),
                    form(
                            PATH,
                            page.t("file-check.submit"),
                            field(
                                    page.t("file-check.hash"),
                                    page.t("file-check.hash.hint"),
                                    input("sha256", "sha256", "")
                                            .attr("required", true)
                                            .attr("spellcheck", "false"))),
                    new Element("script").attr("src", "console/file-check.js"));
        });
    }

    private Optional<IssuedFile> find(String hash) {
        if (!hash.matches("\\p{XDigit}{64}")) {
            return Optional.empty();
        }
        Optional<IssuedFile> found = shards.engines().stream()
                .flatMap(shard -> shard.service(PrintService.class).findFileByHash(hash).stream())
                .findFirst();
        if (found.isEmpty() && shards.engines().size() < shards.all().size()) {
            throw new EngineException.NotCurrent(null); // it may be in the shard that is starting
        }
        return found;
    }

    private static void show(HtmlPage page, IssuedFile file) {
        boolean expires = !file.checkPath().isEmpty();
        page.add(
                notice(
                        expires ? MessageBanner.Kind.NOTE : MessageBanner.Kind.DONE,
                        page.t("file-check.genuine"),
                        page.t(expires ? "file-check.certificate" : "file-check.letter")),
                facts(List.of(
                        Map.entry(page.t("issued.issuer"), page.departmentName(file.department())),
                        Map.entry(
                                page.t("issued.day"),
                                DocumentWording.in(page.locale(), PrintValue.of(file.issuedOn()))))));
        if (expires) {
            page.add(paragraph(
                    anchor(file.checkPath(), page.t("file-check.validity")).addClass("action primary")));
        }
    }
}
