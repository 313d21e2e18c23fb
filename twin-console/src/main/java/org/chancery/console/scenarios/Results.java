package org.chancery.console.scenarios;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Scenarios.Coverage;
import org.chancery.engine.Scenarios.Report;
import org.chancery.engine.Scenarios.Result;

/** Caches one window's scenario results while the files they depend on are unchanged. Confined to its UI thread. */
final class Results {

    private final SortedMap<String, Result> known = new TreeMap<>();
    private ModelFiles files = ModelFiles.of(Map.of());
    private Set<String> shared = Set.of();
    private Coverage whole = Coverage.NONE;

    /** @param nowShared the files that are not scenarios themselves, but on which any scenario may depend */
    void follow(ModelFiles now, Set<String> nowShared) {
        if (!now.hash().equals(files.hash())
                || !nowShared.equals(shared)
                || !shared.stream().allMatch(file -> isSame(now, file))) {
            known.clear();
        }
        known.keySet().removeIf(file -> !isSame(now, file));
        files = now;
        shared = nowShared;
    }

    private boolean isSame(ModelFiles other, String file) {
        return Objects.equals(other.texts().get(file), files.texts().get(file));
    }

    /** @param played the files that produced the result; they may have changed since */
    void add(ModelFiles played, Result result) {
        if (played.hash().equals(files.hash())
                && isSame(played, result.file())
                && shared.stream().allMatch(file -> isSame(played, file))) {
            known.put(result.file(), result);
        }
    }

    void add(ModelFiles played, Report report) {
        report.results().forEach(result -> add(played, result));
        whole = report.whole();
    }

    void forget(Set<String> scenarios) {
        known.keySet().removeAll(scenarios);
    }

    Optional<Result> of(String file) {
        return Optional.ofNullable(known.get(file));
    }

    boolean isShared(String file) {
        return shared.contains(file);
    }

    Report report() {
        return new Report(List.copyOf(known.values()), whole);
    }
}
