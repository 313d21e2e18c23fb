package org.chancery.console.documentation;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Actor;
import org.chancery.engine.Drafts;
import org.chancery.engine.Edition;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves the documentation of a {@link Edition} to users who may read its files. */
@RestController
class DocumentationDownload {

    private static final int PATIENCE_SECONDS = 30;

    private final Engine engine;
    private final Texts texts;
    private final DocumentationSettings settings;

    /** Renders one document at a time, so that case processing is not slowed down. */
    private final Semaphore press = new Semaphore(1, true);

    DocumentationDownload(Engine engine, Texts texts, DocumentationSettings settings) {
        this.engine = engine;
        this.texts = texts;
        this.settings = settings;
    }

    @GetMapping("/documentation/{named}.{format:html|pdf}")
    ResponseEntity<byte[]> documentation(
            @PathVariable String named, @PathVariable String format, @RequestParam(defaultValue = "zh") String language)
            throws InterruptedException {
        Actor actor = SignedIn.actor();
        Drafts drafts = engine.workbench().drafts();
        Edition edition = Edition.parse(named).orElseThrow(() -> new EngineException.NotFound("definition", named));
        ModelFiles files = drafts.files(actor, edition);
        String service = switch (edition) {
            case Edition.Deployed version -> version.service();
            case Edition.Drafted revision ->
                drafts.draft(actor, revision.draft()).service();
        };
        Locale locale = language.startsWith("en") ? Texts.ENGLISH : Texts.CHINESE;
        if (!press.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            return refusal(new Unprintable(Unprintable.Reason.BUSY), locale);
        }
        try {
            Manual manual = new Manual(service, edition, files, Words.of(texts, locale, service, files));
            return format.equals("pdf") ? pdf(manual, name(service, edition)) : html(manual);
        } catch (Unprintable e) {
            return refusal(e, locale);
        } finally {
            press.release();
        }
    }

    private static String name(String service, Edition edition) {
        return switch (edition) {
            case Edition.Deployed version -> service + "-" + version.version();
            case Edition.Drafted revision -> service + "-draft-" + revision.revision();
        };
    }

    private ResponseEntity<byte[]> pdf(Manual manual, String name) {
        ContentDisposition inline = ContentDisposition.inline()
                .filename(name + ".pdf", StandardCharsets.UTF_8)
                .build();
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_PDF)
                .header(HttpHeaders.CONTENT_DISPOSITION, inline.toString())
                .body(Pdf.of(manual, settings.fonts()));
    }

    /** The text is escaped; as a second defence, the content security policy blocks all scripts and requests. */
    private static ResponseEntity<byte[]> html(Manual manual) {
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8))
                .header(
                        "Content-Security-Policy",
                        "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none';"
                                + " frame-ancestors 'none'")
                .body(manual.html().getBytes(StandardCharsets.UTF_8));
    }

    private ResponseEntity<byte[]> refusal(Unprintable why, Locale locale) {
        return ResponseEntity.status(
                        why.reason == Unprintable.Reason.TOO_LARGE
                                ? HttpStatus.UNPROCESSABLE_CONTENT
                                : HttpStatus.SERVICE_UNAVAILABLE)
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .body(texts.getTranslation(why.getMessage(), locale).getBytes(StandardCharsets.UTF_8));
    }
}
