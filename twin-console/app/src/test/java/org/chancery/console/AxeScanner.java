package org.chancery.console;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import java.util.List;

/**
 * Finds serious and critical accessibility violations with axe-core. Avoids {@link AxeBuilder}, which would reload the
 * script for each scan and also serialise every element that passes a rule.
 */
public final class AxeScanner {

    private static final String LOAD = "() => {" + AxeBuilder.getAxeScript() + "}";

    private static final String RUN = """
            async (rules) => {
              // A violation has its rule's impact, so low-impact rules need not run.
              const minor = window.axe._audit.rules.filter(({ impact }) => impact === 'minor' || impact === 'moderate');
              const options = { resultTypes: ['violations'], selectors: false };
              options.rules = Object.fromEntries(minor.map(({ id }) => [id, { enabled: false }]));
              if (rules.length > 0) options.runOnly = { type: 'rule', values: rules };
              const { violations } = await window.axe.run(document, options);
              return violations
                .filter(({ impact }) => impact === 'serious' || impact === 'critical')
                .map(({ id, help, nodes }) =>
                  [id + ', ' + help, ...nodes.slice(0, 4).map(({ html }) => html.slice(0, 160))].join('\\n      '));
            }""";

    private AxeScanner() {}

    /** Runs all rules and returns each violated rule with its first offending elements. */
    public static List<String> findViolations(Page page) {
        return findViolations(page, List.of());
    }

    /** Checks contrast only, for a page that was already scanned in another colour scheme. */
    public static List<String> findContrastViolations(Page page) {
        return findViolations(page, List.of("color-contrast"));
    }

    private static List<String> findViolations(Page page, List<String> rules) {
        if (page.evaluate("typeof window.axe").equals("undefined")) {
            page.evaluate(LOAD);
        }
        List<?> violations = (List<?>) page.evaluate(RUN, rules);
        return violations.stream().map(String.class::cast).toList();
    }
}
