package org.chancery.engine.casefile;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One person's share of the office's work, which they do themselves or a deputy does for them.
 *
 * @param personId whose it is
 * @param groups whose tasks belong to it
 * @param services keys of those it is confined to; empty for all
 * @param jurisdictions beginnings of the codes it is confined to; empty for all. A case that has none is everybody's.
 */
public record Seat(String personId, Set<String> groups, Set<String> services, Set<String> jurisdictions) {

    /** Whether a case is among its services and jurisdictions. */
    public boolean covers(CaseFile file, CaseTable cases) {
        return covers(file.service(), () -> cases.jurisdiction(file.number()));
    }

    /** @param jurisdiction as {@link CaseTable#jurisdiction} tells it */
    public boolean covers(String service, Supplier<Optional<String>> jurisdiction) {
        if (!services.isEmpty() && !services.contains(service)) {
            return false;
        }
        return jurisdictions.isEmpty()
                || jurisdiction
                        .get()
                        .map(code -> jurisdictions.stream().anyMatch(code::startsWith))
                        .orElse(true);
    }

    /**
     * The same as a condition of a statement.
     *
     * @param alias what {@code CH_CASE} is called there
     * @param values gets the condition's parameters, in their order
     */
    public String covers(String alias, List<Object> values) {
        String condition = "1 = 1";
        if (!services.isEmpty()) {
            condition = alias + ".SERVICE_ in (" + String.join(", ", Collections.nCopies(services.size(), "?")) + ")";
            values.addAll(services);
        }
        if (!jurisdictions.isEmpty()) {
            condition += jurisdictions.stream()
                    .map(code -> " or " + alias + ".JURISDICTION_ like ?")
                    .collect(Collectors.joining("", " and (" + alias + ".JURISDICTION_ is null", ")"));
            jurisdictions.forEach(code -> values.add(code + "%"));
        }
        return "(" + condition + ")";
    }
}
