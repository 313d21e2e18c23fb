package org.chancery.engine.spi.cases;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * The scope of one user's work, which they or their deputy perform.
 *
 * @param personId the user
 * @param groups the candidate groups in scope
 * @param services keys of the services in scope; empty for all
 * @param jurisdictions the code prefixes in scope; empty for all. A case without a jurisdiction matches any prefix.
 */
public record WorkScope(String personId, Set<String> groups, Set<String> services, Set<String> jurisdictions) {

    /** @param jurisdiction supplies the case's stored jurisdiction */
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
     * Returns the scope as an SQL condition.
     *
     * @param alias the alias of {@code CH_CASE} in the statement
     * @param values receives the condition's parameters, in order
     */
    public String covers(String alias, List<Object> values) {
        String condition = "1 = 1";
        if (!services.isEmpty()) {
            condition = alias + ".SERVICE_ in (" + Jdbc.placeholders(services.size()) + ")";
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

    /**
     * Like {@link #covers(String, List)}, and one of the scope's groups must have or have had a task in the case. The
     * scope must have a group.
     */
    public String handles(String alias, List<Object> values) {
        String covered = covers(alias, values);
        values.addAll(groups);
        return covered + " and exists (select 1 from CH_CASE_GROUP g where g.ROOT_ID_ = " + alias + ".ROOT_ID_"
                + " and g.GROUP_ in (" + Jdbc.placeholders(groups.size()) + "))";
    }
}
