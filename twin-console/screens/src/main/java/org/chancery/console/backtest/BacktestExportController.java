package org.chancery.console.backtest;

import jakarta.annotation.security.PermitAll;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.CsvBuilder;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.api.workbench.BacktestService.CaseResult;
import org.chancery.engine.api.workbench.BacktestService.Difference;
import org.chancery.engine.api.workbench.BacktestService.Uncertainty;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Exports backtest results as language-neutral CSV, with one row per difference or uncertainty. */
@RestController
@PermitAll
class BacktestExportController {

    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX");

    private final Engine engine;
    private final DateTimeFormats time;

    BacktestExportController(Engine engine, DateTimeFormats time) {
        this.engine = engine;
        this.time = time;
    }

    @GetMapping("/exports/backtest.csv")
    ResponseEntity<byte[]> cases(@RequestParam String run) {
        List<CaseResult> cases = engine.service(BacktestService.class).cases(CurrentUser.actor(), run);
        CsvBuilder csv =
                new CsvBuilder().row("case", "filed", "verdict", "kind", "subject", "before", "after", "doubt", "fact");
        for (CaseResult one : cases) {
            String submitted = LOCAL.format(one.submitted().atZone(time.zone()));
            for (Difference it : one.differences()) {
                csv.row(
                        one.number(),
                        submitted,
                        one.verdict(),
                        it.change().kind(),
                        it.change().subject(),
                        it.before(),
                        it.after(),
                        "",
                        "");
            }
            if (one.uncertainty().isPresent()) {
                Uncertainty uncertainty = one.uncertainty().get();
                csv.row(
                        one.number(),
                        submitted,
                        one.verdict(),
                        "",
                        uncertainty.element(),
                        "",
                        "",
                        uncertainty.reason(),
                        uncertainty.fact());
            }
        }
        return DownloadResponses.of(
                "backtest.csv", MediaType.parseMediaType("text/csv;charset=UTF-8;header=present"), csv.toBytes());
    }
}
