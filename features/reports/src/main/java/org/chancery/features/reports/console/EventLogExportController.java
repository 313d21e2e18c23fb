package org.chancery.features.reports.console;

import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Locale;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelService.Version;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.reports.api.ProcessMiningService;
import org.chancery.features.reports.api.ProcessMiningService.Selection;
import org.chancery.features.reports.eventlog.EventLogExport;
import org.chancery.features.reports.eventlog.EventLogExport.Format;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Streams the cases of {@link ProcessMiningView} as an event log. */
@RestController
@PermitAll
record EventLogExportController(Engine engine, ModelTextCache texts, DateTimeFormats time, Clock clock) {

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
        Actor actor = CurrentUser.actor();
        ProcessMiningService mining = engine.service(ProcessMiningService.class);
        ReportRange range = ReportRange.parse(window, clock.instant(), time.zone());
        Selection selection = new Selection(service, model, range.period());
        // checks permission while an error status can still be sent
        response.setHeader("Chancery-Cases", String.valueOf(mining.count(actor, selection)));
        Locale locale = Locale.forLanguageTag(language);
        Version version = new ProcessVersionCatalogue(engine.models(), texts, locale)
                .find(service, model)
                .orElseThrow(() -> new EngineException.NotFound("model", model));
        Format format = Stream.of(Format.values())
                .filter(one -> one.extension.equals(extension))
                .findFirst()
                .orElseThrow();
        String name = service + "-" + time.toLocalDate(clock.instant()) + "." + extension;
        response.setContentType(format.mediaType);
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment()
                        .filename(name, StandardCharsets.UTF_8)
                        .build()
                        .toString());
        new EventLogExport(
                        service,
                        model,
                        texts.get(version.definitionId(), locale),
                        writer -> mining.forEachHistory(actor, selection, history -> {
                            writer.accept(history);
                            return true;
                        }))
                .write(format, response.getOutputStream());
    }
}
