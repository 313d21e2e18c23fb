package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TestTimers;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.NodeKey;
import org.chancery.ledger.PersonKeys;

/** A complete node whose in-memory ledger and keys outlive it. Each start is a restart in the same directory. */
final class LicenceNode {

    /** Far longer than normally needed, because the machine may be under load. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    final InMemoryLedger ledger;
    final KeysInMemory keys;
    private final Path folder;
    private final EngineConfig.Database where;
    private TimerSettings timers = TimerSettings.DEFAULT;

    /** Uses the database product selected for this test run. */
    LicenceNode(Path folder) {
        this(folder, TrialDatabase.in(folder));
    }

    LicenceNode(Path folder, EngineConfig.Database where) {
        this(folder, where, new InMemoryLedger(), new KeysInMemory());
    }

    /** The same node on another database. */
    LicenceNode(LicenceNode node, EngineConfig.Database where) {
        this(node.folder, where, node.ledger, node.keys);
    }

    private LicenceNode(Path folder, EngineConfig.Database where, InMemoryLedger ledger, KeysInMemory keys) {
        this.folder = folder;
        this.where = where;
        this.ledger = ledger;
        this.keys = keys;
    }

    /** Uses {@link TestTimers#FAST} from the next start on. */
    LicenceNode withFastTimers() {
        timers = TestTimers.FAST;
        return this;
    }

    EngineConfig.Database where() {
        return where;
    }

    /** Returns the H2 database file. */
    Path database() {
        return folder.resolve("engine.mv.db");
    }

    /** Deletes all database content. The node must be stopped. */
    void loseDatabase() throws IOException, SQLException {
        if (where instanceof EngineConfig.Database.H2) {
            Files.delete(database());
            return;
        }
        try (Connection connection = TrialDatabase.connect(where);
                Statement statement = connection.createStatement()) {
            statement.execute("drop schema public cascade");
            statement.execute("create schema public");
        }
    }

    Engine start() {
        return start(keys, LicenceParts.bundle());
    }

    Engine start(PersonKeys persons, ServiceBundle service) {
        return EngineNode.start(config(service), ledger, persons);
    }

    /** Starts a node that signs its records with this key. */
    Engine start(NodeKey key) {
        return EngineNode.start(config(LicenceParts.bundle()).signingRecordsWith(key), ledger, keys);
    }

    EngineConfig config(ServiceBundle service) {
        return new EngineConfig("engine-1", where, Clock.systemUTC(), List.of(service), LicenceParts.checks(), true)
                .withTimers(timers);
    }

    static String apply(Engine engine, String key) {
        return engine.cases().start(FOUNDER, "licence", LicenceParts.application(), key);
    }

    static String task(Engine engine, String number) {
        return engine.tasks().inbox(AMR_LI).stream()
                .filter(task -> task.caseNumber().equals(number))
                .findFirst()
                .orElseThrow()
                .id();
    }

    /**
     * Asserts that the audit finds no difference. Repeats until it covers the whole ledger, since a leaf reaches the
     * log before the database.
     */
    static void agrees(Engine engine) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        AuditReport report;
        do {
            assertThat(System.nanoTime()).as("time until all leaves are held").isLessThan(end);
            report = engine.audit(AUDITOR);
            assertThat(report.differences()).isEmpty();
            assertThat(report.rows()).isPositive();
        } while (report.head() != engine.ledger().head().size());
    }

    static void await(Engine engine, Availability wanted) throws InterruptedException {
        until(wanted.toString(), () -> engine.availability() == wanted);
    }

    static void until(String what, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime())
                    .as("time spent on waiting for " + what)
                    .isLessThan(end);
            Thread.sleep(20);
        }
    }
}
