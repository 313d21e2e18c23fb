package org.chancery.console.backtest;

import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.workbench.Tab;
import org.chancery.engine.Backtests.Case;
import org.chancery.engine.Backtests.Change;

/**
 * The filter and page of the case list, as given in the URL.
 *
 * @param only a verdict name, the {@linkplain #key key} of a change, or empty for all cases
 * @param page one-based page number
 * @param asked whether the URL specifies a page
 */
record Listing(String only, int page, boolean asked) {

    static Listing of(Function<String, Optional<String>> parameters) {
        Optional<String> page = parameters.apply("page").filter(number -> number.matches("[1-9]\\d{0,4}"));
        return new Listing(
                parameters.apply("only").orElse(""), page.map(Integer::parseInt).orElse(1), page.isPresent());
    }

    static String key(Change change) {
        return change.kind() + ":" + change.subject();
    }

    static String address(String draft, String only, int page) {
        return only.isEmpty()
                ? Tab.BACKTEST.address(draft, "page", String.valueOf(page))
                : Tab.BACKTEST.address(draft, "only", only, "page", String.valueOf(page));
    }

    boolean shows(Case one) {
        return only.isEmpty()
                || only.equals(one.verdict().name())
                || one.differences().stream().anyMatch(difference -> only.equals(key(difference.change())));
    }
}
