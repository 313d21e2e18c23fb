package org.chancery.console.cases;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Cases;
import org.chancery.engine.Operations.Ground;

/** Describes an operator's intervention in a case: the state before and after, and the reason. */
record OperatorSteps(StepWords words) {

    private static final Set<String> TYPES = Set.of(
            "retried", "edited", "course-changed", "restarted", "version-changed", "case-suspended", "case-resumed");

    static boolean tells(Cases.Step step) {
        return TYPES.contains(step.transition());
    }

    /** Formats the reason for a deviation, which is a code if it came from a batch, or otherwise free text. */
    static String ground(String given, UnaryOperator<String> translation) {
        boolean coded = Stream.of(Ground.values()).map(Ground::name).anyMatch(given::equals);
        return coded ? translation.apply("act.ground." + given) : given;
    }

    /** Returns the text that follows the action's name. */
    String more(Cases.Step step) {
        Map<String, Object> details = step.details();
        String what = switch (step.transition()) {
            case "retried" -> translate("trail.retried");
            case "edited" -> edited(details);
            case "course-changed", "restarted" ->
                translate(
                        "trail.course",
                        elements(details.get("stood")),
                        elements(details.get("cancelled")),
                        elements(details.get("begun")));
            case "version-changed" ->
                details.get("called") instanceof String called
                        ? translate("trail.version.called", details.get("from"), details.get("to"), called)
                        : translate("trail.version", details.get("from"), details.get("to"));
            default -> "";
        };
        return (what + " " + translate("trail.ground", translate("act.ground." + details.get("ground")))).strip();
    }

    /** Includes the values only if the user may see the field. */
    private String edited(Map<String, Object> details) {
        String name = String.valueOf(details.get("name"));
        String label = words.texts().of(words.definitionId(), words.locale()).getOrDefault("field." + name, name);
        return details.get("was") instanceof Map<?, ?> was && details.get("now") instanceof Map<?, ?> now
                ? translate("trail.edited", label, was.get(name), now.get(name))
                : translate("trail.edited.withheld", label);
    }

    private String elements(Object ids) {
        return ids instanceof Collection<?> several && !several.isEmpty()
                ? several.stream()
                        .map(id -> words.texts().element(words.definitionId(), id.toString(), "", words.locale()))
                        .collect(Collectors.joining(translate("list.and")))
                : "–";
    }

    private String translate(String key, Object... parameters) {
        return words.translation().apply(key, parameters);
    }
}
