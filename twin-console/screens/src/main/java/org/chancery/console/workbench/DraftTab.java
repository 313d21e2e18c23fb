package org.chancery.console.workbench;

import com.vaadin.flow.router.QueryParameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The views of a draft, in workflow order. Each has the route {@code workbench/NAME}. */
public enum DraftTab {
    EDIT,
    CHECKS,
    SCENARIOS,
    CHANGES,
    BACKTEST,
    APPROVAL,
    TIMELINE;

    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @param more additional parameters, as alternating names and values */
    public String url(String draft, String... more) {
        Map<String, List<String>> parameters = new LinkedHashMap<>(Map.of("draft", List.of(draft)));
        for (int i = 0; i < more.length; i += 2) {
            parameters.put(more[i], List.of(more[i + 1]));
        }
        return "workbench/" + code() + "?" + new QueryParameters(parameters).getQueryString();
    }
}
