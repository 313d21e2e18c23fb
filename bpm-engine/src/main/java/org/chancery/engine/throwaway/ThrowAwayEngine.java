package org.chancery.engine.throwaway;

import com.zaxxer.hikari.HikariDataSource;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException.ModelRefused;
import org.chancery.engine.FieldCheck;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.deadline.CalendarRecords;
import org.chancery.engine.gate.EngineSettings;
import org.chancery.engine.gate.Gate;
import org.chancery.engine.gate.GateSteps;
import org.chancery.engine.gate.GatedDataSource;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.gate.SeparateClock;
import org.chancery.engine.replay.EngineCaches;
import org.chancery.engine.replay.Genesis;
import org.chancery.engine.replay.NodeDatabase;
import org.chancery.engine.replay.SchemaScripts;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.ProcessEngines;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * An isolated engine that shares only a node's service task handlers, field checks and calendars: no rows, records,
 * keys, clock or notification channels. It runs nothing in the background. Not thread-safe; the calling thread must not
 * be inside a command of another engine.
 */
public final class ThrowAwayEngine implements Turns.Kept {

    private static final String NAME = "scenario";

    private final MemoryLedger ledger = new MemoryLedger();
    private final MemoryKeys keys = new MemoryKeys();
    private final Fuse fuse = new Fuse(ledger::isFull);
    private final InstantSource officeTime;
    private final SeparateClock clock;
    private final HikariDataSource database;
    private final Gate gate;
    private final Above above;
    private final ProcessEngineConfigurationImpl settings;
    private final SavePoint bare;

    private Above.Faces faces;
    private Optional<Deployed> deployed = Optional.empty();

    /** @param hash the hash of the deployed files */
    private record Deployed(String hash, SavePoint point) {}

    /** @param others the services to deploy alongside the files under test; those that fail validation are skipped */
    public ThrowAwayEngine(EngineConfig node, Above.Maker maker, List<ModelFiles> others) {
        officeTime = node.clock();
        clock = new SeparateClock(officeTime.instant());
        Map<String, FieldCheck> checks = new HashMap<>(node.checks());
        checks.replaceAll((name, check) -> check.by(clock));
        EngineConfig config =
                new EngineConfig(NAME, new EngineConfig.Database.Memory(), clock, node.services(), checks, false);
        above = maker.of(config, keys);
        NodeDatabase.Ready ready = NodeDatabase.prepare(
                config.database(),
                opened -> new Genesis(new SchemaScripts()).prepare(NAME, opened, ledger, clock, GateSteps.NONE, 0));
        database = ready.database();
        gate = ready.gate();
        try {
            gate.open(MemoryLedger.TERM);
            settings = build();
            faces = above.open(settings, ledger, this::open);
            config.counting().ifPresent(new CalendarRecords(new Transactions(settings), clock)::tell);
            deployAll(others);
            bare = SavePoint.of(database, ledger);
        } catch (RuntimeException | Error e) {
            database.close();
            throw e;
        }
    }

    private ProcessEngineConfigurationImpl build() {
        ProcessEngineConfigurationImpl built = EngineSettings.configure(
                NAME + "-" + UUID.randomUUID(),
                new GatedDataSource(database, gate),
                clock,
                List.of(above.plugin()),
                Map.of(),
                Optional.of(gate));
        built.setIdGenerator(fuse);
        ProcessEngines.unregister(built.buildProcessEngine()); // prevents lookup by name
        gate.onRefusal(new EngineCaches(built)::drop);
        return built;
    }

    /** Repeats until no more succeed, because a service may call another that must be deployed first. */
    private void deployAll(List<ModelFiles> services) {
        List<ModelFiles> left = new ArrayList<>(services);
        boolean more = true;
        while (more) {
            more = left.removeIf(this::isAccepted);
        }
    }

    private boolean isAccepted(ModelFiles files) {
        try {
            deploy(files);
            return true;
        } catch (ModelRefused notYet) {
            return false;
        }
    }

    private void deploy(ModelFiles files) {
        fuse.renew();
        faces.models().deploy(files.hash(), files.resources());
    }

    /**
     * Removes all cases, deploys these files and sets the clock to the node's time.
     *
     * @throws ModelRefused if a node would reject the files
     */
    public void begin(ModelFiles files) {
        clock.move(officeTime.instant().truncatedTo(ChronoUnit.MINUTES));
        if (holds(files)) {
            restore(deployed.orElseThrow().point());
        } else {
            deployed = Optional.empty();
            restore(bare);
            gate.forget();
            deploy(files);
            deployed = Optional.of(new Deployed(files.hash(), SavePoint.of(database, ledger)));
        }
        fuse.renew();
    }

    @Override
    public boolean holds(ModelFiles files) {
        return deployed.filter(there -> there.hash().equals(files.hash())).isPresent();
    }

    private void restore(SavePoint point) {
        point.restore(database, ledger);
        keys.forget();
        gate.held().become(HeldLeaves.allBelow(point.leaves()));
        gate.open(MemoryLedger.TERM);
        faces = above.open(settings, ledger, this::open); // the previous services have cached removed leaves
    }

    /** Returns whether the step limit aborted execution since the last reset. */
    public boolean ranAway() {
        return fuse.isBlown();
    }

    /** Returns the services, which are valid until the next reset. */
    public Above.Faces faces() {
        return faces;
    }

    public ProcessEngine processEngine() {
        return settings.getProcessEngine();
    }

    public Ledger ledger() {
        return ledger;
    }

    public SeparateClock clock() {
        return clock;
    }

    public Optional<PrivatePart> open(Leaf leaf) {
        return leaf.privatePart().length == 0
                ? Optional.empty()
                : Optional.of(PrivatePart.decode(leaf.privatePart(), gate.schema()));
    }

    @Override
    public void close() {
        try (database;
                ledger) {
            settings.getProcessEngine().close();
        }
    }
}
