package org.chancery.engine.casework;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.Backtests;
import org.chancery.engine.Checks;
import org.chancery.engine.Comparisons;
import org.chancery.engine.Drafts;
import org.chancery.engine.Enactments;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Insights;
import org.chancery.engine.Scenarios;
import org.chancery.engine.Workbench;
import org.chancery.engine.Workplace;
import org.chancery.engine.backtest.BacktestDesk;
import org.chancery.engine.casefile.PlainFailures;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.comparison.FileChanges;
import org.chancery.engine.draft.Analysts;
import org.chancery.engine.draft.DraftDesk;
import org.chancery.engine.enactment.Commencement;
import org.chancery.engine.enactment.EnactmentDesk;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.insight.InsightDesk;
import org.chancery.engine.model.CheckDesk;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.ModelCheck;
import org.chancery.engine.rights.CaseRights;
import org.chancery.engine.scenario.ScenarioDesk;
import org.chancery.engine.shard.OwnShard;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.ProcessEngine;

/**
 * Creates the {@link Workbench} for one engine.
 *
 * @param rounds collects the services' background tasks, which run on the leader
 */
record WorkbenchDesks(
        EngineConfig config,
        OwnShard shard,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> opening,
        PersonKeys keys,
        ProcessEngine engine,
        Transactions transactions,
        DeployedModels models,
        ModelCheck modelCheck,
        CaseRights rights,
        CaseDesk cases,
        Workplace workplace,
        Commencement commencement,
        List<Runnable> rounds) {

    Workbench open() {
        Scenarios scenarios = scenarios();
        return new Workbench(
                        drafts(), checks(), comparisons(), scenarios, backtests(), enactments(scenarios), insights())
                .behind(PlainFailures::of);
    }

    private Drafts drafts() {
        Drafts desk = new DraftDesk(transactions, models, config.services(), config.clock());
        return commencement.attempts().watching(Drafts.class, desk, Map.of("create", Enactments.Way.IMPORT));
    }

    private Checks checks() {
        return new CheckDesk(transactions, modelCheck, config, Analysts::mayRead);
    }

    private Comparisons comparisons() {
        return (actor, before, after) -> {
            Analysts.mayRead(actor);
            return FileChanges.between(before, after);
        };
    }

    private Scenarios scenarios() {
        return new ScenarioDesk(config, engine.getRepositoryService(), models, ThrowAwayCasework::new);
    }

    private Backtests backtests() {
        return new BacktestDesk(models, shard.copies(), config.counting(), config.clock());
    }

    private Enactments enactments(Scenarios scenarios) {
        return commencement
                .attempts()
                .watching(
                        Enactments.class,
                        new EnactmentDesk(commencement, checks(), scenarios, PublicGround::ofLaw),
                        Map.of("propose", Enactments.Way.PROPOSAL, "approve", Enactments.Way.APPROVAL));
    }

    private Insights insights() {
        return new InsightDesk(shard.name(), ledger, opening, transactions, models);
    }
}
