package org.chancery.audit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.StrictJson;

/**
 * Reports a completed erasure from a proven record, whose receipt serves as the erasure certificate. The transition has
 * type {@code erased} and the fields {@code erasure}, {@code ground}, {@code keys} (per-case names of the erased keys),
 * {@code requestedBy}, {@code confirmedBy} (per-case names of people), {@code purged} and {@code pending} (voters).
 * Type {@code subject-erased} has the same fields but no case. It names a {@code register}, or commits to a {@code device} and its household, the {@code tenancy}.
 *
 * @param disclosed the transition's committed values that the receipt discloses, by name
 */
record ErasureReport(Map<?, ?> transition, String subject, String time, Map<String, String> disclosed) {

    private static final String WITHOUT_CASE = "subject-erased";

    /** Returns all completed erasures in the record. */
    static List<ErasureReport> findAll(ReceiptVerdict.Valid receipt) {
        Map<String, Object> record = StrictJson.parseObject(receipt.record()).orElse(Map.of());
        List<?> transitions = record.get("transitions") instanceof List<?> all ? all : List.of();
        List<ErasureReport> erased = new ArrayList<>();
        for (int number = 0; number < transitions.size(); number++) {
            if (transitions.get(number) instanceof Map<?, ?> transition
                    && List.of("erased", WITHOUT_CASE).contains(text(transition, "type"))) {
                String subject = text(transition, "case").isEmpty() ? text(record, "case") : text(transition, "case");
                String at = text(transition, "at").isEmpty() ? text(record, "time") : text(transition, "at");
                erased.add(new ErasureReport(transition, subject, at, disclosed(receipt, number)));
            }
        }
        return erased;
    }

    /** Strips the JSON quotes from committed strings; device ids contain no escaped characters. */
    private static Map<String, String> disclosed(ReceiptVerdict.Valid receipt, int transition) {
        Map<String, String> disclosed = new HashMap<>();
        receipt.values().stream()
                .filter(value -> value.transition() == transition)
                .forEach(value -> value.opened()
                        .ifPresent(disclosure ->
                                disclosed.put(value.name(), disclosure.value().replace("\"", ""))));
        return disclosed;
    }

    /** Returns the report as sentences. */
    List<String> lines(VerifierMessages messages) {
        List<String> lines = new ArrayList<>();
        boolean withoutCase = text(transition, "type").equals(WITHOUT_CASE);
        lines.add(withoutCase ? subjectLine(messages) : messages.format("erased", subject, time));
        lines.add(messages.format("erased.keys", joinList("keys").orElse("–")));
        lines.add(messages.format("erased.ground", messages.reason(text(transition, "ground"))));
        String by = withoutCase ? "erased.household.by" : "erased.by";
        lines.add(
                text(transition, "confirmedBy").equals("owner")
                        ? messages.format("erased.by-owner")
                        : messages.format(by, text(transition, "requestedBy"), text(transition, "confirmedBy")));
        lines.add(messages.format("erased.purged", joinList("purged").orElse("–")));
        joinList("pending").ifPresent(voters -> lines.add(messages.format("erased.pending", voters)));
        return lines;
    }

    private String subjectLine(VerifierMessages messages) {
        if (text(transition, "kind").equals("access-log")) {
            return messages.format("erased.access-log", time);
        }
        if (text(transition, "kind").equals("vault")) {
            return messages.format("erased.vault", time);
        }
        if (transition.containsKey("register")) {
            return messages.format("erased.entry", text(transition, "register"), time);
        }
        return disclosed.containsKey("device") && disclosed.containsKey("tenancy")
                ? messages.format("erased.household", disclosed.get("device"), disclosed.get("tenancy"), time)
                : messages.format("erased.household.withheld", time);
    }

    private Optional<String> joinList(String field) {
        return transition.get(field) instanceof List<?> all && !all.isEmpty()
                ? Optional.of(all.stream().map(String::valueOf).collect(Collectors.joining(", ")))
                : Optional.empty();
    }

    private static String text(Map<?, ?> fields, String name) {
        return fields.get(name) instanceof String text ? text : "";
    }
}
