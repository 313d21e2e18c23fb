package org.chancery.console.cases;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;

/**
 * Formats a case step as text.
 *
 * @param definitionId the case's process definition
 * @param translation translates a key with parameters, or returns the key if it is unknown
 */
record CaseStepFormatter(
        String definitionId,
        ModelTextCache texts,
        DateTimeFormats time,
        Locale locale,
        BiFunction<String, Object[], String> translation) {

    /** Transitions that are shown by default. */
    private static final Set<String> BUSINESS_TRANSITIONS = Set.of(
            "claimed",
            "released",
            "attached",
            "attachment-withdrawn",
            "assigned",
            "delegated",
            "stood-in",
            "filed-on-behalf",
            "reopened",
            "applied-again",
            "application-withdrawn",
            "party-joined",
            "invitation-replaced",
            "defects-notice",
            "incident",
            "incident-resolved",
            "status",
            "decision",
            "deadlines",
            "clock-paused",
            "clock-resumed",
            "clock-lapsed",
            "clock-extended",
            "clock-stopped",
            "request-opened",
            "request-closed",
            "sent-back",
            "message-posted",
            "clock-escalated",
            "modified",
            "migrated",
            "message-sent",
            "message-received",
            "message-delivered",
            "message-returned",
            "deviation-proposed",
            "deviation-recorded",
            "erasure-requested",
            "erasure-declined",
            "erasure-confirmed",
            "erased");

    /** Returns whether the step is relevant to the business case rather than purely technical. */
    static boolean isBusinessStep(CaseService.Step step, BpmnElementClassifier elements) {
        return switch (step.transition()) {
            case "started" -> elements.isStartVisible(step.element());
            case "completed", "passed" -> elements.isEndVisible(step.element());
            case "cancelled" -> elements.isCancellationVisible(step.element());
            default ->
                InterventionFormatter.isIntervention(step)
                        || BUSINESS_TRANSITIONS.contains(step.transition())
                        || EngineModules.collect(EngineModule::caseEventTypes).contains(step.transition());
        };
    }

    /** Formats the step for any user, without variable names or codes. */
    String format(CaseService.Step step) {
        if (InterventionFormatter.isIntervention(step)) {
            return formatWith(step, new InterventionFormatter(this).formatDetails(step));
        }
        if (step.details().containsKey("opens")) {
            Object service =
                    step.details().getOrDefault("opener", step.details().get("name"));
            return translate("trail.opens." + step.transition(), service, fact(step, "other-case"))
                    .strip();
        }
        return formatWith(
                step,
                switch (step.transition()) {
                    case "status" -> formatStatus(step);
                    case "decision" -> formatRules(step);
                    case "party-joined", "invitation-replaced" ->
                        texts.partyName(
                                definitionId, String.valueOf(step.details().get("party")), locale);
                    case "twin-read" -> String.valueOf(step.details().get("purpose"));
                    case "deviation-proposed", "deviation-recorded" ->
                        InterventionFormatter.formatReason(
                                String.valueOf(step.details().getOrDefault("ground", "")), this::translate);
                    case "erasure-requested", "erasure-declined", "erasure-confirmed", "erased" ->
                        translate("erasure.ground." + step.details().get("ground"));
                    case "message-sent", "message-received", "message-delivered" -> messageName(step);
                    case "message-returned" ->
                        translate("trail.returned." + step.details().get("reason"), messageName(step));
                    case "clock-paused", "clock-resumed", "clock-lapsed" ->
                        translate("clock.ground." + step.details().get("ground"));
                    case "clock-escalated" ->
                        translate("clock.limit." + step.details().get("limit"));
                    case "deadlines" ->
                        Stream.of("promised", "statutory")
                                .map(name -> translate("case." + name) + " " + formatDay(fact(step, name)))
                                .collect(Collectors.joining(", "));
                    default -> "";
                });
    }

    /** Formats the step with all named details in its record. */
    String formatTechnical(CaseService.Step step) {
        String facts = formatDetails(step);
        String text = formatWith(step, facts);
        return text.contains(facts) ? text : text + " " + facts;
    }

    private String formatWith(CaseService.Step step, String details) {
        String element = texts.elementName(definitionId, step.element(), step.elementName(), locale);
        String key = "transition." + step.transition();
        String text = translate(key, element, details);
        return (text.equals(key) ? step.transition() + " " + element : text).strip();
    }

    /** Returns the model's text {@code message.NAME}, or otherwise the message's name. */
    private String messageName(CaseService.Step step) {
        String name = String.valueOf(step.details().get("name"));
        return texts.get(definitionId, locale).getOrDefault("message." + name, name);
    }

    private String formatStatus(CaseService.Step step) {
        String status = fact(step, "status");
        return texts.get(definitionId, locale).getOrDefault("outcome." + status, translate("status." + status));
    }

    private String formatRules(CaseService.Step step) {
        Map<?, ?> decision = asMap(step.details().get("decision"));
        String model = String.valueOf(decision.get("model"));
        if (!(decision.get("rules") instanceof Collection<?> rules)) {
            return translate("transition.decision.withheld");
        }
        return rules.isEmpty()
                ? translate("transition.decision.none")
                : rules.stream()
                        .map(rule -> texts.ruleDescription(definitionId, model, String.valueOf(rule), locale))
                        .collect(Collectors.joining("; "));
    }

    private static String fact(CaseService.Step step, String name) {
        return Optional.<Object>ofNullable(asMap(step.details().get("facts")).get(name))
                .map(Object::toString)
                .orElse("");
    }

    private String formatDay(String instant) {
        try {
            return time.longDate(Instant.parse(instant), locale);
        } catch (DateTimeParseException e) {
            return "–";
        }
    }

    /** Formats each detail as {@code name = value}, and nested ones as {@code outer.inner = value}. */
    static String formatDetails(CaseService.Step step) {
        return flatten("", step.details()).collect(Collectors.joining(", "));
    }

    private static Stream<String> flatten(String name, Object value) {
        if (value instanceof Map<?, ?> members) {
            Map<String, Object> sorted = new TreeMap<>();
            members.forEach((key, member) -> sorted.put(String.valueOf(key), member));
            String prefix = name.isEmpty() ? "" : name + ".";
            return sorted.entrySet().stream().flatMap(member -> flatten(prefix + member.getKey(), member.getValue()));
        }
        String text = value instanceof Collection<?> list
                ? list.stream().map(String::valueOf).collect(Collectors.joining("; "))
                : String.valueOf(value);
        return Stream.of(name + " = " + text);
    }

    private static Map<?, ?> asMap(Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    private String translate(String key, Object... parameters) {
        return translation.apply(key, parameters);
    }
}
