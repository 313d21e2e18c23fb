package org.chancery.console.scenarios;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ScenarioService.Coverage;
import org.chancery.engine.api.workbench.ScenarioService.Report;
import org.chancery.engine.api.workbench.ScenarioService.Result;

/** Caches one window's scenario results while the files they depend on are unchanged. Confined to its UI thread. */
final class ScenarioResultCache {

    private final SortedMap<String, Result> results = new TreeMap<>();
    private ModelFiles files = ModelFiles.of(Map.of());
    private Set<String> shared = Set.of();
    private Coverage total = Coverage.NONE;

    /** @param newShared the files that are not scenarios themselves, but on which any scenario may depend */
    void updateFiles(ModelFiles newFiles, Set<String> newShared) {
        if (!newFiles.hash().equals(files.hash())
                || !newShared.equals(shared)
                || !shared.stream().allMatch(file -> isUnchanged(newFiles, file))) {
            results.clear();
        }
        results.keySet().removeIf(file -> !isUnchanged(newFiles, file));
        files = newFiles;
        shared = newShared;
    }

    private boolean isUnchanged(ModelFiles other, String file) {
        return Objects.equals(other.texts().get(file), files.texts().get(file));
    }

    /** @param testedFiles the files that produced the result; they may have changed since */
    void add(ModelFiles testedFiles, Result result) {
        if (testedFiles.hash().equals(files.hash())
                && isUnchanged(testedFiles, result.file())
                && shared.stream().allMatch(file -> isUnchanged(testedFiles, file))) {
            results.put(result.file(), result);
        }
    }

    void add(ModelFiles testedFiles, Report report) {
        report.results().forEach(result -> add(testedFiles, result));
        total = report.reachable();
    }

    void remove(Set<String> scenarios) {
        results.keySet().removeAll(scenarios);
    }

    Optional<Result> find(String file) {
        return Optional.ofNullable(results.get(file));
    }

    boolean isShared(String file) {
        return shared.contains(file);
    }

    Report report() {
        return new Report(List.copyOf(results.values()), total);
    }
}
