package org.chancery.engine.scenario;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.sandbox.SandboxEngine;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * The engine in which a scenario runs.
 *
 * @param setClock sets the engine's clock
 * @param backgroundTasks runs the leader's background tasks, unless they run automatically
 * @param withRetry runs a job, retrying if a real quorum is unavailable
 * @param actors returns the actor that a scenario names; see {@link ScenarioActors#named}
 */
public record ScenarioEnvironment(
        EngineServices services,
        ProcessEngine engine,
        Ledger ledger,
        Optional<BusinessCalendar> calendar,
        InstantSource clock,
        Consumer<Instant> setClock,
        Runnable backgroundTasks,
        Consumer<Runnable> withRetry,
        Function<String, Actor> actors)
        implements EngineServices {

    static ScenarioEnvironment of(SandboxEngine engine, Optional<BusinessCalendar> calendar) {
        return new ScenarioEnvironment(
                engine.services().services(),
                engine.processEngine(),
                engine.ledger(),
                calendar,
                engine.clock(),
                engine.clock()::set,
                engine.services().backgroundTasks(),
                Runnable::run,
                ScenarioActors::named);
    }

    @Override
    public <T> T service(Class<T> type) {
        return services.service(type);
    }

    ScenarioTimeFormat timeFormat() {
        return ScenarioTimeFormat.of(calendar);
    }

    public TransactionRunner transactions() {
        return new CommandTransactionRunner((ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration());
    }
}
