package org.chancery.console.documentation;

import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.printing.FontSet;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the documentation of a {@link ModelRevisionRef} to users who may read its files. */
@RestController
@PermitAll
class DocumentationController {

    private static final int WAIT_TIMEOUT_SECONDS = 30;

    private final Engine engine;
    private final MessageBundles texts;

    /** Renders one document at a time, so that case processing is not slowed down. */
    private final Semaphore renderPermit = new Semaphore(1, true);

    DocumentationController(Engine engine, MessageBundles texts) {
        this.engine = engine;
        this.texts = texts;
    }

    @GetMapping("/documentation/{named}.{format:html|pdf}")
    ResponseEntity<byte[]> documentation(
            @PathVariable String named,
            @PathVariable String format,
            @RequestParam(defaultValue = "zh") String language,
            HttpServletResponse response)
            throws InterruptedException {
        Actor actor = CurrentUser.actor();
        DraftService drafts = engine.service(DraftService.class);
        ModelRevisionRef ref =
                ModelRevisionRef.parse(named).orElseThrow(() -> new EngineException.NotFound("definition", named));
        ModelFiles files = drafts.files(actor, ref);
        String service = switch (ref) {
            case ModelRevisionRef.DeployedVersion version -> version.service();
            case ModelRevisionRef.DraftRevision revision ->
                drafts.get(actor, revision.draft()).service();
        };
        Locale locale = language.startsWith("en") ? MessageBundles.ENGLISH : MessageBundles.CHINESE;
        if (!renderPermit.tryAcquire(WAIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            return errorResponse(new DocumentationException(DocumentationException.Reason.BUSY), locale);
        }
        try {
            ServiceManual manual =
                    new ServiceManual(service, ref, files, ManualMessages.of(texts, locale, service, files));
            return format.equals("pdf") ? pdf(manual, fileName(service, ref)) : html(manual, response);
        } catch (DocumentationException e) {
            return errorResponse(e, locale);
        } finally {
            renderPermit.release();
        }
    }

    private static String fileName(String service, ModelRevisionRef ref) {
        return switch (ref) {
            case ModelRevisionRef.DeployedVersion version -> service + "-" + version.version();
            case ModelRevisionRef.DraftRevision revision -> service + "-draft-" + revision.revision();
        };
    }

    private ResponseEntity<byte[]> pdf(ServiceManual manual, String name) {
        ContentDisposition inline = ContentDisposition.inline()
                .filename(name + ".pdf", StandardCharsets.UTF_8)
                .build();
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_PDF)
                .header(HttpHeaders.CONTENT_DISPOSITION, inline.toString())
                .body(ManualPdfRenderer.render(manual, FontSet.BUNDLED));
    }

    /** The text is escaped; as a second defence, the content security policy blocks all scripts and requests. */
    private static ResponseEntity<byte[]> html(ServiceManual manual, HttpServletResponse response) {
        response.setHeader(
                "Content-Security-Policy",
                "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none';"
                        + " frame-ancestors 'none'");
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8))
                .body(manual.toHtml().getBytes(StandardCharsets.UTF_8));
    }

    private ResponseEntity<byte[]> errorResponse(DocumentationException error, Locale locale) {
        return ResponseEntity.status(
                        error.reason == DocumentationException.Reason.TOO_LARGE
                                ? HttpStatus.UNPROCESSABLE_CONTENT
                                : HttpStatus.SERVICE_UNAVAILABLE)
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .body(texts.getTranslation(error.getMessage(), locale).getBytes(StandardCharsets.UTF_8));
    }
}
