package org.chancery.engine.workbench;

import org.chancery.engine.BacktestService;
import org.chancery.engine.DraftService;
import org.chancery.engine.ModelCheckService;
import org.chancery.engine.ModelDiffService;
import org.chancery.engine.ReleaseService;
import org.chancery.engine.ScenarioService;
import org.chancery.engine.backtest.DefaultBacktestService;
import org.chancery.engine.cases.PublicReasonValidator;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.engine.draft.DefaultDraftService;
import org.chancery.engine.lab.LabGrader;
import org.chancery.engine.model.DefaultModelCheckService;
import org.chancery.engine.modeldiff.ModelFilesDiff;
import org.chancery.engine.module.ModuleContext;
import org.chancery.engine.module.ServiceExtension;
import org.chancery.engine.release.DefaultReleaseService;
import org.chancery.engine.scenario.DefaultScenarioService;

/** Provides drafts, checks, comparisons, scenarios, backtests and releases, and grades labs. */
public final class WorkbenchModule implements ServiceExtension {

    @Override
    public String id() {
        return "workbench";
    }

    @Override
    public void register(ModuleContext c) {
        ModelCheckService checks = new DefaultModelCheckService(c.transactions(), c.modelChecker(), c.config());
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
                        c.deployer(), checks, scenarios, PublicReasonValidator::validateReleaseReason));
        if (!c.isSandbox()) {
            LabGrader grader = new LabGrader(c, scenarios);
            c.leaderTasks().add(grader);
            c.stopActions().add(grader::close);
        }
    }
}
