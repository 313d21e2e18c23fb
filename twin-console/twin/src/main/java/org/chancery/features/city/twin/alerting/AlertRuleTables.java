package org.chancery.features.city.twin.alerting;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.features.city.twin.CityDomains;

/**
 * The last valid version of each service's rule table, and the errors in the active versions. Immutable.
 *
 * @param valid by service
 * @param errors by decision, in English
 */
record AlertRuleTables(Map<String, Table> valid, Map<String, String> errors) {

    static final AlertRuleTables EMPTY = new AlertRuleTables(Map.of(), Map.of());

    /** @param rows by device type */
    record Table(AlertCaseType service, int version, Map<String, List<AlertRuleConfig>> rows) {}

    /**
     * Checks each table's version and loads the new ones. If the engine is unavailable, a table's state stays
     * unchanged.
     *
     * @param deployed whether all tables should be deployed by now
     */
    AlertRuleTables reload(
            CityDomains domains, BiFunction<String, Map<String, Object>, DecisionResult> decide, boolean deployed) {
        Map<String, Table> loaded = new TreeMap<>();
        Map<String, String> newErrors = new TreeMap<>();
        for (AlertCaseType service : AlertCaseType.of(domains)) {
            Table known = loaded.compute(service.key(), (key, none) -> valid.get(key));
            try {
                int version = evaluate(decide, service, service.deviceTypes().getFirst())
                        .version();
                if (known == null
                        || known.version() != version
                        || !known.service().equals(service)) {
                    load(decide, service, version).ifPresent(table -> loaded.put(service.key(), table));
                }
            } catch (EngineException.NotCurrent | EngineException.NoQuorum notNow) {
                newErrors.compute(service.decision(), (decision, none) -> errors.get(decision));
            } catch (RuntimeException e) {
                if (deployed || !(e instanceof EngineException.NotFound)) {
                    newErrors.put(service.decision(), String.valueOf(e.getMessage()));
                }
            }
        }
        return new AlertRuleTables(loaded, newErrors);
    }

    /** Returns the rules of the services that have a valid table, by code. */
    Map<String, AlertRule> rules() {
        return valid.values().stream()
                .flatMap(table -> table.service().rules().stream())
                .collect(Collectors.toMap(AlertRule::code, rule -> rule, (first, _) -> first));
    }

    /** Returns the rule settings for a device type. If a rule has several rows, the first wins. */
    List<AlertRuleConfig> configsFor(String type) {
        Map<AlertRule, AlertRuleConfig> first = new LinkedHashMap<>();
        valid.values()
                .forEach(table ->
                        table.rows().getOrDefault(type, List.of()).forEach(row -> first.putIfAbsent(row.rule(), row)));
        return List.copyOf(first.values());
    }

    /** Loads a table; empty if another version became active in the meantime. */
    static Optional<Table> load(
            BiFunction<String, Map<String, Object>, DecisionResult> decide, AlertCaseType service, int version) {
        Map<String, List<AlertRuleConfig>> rows = new HashMap<>();
        for (String type : service.deviceTypes()) {
            DecisionResult result = evaluate(decide, service, type);
            if (result.version() != version) {
                return Optional.empty();
            }
            AlertRuleConfig[] matched = new AlertRuleConfig[result.rows().size()];
            Arrays.setAll(matched, index -> parseRow(service, type, result, index));
            rows.put(type, List.of(matched));
        }
        return Optional.of(new Table(service, version, rows));
    }

    private static AlertRuleConfig parseRow(AlertCaseType service, String type, DecisionResult result, int index) {
        String id = result.rules().get(index);
        try {
            return AlertRuleConfig.of(
                    service,
                    type,
                    new AlertEvidence.DecisionRef(
                            service.decision(),
                            result.version(),
                            result.sha256(),
                            id,
                            result.rows().get(index)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "version " + result.version() + ", row " + id + ": " + e.getMessage(), e);
        }
    }

    private static DecisionResult evaluate(
            BiFunction<String, Map<String, Object>, DecisionResult> decide, AlertCaseType service, String type) {
        return decide.apply(service.decision(), Map.of("deviceType", type));
    }
}
