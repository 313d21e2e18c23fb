package org.chancery.twin.rules;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.chancery.engine.Dispatch.Answer;
import org.chancery.engine.EngineException;
import org.chancery.twin.Evidence;

/**
 * The last valid version of each service's rule table, and the errors in the active versions. Immutable.
 *
 * @param troubles by decision, in English
 */
record Tables(Map<Service, Table> good, Map<String, String> troubles) {

    static final Tables NONE = new Tables(Map.of(), Map.of());

    /** @param rows by device type */
    record Table(int version, Map<String, List<Row>> rows) {}

    /**
     * Checks each table's version and loads the new ones. If the engine is unavailable, a table's state stays
     * unchanged.
     *
     * @param deployed whether all tables should be deployed by now
     */
    Tables again(BiFunction<String, Map<String, Object>, Answer> decide, boolean deployed) {
        Map<Service, Table> read = new EnumMap<>(Service.class);
        read.putAll(good);
        Map<String, String> wrong = new TreeMap<>();
        for (Service service : Service.values()) {
            try {
                int version = ask(decide, service, service.types().getFirst()).version();
                if (!good.containsKey(service) || good.get(service).version() != version) {
                    read(decide, service, version).ifPresent(table -> read.put(service, table));
                }
            } catch (EngineException.NotCurrent | EngineException.NoQuorum notNow) {
                wrong.compute(service.decision(), (decision, none) -> troubles.get(decision));
            } catch (RuntimeException e) {
                if (deployed || !(e instanceof EngineException.NotFound)) {
                    wrong.put(service.decision(), String.valueOf(e.getMessage()));
                }
            }
        }
        return new Tables(read, wrong);
    }

    /** Returns the rule settings for a device type. If a rule has several rows, the first wins. */
    List<Row> rows(String type) {
        Map<Rule, Row> first = new EnumMap<>(Rule.class);
        good.values()
                .forEach(table ->
                        table.rows().getOrDefault(type, List.of()).forEach(row -> first.putIfAbsent(row.rule(), row)));
        return List.copyOf(first.values());
    }

    /** Loads a table; empty if another version became active in the meantime. */
    private static Optional<Table> read(
            BiFunction<String, Map<String, Object>, Answer> decide, Service service, int version) {
        Map<String, List<Row>> rows = new HashMap<>();
        for (String type : service.types()) {
            Answer answer = ask(decide, service, type);
            if (answer.version() != version) {
                return Optional.empty();
            }
            Row[] hit = new Row[answer.rows().size()];
            Arrays.setAll(hit, place -> row(service, answer, place));
            rows.put(type, List.of(hit));
        }
        return Optional.of(new Table(version, rows));
    }

    private static Row row(Service service, Answer answer, int place) {
        String id = answer.rules().get(place);
        try {
            return Row.of(
                    service,
                    new Evidence.Table(
                            service.decision(),
                            answer.version(),
                            answer.sha256(),
                            id,
                            answer.rows().get(place)));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "version " + answer.version() + ", row " + id + ": " + e.getMessage(), e);
        }
    }

    private static Answer ask(BiFunction<String, Map<String, Object>, Answer> decide, Service service, String type) {
        return decide.apply(service.decision(), Map.of("deviceType", type));
    }
}
