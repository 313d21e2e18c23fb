package org.chancery.console.backtest;

import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.workbench.DraftTab;
import org.chancery.engine.api.workbench.BacktestService.CaseResult;
import org.chancery.engine.api.workbench.BacktestService.Change;

/**
 * The filter and page of the case list, as given in the URL.
 *
 * @param filter a verdict name, the {@linkplain #key key} of a change, or empty for all cases
 * @param page one-based page number
 * @param explicit whether the URL specifies a page
 */
record BacktestCaseQuery(String filter, int page, boolean explicit) {

    static BacktestCaseQuery of(Function<String, Optional<String>> parameters) {
        Optional<String> page = parameters.apply("page").filter(number -> number.matches("[1-9]\\d{0,4}"));
        return new BacktestCaseQuery(
                parameters.apply("only").orElse(""), page.map(Integer::parseInt).orElse(1), page.isPresent());
    }

    static String key(Change change) {
        return change.kind() + ":" + change.subject();
    }

    static String url(String draft, String filter, int page) {
        return filter.isEmpty()
                ? DraftTab.BACKTEST.url(draft, "page", String.valueOf(page))
                : DraftTab.BACKTEST.url(draft, "only", filter, "page", String.valueOf(page));
    }

    boolean matches(CaseResult one) {
        return filter.isEmpty()
                || filter.equals(one.verdict().name())
                || one.differences().stream().anyMatch(difference -> filter.equals(key(difference.change())));
    }
}
