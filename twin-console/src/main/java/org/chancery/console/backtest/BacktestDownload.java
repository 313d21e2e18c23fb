package org.chancery.console.backtest;

import java.time.format.DateTimeFormatter;
import java.util.List;
import org.chancery.console.access.SignedIn;
import org.chancery.console.figures.Csv;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Backtests.Case;
import org.chancery.engine.Backtests.Difference;
import org.chancery.engine.Backtests.Doubt;
import org.chancery.engine.Engine;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Exports backtest results as language-neutral CSV, with one row per difference or uncertainty. */
@RestController
class BacktestDownload {

    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX");

    private final Engine engine;
    private final OfficeTime time;

    BacktestDownload(Engine engine, OfficeTime time) {
        this.engine = engine;
        this.time = time;
    }

    @GetMapping("/exports/backtest.csv")
    ResponseEntity<byte[]> cases(@RequestParam String run) {
        List<Case> cases = engine.workbench().backtests().cases(SignedIn.actor(), run);
        Csv csv = new Csv().row("case", "filed", "verdict", "kind", "subject", "before", "after", "doubt", "fact");
        for (Case one : cases) {
            String filed = LOCAL.format(one.filed().atZone(time.zone()));
            for (Difference it : one.differences()) {
                csv.row(
                        one.number(),
                        filed,
                        one.verdict(),
                        it.change().kind(),
                        it.change().subject(),
                        it.before(),
                        it.after(),
                        "",
                        "");
            }
            if (one.doubt().isPresent()) {
                Doubt doubt = one.doubt().get();
                csv.row(one.number(), filed, one.verdict(), "", doubt.element(), "", "", doubt.reason(), doubt.fact());
            }
        }
        return ResponseEntity.ok()
                .contentType(MediaType.parseMediaType("text/csv;charset=UTF-8;header=present"))
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment()
                                .filename("backtest.csv")
                                .build()
                                .toString())
                .body(csv.bytes());
    }
}
