package org.chancery.console.cases;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.cases.CaseService;

/** Describes an operator's intervention in a case: the state before and after, and the reason. */
record InterventionFormatter(CaseStepFormatter formatter) {

    private static final Set<String> TYPES = Set.of(
            "retried", "edited", "course-changed", "restarted", "version-changed", "case-suspended", "case-resumed");

    static boolean isIntervention(CaseService.Step step) {
        return TYPES.contains(step.transition());
    }

    /** Formats the reason for a deviation, which is a code if it came from a batch, or otherwise free text. */
    static String formatReason(String reason, UnaryOperator<String> translation) {
        boolean coded = Stream.of(Reason.values()).map(Reason::name).anyMatch(reason::equals);
        return coded ? translation.apply("act.ground." + reason) : reason;
    }

    /** Returns the text that follows the action's name. */
    String formatDetails(CaseService.Step step) {
        Map<String, Object> details = step.details();
        String change = switch (step.transition()) {
            case "retried" -> translate("trail.retried");
            case "edited" -> formatEdit(details);
            case "course-changed", "restarted" ->
                translate(
                        "trail.course",
                        elementNames(details.get("stood")),
                        elementNames(details.get("cancelled")),
                        elementNames(details.get("begun")));
            case "version-changed" ->
                details.get("called") instanceof String called
                        ? translate("trail.version.called", details.get("from"), details.get("to"), called)
                        : translate("trail.version", details.get("from"), details.get("to"));
            default -> "";
        };
        return (change + " " + translate("trail.ground", translate("act.ground." + details.get("ground")))).strip();
    }

    /** Includes the values only if the user may see the field. */
    private String formatEdit(Map<String, Object> details) {
        String name = String.valueOf(details.get("name"));
        String label = formatter
                .texts()
                .get(formatter.definitionId(), formatter.locale())
                .getOrDefault("field." + name, name);
        return details.get("was") instanceof Map<?, ?> before && details.get("now") instanceof Map<?, ?> after
                ? translate("trail.edited", label, before.get(name), after.get(name))
                : translate("trail.edited.withheld", label);
    }

    private String elementNames(Object ids) {
        return ids instanceof Collection<?> list && !list.isEmpty()
                ? list.stream()
                        .map(id -> formatter
                                .texts()
                                .elementName(formatter.definitionId(), id.toString(), "", formatter.locale()))
                        .collect(Collectors.joining(translate("list.and")))
                : "–";
    }

    private String translate(String key, Object... parameters) {
        return formatter.translation().apply(key, parameters);
    }
}
