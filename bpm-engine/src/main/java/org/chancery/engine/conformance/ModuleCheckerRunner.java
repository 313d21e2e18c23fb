package org.chancery.engine.conformance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.ledger.LedgerException;

/**
 * Runs the checkers of this witness's modules. Their findings depend on other cases, so it keeps them for when a single
 * case is replayed.
 */
final class ModuleCheckerRunner {

    static final List<ConformanceExtension> EXTENSIONS =
            ServiceLoader.load(ConformanceExtension.class, ModuleCheckerRunner.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    private final List<ModuleChecker> checkers = new ArrayList<>();
    private final Map<String, List<CheckerFinding>> byCase = new TreeMap<>();
    private final List<ModuleChecker.Event> events = new ArrayList<>();

    ModuleCheckerRunner(Optional<CheckerStateStore> store) {
        for (ConformanceExtension extension : EXTENSIONS) {
            extension
                    .newChecker(new PrefixedStore(extension.getClass().getName() + " ", store, new HashMap<>()))
                    .ifPresent(checkers::add);
        }
    }

    /** @param inMemory used if there is no state store */
    private record PrefixedStore(String prefix, Optional<CheckerStateStore> store, Map<String, byte[]> inMemory)
            implements ModuleChecker.Store {

        @Override
        public Optional<byte[]> get(String name) {
            return store.isPresent() ? store.get().get(prefix + name) : Optional.ofNullable(inMemory.get(name));
        }

        @Override
        public void put(String name, byte[] value) {
            store.ifPresentOrElse(known -> known.put(prefix + name, value), () -> inMemory.put(name, value));
        }
    }

    void add(RecordStep step, String type, Optional<ModuleChecker.Task> task, boolean uncheckable) {
        events.add(new ModuleChecker.Event(
                step.leaf(), step.number(), step.recorded(), type, step.caseName(), step.members(), task, uncheckable));
    }

    /** Checks the events that were added, and returns the findings that belong to no case. */
    List<CheckerFinding> endRecord() {
        List<ModuleChecker.Event> record = List.copyOf(events);
        events.clear();
        List<CheckerFinding> withoutCase = new ArrayList<>();
        for (ModuleChecker checker : checkers) {
            for (CheckerFinding finding : check(checker, record)) {
                (finding.caseName().isEmpty()
                                ? withoutCase
                                : byCase.computeIfAbsent(finding.caseName(), first -> new ArrayList<>()))
                        .add(finding);
            }
        }
        return withoutCase;
    }

    private static List<CheckerFinding> check(ModuleChecker checker, List<ModuleChecker.Event> record) {
        try {
            return record.isEmpty() ? List.of() : checker.check(record);
        } catch (LedgerException unavailable) { // the record is half applied, so it cannot be retried
            throw new CheckerStateStore.StateMismatchException(unavailable.getMessage());
        }
    }

    List<CheckerFinding> findings(String caseName, long leaf) {
        return byCase.getOrDefault(caseName, List.of()).stream()
                .filter(finding -> finding.leaf() == leaf)
                .toList();
    }

    void write(CheckerStateWriter out) {
        checkers.forEach(ModuleChecker::save);
        out.writeStrings(byCase.keySet());
        byCase.values().forEach(out::writeFindings);
    }

    void read(CheckerStateReader in) {
        in.readStrings().forEach(name -> byCase.put(name, new ArrayList<>(in.readFindings(name))));
    }
}
