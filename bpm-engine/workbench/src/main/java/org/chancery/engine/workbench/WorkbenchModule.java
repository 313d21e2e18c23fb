package org.chancery.engine.workbench;

import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.BacktestService;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.api.workbench.ModelDiffService;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.backtest.DefaultBacktestService;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.deployment.OperatonDeploymentTarget;
import org.chancery.engine.deployment.ReleaseScheduler;
import org.chancery.engine.draft.DefaultDraftService;
import org.chancery.engine.draft.ModelTextRepository;
import org.chancery.engine.lab.LabGrader;
import org.chancery.engine.model.DefaultModelCheckService;
import org.chancery.engine.modeldiff.ModelFilesDiff;
import org.chancery.engine.module.EngineComponents;
import org.chancery.engine.module.ReleaseExtension;
import org.chancery.engine.release.DefaultReleaseService;
import org.chancery.engine.release.ScheduledDeployer;
import org.chancery.engine.scenario.DefaultScenarioService;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.privacy.PublicReasonFormat;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Violation;
import org.operaton.bpm.engine.ProcessEngine;

/** Provides drafts, checks, comparisons, scenarios, backtests and releases, and grades labs. */
public final class WorkbenchModule implements ServiceExtension, ReleaseExtension, RowRuleExtension {

    @Override
    public String id() {
        return "workbench";
    }

    @Override
    public void register(ModuleContext context) {
        EngineComponents c = EngineComponents.of(context);
        ModelCheckService checks = new DefaultModelCheckService(
                c.transactions(), new OperatonDeploymentTarget(), c.modelChecker(), c.config());
        DefaultScenarioService scenarios = new DefaultScenarioService(
                c.config(), c.engine().getRepositoryService(), c.models(), SandboxEngineBootstrap::new);
        ServiceRegistry services = c.services();
        services.register(
                DraftService.class,
                new DefaultDraftService(c.transactions(), c.models(), c.config().services(), c.clock()));
        services.register(ModelCheckService.class, checks);
        services.register(ModelDiffService.class, (actor, before, after) -> ModelFilesDiff.between(before, after));
        services.register(ScenarioService.class, scenarios);
        services.register(
                BacktestService.class,
                new DefaultBacktestService(
                        c.models(),
                        c.shard().replicas(),
                        c.config().businessCalendar(),
                        c.clock(),
                        c.config().zone()));
        services.register(
                ReleaseService.class,
                new DefaultReleaseService(
                        (ScheduledDeployer) c.releases(),
                        checks,
                        scenarios,
                        PublicReasonFormat::validateReleaseReason));
        if (!c.isSandbox()) {
            LabGrader grader = new LabGrader(c, scenarios);
            c.leaderTasks().add(grader);
            c.stopActions().add(grader::close);
        }
    }

    @Override
    public ReleaseScheduler newScheduler(
            EngineConfig config,
            ShardContext shard,
            Ledger ledger,
            ProcessEngine engine,
            TransactionRunner transactions,
            DefaultModelService models) {
        return new ScheduledDeployer(config, shard, ledger, engine, transactions, models);
    }

    /** All organisations share the texts, and an heir of a service must be able to load its releases. */
    @Override
    public void checkRows(RecordedRows record) throws InvalidRecordException {
        for (RowChange text : record.changes("CH_MODEL_TEXT")) {
            InvalidRecordException.require(
                    text.isInsert()
                            && ModelFiles.hash(ModelTextRepository.inflate(
                                            (byte[]) text.row().get("DEFLATED_")))
                                    .equals(text.row().text("HASH_")),
                    Violation.Rule.ROWS,
                    "its text of a model has another hash");
        }
        for (RowChange draft : record.changes("CH_MODEL_DRAFT")) {
            InvalidRecordException.require(
                    !draft.isDelete() && !draft.updates("SERVICE_"),
                    Violation.Rule.ROWS,
                    "it takes a draft from its releases");
        }
    }
}
