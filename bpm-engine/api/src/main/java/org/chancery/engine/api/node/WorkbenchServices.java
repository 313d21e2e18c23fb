package org.chancery.engine.api.node;

import java.util.List;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.api.workbench.ModelDiffService;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ScenarioService;

/**
 * The services that analysts use to change a service's rules. All operate on {@link ModelFiles} from a draft or a
 * deployed version.
 */
public record WorkbenchServices(
        DraftService drafts,
        ModelCheckService checks,
        ModelDiffService diffs,
        ScenarioService scenarios,
        BacktestService backtests,
        ReleaseService releases) {

    public static WorkbenchServices of(EngineServices engine) {
        return new WorkbenchServices(
                engine.service(DraftService.class),
                engine.service(ModelCheckService.class),
                engine.service(ModelDiffService.class),
                engine.service(ScenarioService.class),
                engine.service(BacktestService.class),
                engine.service(ReleaseService.class));
    }

    /**
     * Collects the evidence for a {@linkplain ReleaseService#propose proposal}. Validates the revision, compares it
     * with its base, runs its scenarios unless it has errors, and includes any backtest finished on this node. Takes
     * seconds.
     */
    public ReleaseService.Evidence collectEvidence(Actor actor, ModelRevisionRef.DraftRevision revision) {
        ModelFiles files = drafts.files(actor, revision);
        ModelFiles base = drafts.baseFiles(actor, revision.draft());
        ModelCheckService.Result checkResult = checks.check(actor, files);
        boolean runnable = checkResult.errors().isEmpty()
                && !files.filterBySuffix(ModelFiles.SCENARIO).isEmpty();
        List<ScenarioService.Result> results =
                runnable ? scenarios.run(actor, files).results() : List.of();
        return new ReleaseService.Evidence(
                revision,
                files.hash(),
                checkResult.errors().size(),
                checkResult.warnings().size(),
                diffs.compare(actor, base, files).stream()
                        .collect(Collectors.groupingBy(
                                ModelDiffService.Change::severity,
                                Collectors.summingLong(ModelDiffService.Change::count))),
                results.stream()
                        .collect(Collectors.toMap(
                                ScenarioService.Result::file, ScenarioService.Result::passed, Boolean::logicalAnd)),
                backtests.findLatestSummary(actor, files));
    }
}
