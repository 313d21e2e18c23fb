package org.chancery.engine.cases;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.BackOfficeServices;
import org.chancery.engine.BacktestService;
import org.chancery.engine.DraftService;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.ModelCheckService;
import org.chancery.engine.ModelDiffService;
import org.chancery.engine.ProcessMiningService;
import org.chancery.engine.ReleaseService;
import org.chancery.engine.ScenarioService;
import org.chancery.engine.WorkbenchServices;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.backtest.DefaultBacktestService;
import org.chancery.engine.draft.DefaultDraftService;
import org.chancery.engine.draft.WorkbenchPermissions;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.model.DefaultModelCheckService;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.model.ModelRuleChecker;
import org.chancery.engine.modeldiff.ModelFilesDiff;
import org.chancery.engine.persistence.ExceptionTranslator;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.processmining.DefaultProcessMiningService;
import org.chancery.engine.release.DefaultReleaseService;
import org.chancery.engine.release.ScheduledDeployer;
import org.chancery.engine.scenario.DefaultScenarioService;
import org.chancery.engine.shard.ShardContext;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;

/**
 * Creates the {@link WorkbenchServices} for one engine.
 *
 * @param leaderTasks collects the services' background tasks, which run on the leader
 */
record WorkbenchServicesFactory(
        EngineConfig config,
        ShardContext shard,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> decryptor,
        SubjectKeyStore keys,
        ProcessEngine engine,
        TransactionRunner transactions,
        DefaultModelService models,
        ModelRuleChecker modelCheck,
        CaseAccessPolicy rights,
        DefaultCaseService cases,
        BackOfficeServices backOffice,
        ScheduledDeployer deployer,
        List<Runnable> leaderTasks) {

    WorkbenchServices create() {
        ScenarioService scenarios = scenarios();
        return new WorkbenchServices(
                        drafts(), checks(), diffs(), scenarios, backtests(), releases(scenarios), processMining())
                .decorate(ExceptionTranslator::wrap);
    }

    private DraftService drafts() {
        DraftService service = new DefaultDraftService(transactions, models, config.services(), config.clock());
        return deployer.deniedAttempts()
                .recordingDenials(DraftService.class, service, Map.of("create", ReleaseService.EntryPoint.IMPORT));
    }

    private ModelCheckService checks() {
        return new DefaultModelCheckService(transactions, modelCheck, config, WorkbenchPermissions::requireReadAccess);
    }

    private ModelDiffService diffs() {
        return (actor, before, after) -> {
            WorkbenchPermissions.requireReadAccess(actor);
            return ModelFilesDiff.between(before, after);
        };
    }

    private ScenarioService scenarios() {
        return new DefaultScenarioService(config, engine.getRepositoryService(), models, SandboxEngineBootstrap::new);
    }

    private BacktestService backtests() {
        return new DefaultBacktestService(models, shard.replicas(), config.businessCalendar(), config.clock());
    }

    private ReleaseService releases(ScenarioService scenarios) {
        return deployer.deniedAttempts()
                .recordingDenials(
                        ReleaseService.class,
                        new DefaultReleaseService(
                                deployer, checks(), scenarios, PublicReasonValidator::validateReleaseReason),
                        Map.of(
                                "propose",
                                ReleaseService.EntryPoint.PROPOSAL,
                                "approve",
                                ReleaseService.EntryPoint.APPROVAL));
    }

    private ProcessMiningService processMining() {
        return new DefaultProcessMiningService(shard.name(), ledger, decryptor, transactions, models);
    }
}
