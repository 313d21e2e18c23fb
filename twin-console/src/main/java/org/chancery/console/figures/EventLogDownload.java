package org.chancery.console.figures;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Locale;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.eventlog.EventLog;
import org.chancery.console.eventlog.EventLog.Format;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Insights;
import org.chancery.engine.Insights.Selection;
import org.chancery.engine.Models.Version;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Streams the cases of {@link InsightView} as an event log. */
@RestController
record EventLogDownload(Engine engine, ModelTexts texts, OfficeTime time, Clock clock) {

    /** @param language the language of activity names */
    @GetMapping("/exports/events.{extension:xes|jsonocel|xmlocel}")
    void events(
            @PathVariable String extension,
            @RequestParam String service,
            @RequestParam String model,
            @RequestParam(defaultValue = "") String window,
            @RequestParam(defaultValue = "zh") String language,
            HttpServletResponse response)
            throws IOException {
        Actor actor = SignedIn.actor();
        Insights insights = engine.workbench().insights();
        Range range = Range.of(window, clock.instant(), time.zone());
        Selection selection = new Selection(service, model, range.period());
        // checks permission while an error status can still be sent
        response.setHeader("Chancery-Cases", String.valueOf(insights.count(actor, selection)));
        Locale locale = Locale.forLanguageTag(language);
        Version version = new Processes(engine.models(), texts, locale)
                .exactly(service, model)
                .orElseThrow(() -> new EngineException.NotFound("model", model));
        Format format = Stream.of(Format.values())
                .filter(one -> one.extension.equals(extension))
                .findFirst()
                .orElseThrow();
        String name = service + "-" + time.date(clock.instant()) + "." + extension;
        response.setContentType(format.mediaType);
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment()
                        .filename(name, StandardCharsets.UTF_8)
                        .build()
                        .toString());
        new EventLog(
                        service,
                        model,
                        texts.of(version.definitionId(), locale),
                        writer -> insights.histories(actor, selection, history -> {
                            writer.accept(history);
                            return true;
                        }))
                .write(format, response.getOutputStream());
    }
}
