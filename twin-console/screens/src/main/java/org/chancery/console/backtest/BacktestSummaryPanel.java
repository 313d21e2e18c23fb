package org.chancery.console.backtest;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.time.Duration;
import java.util.Optional;
import org.chancery.console.shell.MetricTiles;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.api.workbench.BacktestService.Summary;
import org.chancery.engine.api.workbench.BacktestService.Verdict;

/** Summarises a backtest in one sentence and five counts. */
public class BacktestSummaryPanel extends Div {

    public BacktestSummaryPanel(Summary summary) {
        this(summary, Optional.empty());
    }

    /** @param fullResult if present, adds the number of changed outcomes and the median change in duration */
    BacktestSummaryPanel(Summary summary, Optional<BacktestService.Result> fullResult) {
        addClassName("backtest-summary");
        Paragraph headline = Widgets.styled(new Paragraph(headline(summary, fullResult)), "backtest-headline");
        int otherChanges = summary.changed() - summary.better() - summary.worse();
        MetricTiles tiles = new MetricTiles();
        addTile(tiles, "within", Verdict.BETTER, summary.better());
        addTile(tiles, "over", Verdict.WORSE, summary.worse());
        addTile(tiles, "plain", Verdict.CHANGED, otherChanges);
        addTile(tiles, "sometimes", Verdict.UNDECIDED, summary.undecided());
        addTile(tiles, "plain", Verdict.SAME, summary.cases() - summary.changed() - summary.undecided());
        add(headline, tiles);
    }

    private String headline(Summary summary, Optional<BacktestService.Result> fullResult) {
        if (summary.cases() == 0) {
            return getTranslation("backtest.headline.no-cases");
        }
        if (summary.changed() == 0 && summary.undecided() == 0) {
            return getTranslation("backtest.headline.none", summary.cases());
        }
        StringBuilder text = new StringBuilder(getTranslation("backtest.headline", summary.changed(), summary.cases()));
        fullResult.filter(result -> summary.changed() > 0).ifPresent(result -> {
            text.append(getTranslation("backtest.headline.outcomes", result.outcomes()));
            result.median()
                    .ifPresent(median -> text.append(getTranslation("backtest.headline.median", formatSigned(median))));
        });
        if (summary.undecided() > 0) {
            text.append(getTranslation("backtest.headline.undecided", summary.undecided()));
        }
        return text.append(getTranslation("backtest.headline.end")).toString();
    }

    private String formatSigned(Duration change) {
        return (change.isNegative() ? "−" : "+") + new StatisticsFormatter(getLocale()).duration(change.abs());
    }

    private void addTile(MetricTiles tiles, String tone, Verdict verdict, int count) {
        String icon = switch (verdict) {
            case BETTER -> "check";
            case WORSE -> "late";
            case CHANGED -> "move";
            case UNDECIDED -> "warning";
            case SAME -> "pause";
        };
        tiles.addTile(
                count == 0 ? "plain" : tone,
                icon,
                getTranslation("backtest.verdict." + verdict),
                new StatisticsFormatter(getLocale()).count(count));
    }
}
