package org.chancery.demo.office;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.chancery.processes.ShippedPacks;
import tools.jackson.databind.json.JsonMapper;

/**
 * A pack's file {@code demo/cases.json}.
 *
 * @param scenarios how often to play each scenario, by its name without the extension
 * @param variants replacements for texts in the scenarios. Each run takes the next of each list, with its own
 *     number in place of a sequence of {@code #}.
 */
@JsonIgnoreProperties("$schema")
record DemoPlan(
        LinkedHashMap<String, Integer> scenarios,
        LinkedHashMap<String, List<String>> variants,
        History history,
        List<TryItStep> tryIt) {

    /**
     * @param scenarios replaces the plan's own counts, unless it is empty
     * @param waitingHours the median of the working hours that a task waits, by its id
     * @param ongoing how many days ago one run of a scenario began. It goes on when the user moves the clock.
     */
    record History(Map<String, Integer> scenarios, Map<String, Double> waitingHours, Map<String, Integer> ongoing) {

        History {
            scenarios = Objects.requireNonNullElse(scenarios, Map.of());
            waitingHours = Objects.requireNonNullElse(waitingHours, Map.of());
            ongoing = Objects.requireNonNullElse(ongoing, Map.of());
        }
    }

    /** @param as the username of the demo user who does it */
    record TryItStep(String as, String en, String zh) {}

    DemoPlan {
        variants = variants == null ? new LinkedHashMap<>() : variants;
        history = Objects.requireNonNullElse(history, new History(Map.of(), Map.of(), Map.of()));
        tryIt = Objects.requireNonNullElse(tryIt, List.of());
    }

    static Map<String, DemoPlan> byPack() {
        Map<String, DemoPlan> plans = new LinkedHashMap<>();
        ShippedPacks.demoPlans()
                .forEach((pack, json) -> plans.put(pack, JsonMapper.shared().readValue(json, DemoPlan.class)));
        return plans;
    }

    /** Returns the most runs that any demo plays. */
    int runs() {
        return Math.max(sum(counts(false)), sum(counts(true)));
    }

    /** Returns how often to play each scenario. */
    Map<String, Integer> counts(boolean withPast) {
        return withPast && !history.scenarios().isEmpty() ? history.scenarios() : scenarios;
    }

    private static int sum(Map<String, Integer> counts) {
        return counts.values().stream().mapToInt(Integer::intValue).sum();
    }

    String vary(String text, int run) {
        String varied = text;
        for (Map.Entry<String, List<String>> variant : variants.entrySet()) {
            String next = variant.getValue().get(run % variant.getValue().size());
            varied = varied.replace(
                    variant.getKey(),
                    Pattern.compile("#+")
                            .matcher(next)
                            .replaceAll(digits -> String.format(
                                    Locale.ROOT, "%0" + digits.group().length() + "d", run)));
        }
        return varied;
    }
}
