package org.chancery.engine.scenario;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.engine.Cases;
import org.chancery.engine.Counting;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Models;
import org.chancery.engine.Tasks;
import org.chancery.engine.Workplace;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.cluster.Desks;
import org.chancery.engine.throwaway.ThrowAwayEngine;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * The engine in which a scenario runs. Its job executor is disabled.
 *
 * @param move sets the engine's clock
 * @param round runs the leader's background tasks, unless they run automatically
 * @param insisting runs an action, retrying if a real quorum is unavailable
 */
public record Premises(
        Models models,
        Cases cases,
        Tasks tasks,
        Workplace workplace,
        Dispatch dispatch,
        ProcessEngine engine,
        Ledger ledger,
        Optional<Counting> counting,
        InstantSource clock,
        Consumer<Instant> move,
        Runnable round,
        Consumer<Runnable> insisting) {

    static Premises of(ThrowAwayEngine engine, Optional<Counting> counting) {
        Desks desks = engine.faces().desks();
        return new Premises(
                desks.models(),
                desks.cases(),
                desks.tasks(),
                desks.workplace(),
                desks.controlRoom().dispatch(),
                engine.processEngine(),
                engine.ledger(),
                counting,
                engine.clock(),
                engine.clock()::move,
                engine.faces().round(),
                Runnable::run);
    }

    Moments moments() {
        return Moments.of(counting);
    }

    Transactions transactions() {
        return new Transactions((ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration());
    }
}
