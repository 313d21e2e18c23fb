package org.chancery.console.figures;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Durations;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Models.Version;
import org.chancery.engine.Statistics;
import org.chancery.engine.Statistics.Closed;
import org.chancery.engine.Statistics.Period;
import org.chancery.engine.Statistics.Step;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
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
class FiguresDownload {

    private static final MediaType CSV = MediaType.parseMediaType("text/csv;charset=UTF-8;header=present");
    private static final String PERCENTILES = "median_s p90_s p99_s longest_s";

    private final Engine engine;
    private final ModelTexts texts;
    private final OfficeTime time;
    private final Clock clock;

    FiguresDownload(Engine engine, ModelTexts texts, OfficeTime time, Clock clock) {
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
        Period period = Range.of(window, clock.instant(), time.zone()).period();
        List<Step> steps = figures().steps(SignedIn.actor(), service, model, period);
        Version version = new Processes(engine.models(), texts, locale)
                .exactly(service, model)
                .orElseThrow(() -> new EngineException.NotFound("model", model));
        Csv csv = headed("service model_sha256 from until element name standing target_s completed over_target"
                + " interrupted tokens_now over_target_now incidents_now " + PERCENTILES);
        for (Step step : steps) {
            csv.row(andPercentiles(
                    step.completed(),
                    service,
                    model,
                    local(period.from()),
                    local(period.until()),
                    step.element(),
                    texts.element(version.definitionId(), step.element(), step.name(), locale),
                    step.standing(),
                    seconds(step.target()),
                    step.completed().count(),
                    step.overTarget(),
                    step.interrupted(),
                    step.now().tokens(),
                    step.now().overTarget(),
                    step.now().incidents()));
        }
        return file("steps", csv);
    }

    @GetMapping("/exports/open.csv")
    ResponseEntity<byte[]> open() {
        Csv csv = headed("service at on_time at_risk late paused without_limit");
        String now = local(clock.instant());
        figures()
                .open(SignedIn.actor())
                .forEach(open -> csv.row(
                        open.service(),
                        now,
                        open.onTime(),
                        open.atRisk(),
                        open.late(),
                        open.paused(),
                        open.withoutLimit()));
        return file("open", csv);
    }

    /** Exports one row per service and interval in which a case was closed. */
    @GetMapping("/exports/closed.csv")
    ResponseEntity<byte[]> closed(@RequestParam(defaultValue = "") String window) {
        Csv csv = headed("service from until in_time late without_limit " + PERCENTILES);
        for (Period slot : Window.of(window).slots(clock.instant(), time.zone())) {
            for (Closed closed : figures().closed(SignedIn.actor(), slot)) {
                csv.row(andPercentiles(
                        closed.durations(),
                        closed.service(),
                        local(slot.from()),
                        local(slot.until()),
                        closed.inTime(),
                        closed.late(),
                        closed.withoutLimit()));
            }
        }
        return file("closed", csv);
    }

    private Statistics figures() {
        return engine.workplace().statistics();
    }

    private static Csv headed(String columns) {
        return new Csv().row((Object[]) columns.split(" "));
    }

    private static Object[] andPercentiles(Durations durations, Object... first) {
        return Stream.concat(
                        Stream.of(first),
                        Stream.of(50, 90, 99, 100).map(percent -> seconds(durations.percentile(percent))))
                .toArray();
    }

    private static Optional<BigDecimal> seconds(Optional<Duration> duration) {
        return duration.map(time -> BigDecimal.valueOf(time.toMillis(), 3));
    }

    private String local(Instant at) {
        return DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX").format(at.atZone(time.zone()));
    }

    private ResponseEntity<byte[]> file(String name, Csv csv) {
        String dated = name + "-" + time.date(clock.instant()) + ".csv";
        return ResponseEntity.ok()
                .contentType(CSV)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment().filename(dated).build().toString())
                .body(csv.bytes());
    }
}
