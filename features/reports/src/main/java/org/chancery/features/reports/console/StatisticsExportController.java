package org.chancery.features.reports.console;

import jakarta.annotation.security.PermitAll;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.CsvBuilder;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelService.Version;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.reports.api.DurationHistogram;
import org.chancery.features.reports.api.StatisticsService;
import org.chancery.features.reports.api.StatisticsService.ClosedCases;
import org.chancery.features.reports.api.StatisticsService.Period;
import org.chancery.features.reports.api.StatisticsService.Step;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Exports statistics as CSV. Column names are not localised, so that downstream tools can rely on them. Durations are
 * in seconds, and times are in the office's zone, with the offset.
 */
@RestController
@PermitAll
class StatisticsExportController {

    private static final MediaType CSV = MediaType.parseMediaType("text/csv;charset=UTF-8;header=present");
    private static final String PERCENTILES = "median_s p90_s p99_s longest_s";

    private final Engine engine;
    private final ModelTextCache texts;
    private final DateTimeFormats time;
    private final Clock clock;

    StatisticsExportController(Engine engine, ModelTextCache texts, DateTimeFormats time, Clock clock) {
        this.engine = engine;
        this.texts = texts;
        this.time = time;
        this.clock = clock;
    }

    /** @param language the language of step names */
    @GetMapping("/exports/steps.csv")
    ResponseEntity<byte[]> steps(
            @RequestParam String service,
            @RequestParam String model,
            @RequestParam(defaultValue = "") String window,
            @RequestParam(defaultValue = "zh") String language) {
        Locale locale = Locale.forLanguageTag(language);
        Period period = ReportRange.parse(window, clock.instant(), time.zone()).period();
        List<Step> steps = statistics().steps(CurrentUser.actor(), service, model, period);
        Version version = new ProcessVersionCatalogue(engine.models(), texts, locale)
                .find(service, model)
                .orElseThrow(() -> new EngineException.NotFound("model", model));
        CsvBuilder csv =
                withHeader("service model_sha256 from until element name standing target_s completed over_target"
                        + " interrupted tokens_now over_target_now incidents_now " + PERCENTILES);
        for (Step step : steps) {
            csv.row(withPercentiles(
                    step.completed(),
                    service,
                    model,
                    formatTime(period.from()),
                    formatTime(period.until()),
                    step.element(),
                    texts.elementName(version.definitionId(), step.element(), step.name(), locale),
                    step.status(),
                    seconds(step.target()),
                    step.completed().count(),
                    step.overTarget(),
                    step.interrupted(),
                    step.current().tokens(),
                    step.current().overTarget(),
                    step.current().incidents()));
        }
        return attachment("steps", csv);
    }

    @GetMapping("/exports/open.csv")
    ResponseEntity<byte[]> open() {
        CsvBuilder csv = withHeader("service at on_time at_risk late paused without_limit");
        String now = formatTime(clock.instant());
        statistics()
                .openCases(CurrentUser.actor())
                .forEach(open -> csv.row(
                        open.service(),
                        now,
                        open.onTime(),
                        open.atRisk(),
                        open.late(),
                        open.paused(),
                        open.withoutLimit()));
        return attachment("open", csv);
    }

    /** Exports one row per service and interval in which a case was closed. */
    @GetMapping("/exports/closed.csv")
    ResponseEntity<byte[]> closed(@RequestParam(defaultValue = "") String window) {
        CsvBuilder csv = withHeader("service from until in_time late without_limit " + PERCENTILES);
        for (Period slot : ReportWindow.fromCode(window).slots(clock.instant(), time.zone())) {
            for (ClosedCases closed : statistics().closedCases(CurrentUser.actor(), slot)) {
                csv.row(withPercentiles(
                        closed.durations(),
                        closed.service(),
                        formatTime(slot.from()),
                        formatTime(slot.until()),
                        closed.inTime(),
                        closed.late(),
                        closed.withoutLimit()));
            }
        }
        return attachment("closed", csv);
    }

    private StatisticsService statistics() {
        return engine.service(StatisticsService.class);
    }

    private static CsvBuilder withHeader(String columns) {
        return new CsvBuilder().row((Object[]) columns.split(" "));
    }

    private static Object[] withPercentiles(DurationHistogram durations, Object... first) {
        return Stream.concat(
                        Stream.of(first),
                        Stream.of(50, 90, 99, 100).map(percent -> seconds(durations.percentile(percent))))
                .toArray();
    }

    private static Optional<BigDecimal> seconds(Optional<Duration> duration) {
        return duration.map(time -> BigDecimal.valueOf(time.toMillis(), 3));
    }

    private String formatTime(Instant at) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX").format(at.atZone(time.zone()));
    }

    private ResponseEntity<byte[]> attachment(String name, CsvBuilder csv) {
        String dated = name + "-" + time.toLocalDate(clock.instant()) + ".csv";
        return DownloadResponses.of(dated, CSV, csv.toBytes());
    }
}
