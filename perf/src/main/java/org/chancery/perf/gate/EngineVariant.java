package org.chancery.perf.gate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.gate.CommitFailpoints;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;

/** A named engine with the business registration service. */
public record EngineVariant(String name, CaseService cases, UserTaskService tasks, Runnable stop)
        implements AutoCloseable {

    /** The system property with a run's start time, so that its processes agree on the time. */
    public static final String START_TIME_PROPERTY = "chancery.bench.start-time";

    /** The system property that enables the job executor. */
    public static final String JOBS_PROPERTY = "chancery.bench.jobs";

    /** Starts on a Monday morning in 2026, because the holiday calendar must cover the date. */
    private static final Clock CLOCK = Clock.offset(
            Clock.systemUTC(),
            Duration.between(
                    Instant.parse(System.getProperty(
                            START_TIME_PROPERTY, Instant.now().toString())),
                    Instant.parse("2026-11-23T01:00:00Z")));

    /** Creates a gated variant with a conformance checker for each witness. */
    static EngineVariant gated(String name, Path directory, Ledger ledger, SubjectKeyStore keys) {
        Engine engine = startEngine(directory, ledger, keys);
        ConformanceService.of(ledger.witnesses()).startChecking(engine::newConformanceChecker);
        return new EngineVariant(name, engine.cases(), engine.tasks(), engine::close);
    }

    /** Starts an engine with its services on this ledger, without witnesses. */
    static Engine startEngine(Path directory, Ledger ledger, SubjectKeyStore keys) {
        return EngineNode.start(config(new EngineConfig.Database.H2(directory)), ledger, keys, CommitFailpoints.NONE);
    }

    /** Returns the configuration shared by all engines that run this workload. */
    public static EngineConfig config(EngineConfig.Database database) {
        LegalClock china = LegalClock.china();
        return new EngineConfig(
                "engine-1",
                database,
                CLOCK,
                List.of(withoutConfirmations(ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, china))),
                StandardFieldChecks.all(CLOCK::instant, china),
                Boolean.getBoolean(JOBS_PROPERTY));
    }

    /** The workload's people have no accounts, so they count as having confirmed, like a verified sole founder. */
    private static ServiceBundle withoutConfirmations(ServiceBundle registration) {
        Map<String, byte[]> files = new HashMap<>(registration.resources());
        String model = new String(files.get("est.bpmn"), UTF_8).replace("count(pendingPersons) = 0", "true");
        files.put("est.bpmn", model.getBytes(UTF_8));
        return new ServiceBundle(
                        registration.name(), files, Map.of(), registration.calendar(), registration.scenarios())
                .withDemoData(registration.demoData());
    }

    @Override
    public void close() {
        stop.run();
    }
}
