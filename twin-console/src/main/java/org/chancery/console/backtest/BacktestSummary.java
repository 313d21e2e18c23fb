package org.chancery.console.backtest;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.time.Duration;
import java.util.Optional;
import org.chancery.console.figures.Amounts;
import org.chancery.console.figures.Tiles;
import org.chancery.engine.Backtests;
import org.chancery.engine.Backtests.Summary;
import org.chancery.engine.Backtests.Verdict;

/** Summarises a backtest in one sentence and five counts. */
public class BacktestSummary extends Div {

    private static final long serialVersionUID = 1;

    public BacktestSummary(Summary summary) {
        this(summary, Optional.empty());
    }

    /** @param whole if present, adds the number of changed outcomes and the median change in duration */
    BacktestSummary(Summary summary, Optional<Backtests.Result> whole) {
        addClassName("backtest-summary");
        Paragraph headline = new Paragraph(headline(summary, whole));
        headline.addClassName("backtest-headline");
        int otherwise = summary.changed() - summary.better() - summary.worse();
        Tiles tiles = new Tiles();
        tile(tiles, "within", Verdict.BETTER, summary.better());
        tile(tiles, "over", Verdict.WORSE, summary.worse());
        tile(tiles, "plain", Verdict.CHANGED, otherwise);
        tile(tiles, "sometimes", Verdict.UNDECIDED, summary.undecided());
        tile(tiles, "plain", Verdict.SAME, summary.cases() - summary.changed() - summary.undecided());
        add(headline, tiles);
    }

    private String headline(Summary summary, Optional<Backtests.Result> whole) {
        if (summary.cases() == 0) {
            return getTranslation("backtest.headline.no-cases");
        }
        if (summary.changed() == 0 && summary.undecided() == 0) {
            return getTranslation("backtest.headline.none", summary.cases());
        }
        StringBuilder words =
                new StringBuilder(getTranslation("backtest.headline", summary.changed(), summary.cases()));
        whole.filter(result -> summary.changed() > 0).ifPresent(result -> {
            words.append(getTranslation("backtest.headline.outcomes", result.outcomes()));
            result.median()
                    .ifPresent(median -> words.append(getTranslation("backtest.headline.median", signed(median))));
        });
        if (summary.undecided() > 0) {
            words.append(getTranslation("backtest.headline.undecided", summary.undecided()));
        }
        return words.append(getTranslation("backtest.headline.end")).toString();
    }

    private String signed(Duration change) {
        return (change.isNegative() ? "−" : "+") + new Amounts(getLocale()).time(change.abs());
    }

    private void tile(Tiles tiles, String tone, Verdict verdict, int count) {
        String icon = switch (verdict) {
            case BETTER -> "check";
            case WORSE -> "late";
            case CHANGED -> "move";
            case UNDECIDED -> "warning";
            case SAME -> "pause";
        };
        tiles.tile(
                count == 0 ? "plain" : tone,
                icon,
                getTranslation("backtest.verdict." + verdict),
                new Amounts(getLocale()).count(count));
    }
}
