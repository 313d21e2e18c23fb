package org.chancery.console.print;

import com.vaadin.flow.component.html.Anchor;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.chancery.console.page.HtmlElements;
import org.chancery.console.page.PortalRenderer;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.web.SlidingWindowCounter;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.printing.FontSet;
import org.chancery.printing.PageTemplate;
import org.chancery.printing.PrintException;
import org.chancery.printing.PrintJob;
import org.chancery.printing.PrintedDocument;
import org.chancery.printing.RendererProcess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

/**
 * Makes the file of a document at its first download, has it sealed, and stores it, so that every later download gets
 * the same bytes. The caller has checked that the user may read the document. Thread-safe.
 */
@Component
public final class DocumentPrinter implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DocumentPrinter.class);

    private static final int RENDERINGS_PER_HOUR = 60;
    private static final int MAX_USERS = 100_000;

    /** Guards itself and {@link #rendering}. */
    private final SlidingWindowCounter renderings =
            new SlidingWindowCounter(RENDERINGS_PER_HOUR, Duration.ofHours(1), MAX_USERS);
    /** The users who are waiting for the renderer. Each may have only one place in its queue. */
    private final Set<String> rendering = new HashSet<>();

    private final ErrorMessages errors;
    private final Engine engine;
    private final Optional<DocumentSealer> sealer;
    private final PortalRenderer portal;
    private final boolean demo;
    private final RendererProcess renderer;
    /** A draft's template is not approved yet, and must not hold up citizens' downloads. */
    private final RendererProcess previewRenderer;

    DocumentPrinter(
            Engine engine,
            DocumentPolicy policy,
            Optional<DocumentSealer> sealer,
            PortalRenderer portal,
            ErrorMessages errors,
            Environment settings) {
        this.engine = engine;
        this.sealer = sealer;
        this.portal = portal;
        this.errors = errors;
        this.demo = settings.matchesProfiles("demo");
        this.renderer = new RendererProcess(new FontSet(policy.fonts()));
        this.previewRenderer = new RendererProcess(new FontSet(policy.fonts()));
    }

    public boolean canSeal(String department, FileFormat format) {
        return sealer.filter(found -> found.canSeal(department, format)).isPresent();
    }

    /** Answers a download. A browser gets a page that explains an error, and an API client the usual error. */
    public ResponseEntity<?> respond(
            HttpServletRequest request, Actor user, FileFormat format, Supplier<Printout> source) {
        try {
            Printout printout = source.get();
            return DownloadResponses.of(
                    format.fileName(printout.content().type()), format.mediaType(), print(user, printout, format));
        } catch (EngineException error) {
            if (request.getServletPath().startsWith("/api/")) {
                throw error;
            }
            if (!error.code().startsWith("print.")) {
                return portal.render(request, page -> {
                    throw error;
                });
            }
            ResponseEntity<String> explanation = portal.render(
                    request,
                    page -> page.heading(page.t("print.unavailable"))
                            .add(
                                    HtmlElements.paragraph(errors.text(error, page.locale())),
                                    HtmlElements.paragraph(HtmlElements.anchor("./", page.t("portal.account")))));
            return new ResponseEntity<>(explanation.getBody(), explanation.getHeaders(), HttpStatus.CONFLICT);
        }
    }

    /** @throws EngineException.NotPermitted if it cannot be printed now; it then has an incident if a font is missing */
    public byte[] print(Actor user, Printout printout, FileFormat format) {
        DocumentContent content = printout.content();
        if (!printout.warning().isEmpty() || !canSeal(content.department(), format)) {
            if (format != FileFormat.PDF) {
                throw new EngineException.NotPermitted("print.no-ofd", Map.of());
            }
            return render(user, printout, false).pdf();
        }
        String name = format.fileName(content.name());
        return service().findFile(content.caseNumber(), name).orElseGet(() -> {
            byte[] sealed = sealer.orElseThrow().seal(user, printout, render(user, printout, true), format);
            service()
                    .storeFile(
                            user,
                            content.caseNumber(),
                            new PrintService.IssuedFile(
                                    name, content.department(), content.issuedOn(), printout.checkPath()),
                            content.subjects(),
                            sealed);
            return service()
                    .findFile(content.caseNumber(), name)
                    .orElseThrow(() -> new EngineException.NotCurrent(null));
        });
    }

    private PrintedDocument render(Actor user, Printout printout, boolean withSeal) {
        DocumentContent content = printout.content();
        admit(user.personId());
        try {
            return renderer.render(toJob(printout, withSeal, false));
        } catch (PrintException e) {
            if (e.reason() == PrintException.Reason.MISSING_CHARACTERS) {
                service()
                        .reportWaiting(
                                user,
                                content.caseNumber(),
                                content.letter().isPresent() ? PrintService.LETTER_TEMPLATE : content.name(),
                                content.subjects(),
                                e.detail());
            } else if (e.reason() != PrintException.Reason.BUSY) {
                LOG.error(
                        "The template {} of {} cannot be printed: {} {}",
                        content.type(),
                        content.definitionId(),
                        e.reason(),
                        e.detail());
                throw new EngineException.NotPermitted("print.broken", Map.of());
            }
            throw refusal(e);
        } finally {
            synchronized (renderings) {
                rendering.remove(user.personId());
            }
        }
    }

    private void admit(String user) {
        synchronized (renderings) {
            Instant now = Instant.now();
            if (renderings.retryAfter(user, now).isPresent()) {
                throw new EngineException.NotPermitted("print.too-often", Map.of());
            }
            if (!rendering.add(user)) {
                throw refusal(new PrintException(PrintException.Reason.BUSY, ""));
            }
            renderings.increment(user, now);
        }
    }

    /**
     * Typesets a draft's template with the seal drawn in, marked as a specimen.
     *
     * @throws EngineException.NotPermitted with what is wrong with it
     */
    public PrintedDocument preview(Printout printout) {
        try {
            return previewRenderer.render(toJob(printout, true, true));
        } catch (PrintException e) {
            throw refusal(e);
        }
    }

    private PrintJob toJob(Printout printout, boolean withSeal, boolean preview) {
        return new PrintJob(
                printout.text("documentTitle"),
                new PageTemplate(printout.template()).fill(printout.values()),
                printout.text("checkAddress"),
                withSeal ? printout.text("issuingDepartment") : "",
                preview,
                preview || demo,
                printout.warning());
    }

    private static EngineException refusal(PrintException e) {
        return new EngineException.NotPermitted(e.code(), Map.of("detail", e.detail()));
    }

    /** Creates a link to a download. It is no route, and has no {@code download} attribute, so that an error can show. */
    public static Anchor link(String url, String text) {
        Anchor link = new Anchor(url, text);
        link.setRouterIgnore(true);
        return link;
    }

    private PrintService service() {
        return engine.service(PrintService.class);
    }

    @Override
    public void close() {
        renderer.close();
        previewRenderer.close();
    }
}
