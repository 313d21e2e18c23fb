package org.chancery.ledger.verify;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reports a completed erasure from a proven record, whose receipt serves as the erasure certificate. The transition has
 * type {@code erased} and the fields {@code erasure}, {@code ground}, {@code keys} (per-case names of the erased keys),
 * {@code requestedBy}, {@code confirmedBy} (per-case names of people), {@code purged} and {@code pending} (voters).
 * Type {@code tenancy-erased} has the same fields but no case, and commits to a {@code device} and its household, the
 * {@code tenancy}.
 *
 * @param shown the transition's committed values that the receipt discloses, by name
 */
record ErasureStatement(Map<?, ?> transition, String subject, String time, Map<String, String> shown) {

    private static final String OF_HOUSEHOLD = "tenancy-erased";

    /** Returns all completed erasures in the record. */
    static List<ErasureStatement> in(Verdict.Valid receipt) {
        Map<String, Object> record = JsonText.object(receipt.record()).orElse(Map.of());
        List<?> transitions = record.get("transitions") instanceof List<?> all ? all : List.of();
        List<ErasureStatement> erased = new ArrayList<>();
        for (int number = 0; number < transitions.size(); number++) {
            if (transitions.get(number) instanceof Map<?, ?> transition
                    && List.of("erased", OF_HOUSEHOLD).contains(text(transition, "type"))) {
                String subject = text(transition, "case").isEmpty() ? text(record, "case") : text(transition, "case");
                String at = text(transition, "at").isEmpty() ? text(record, "time") : text(transition, "at");
                erased.add(new ErasureStatement(transition, subject, at, shown(receipt, number)));
            }
        }
        return erased;
    }

    /** Strips the JSON quotes from committed strings; device ids contain no escaped characters. */
    private static Map<String, String> shown(Verdict.Valid receipt, int transition) {
        Map<String, String> shown = new HashMap<>();
        receipt.values().stream()
                .filter(value -> value.transition() == transition)
                .forEach(value -> value.opened()
                        .ifPresent(
                                opened -> shown.put(value.name(), opened.value().replace("\"", ""))));
        return shown;
    }

    /** Returns the report as sentences. */
    List<String> lines(Words words) {
        List<String> lines = new ArrayList<>();
        boolean household = text(transition, "type").equals(OF_HOUSEHOLD);
        lines.add(household ? ofHousehold(words) : words.say("erased", subject, time));
        lines.add(words.say("erased.keys", listed("keys").orElse("–")));
        lines.add(words.say("erased.ground", words.ground(text(transition, "ground"))));
        String by = household ? "erased.household.by" : "erased.by";
        lines.add(words.say(by, text(transition, "requestedBy"), text(transition, "confirmedBy")));
        lines.add(words.say("erased.purged", listed("purged").orElse("–")));
        listed("pending").ifPresent(voters -> lines.add(words.say("erased.pending", voters)));
        return lines;
    }

    private String ofHousehold(Words words) {
        return shown.containsKey("device") && shown.containsKey("tenancy")
                ? words.say("erased.household", shown.get("device"), shown.get("tenancy"), time)
                : words.say("erased.household.withheld", time);
    }

    private Optional<String> listed(String member) {
        return transition.get(member) instanceof List<?> all && !all.isEmpty()
                ? Optional.of(all.stream().map(String::valueOf).collect(Collectors.joining(", ")))
                : Optional.empty();
    }

    private static String text(Map<?, ?> members, String name) {
        return members.get(name) instanceof String text ? text : "";
    }
}
