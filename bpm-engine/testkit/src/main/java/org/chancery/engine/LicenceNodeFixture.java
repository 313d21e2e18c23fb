package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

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
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.TimerSettings;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.proof.NodeSigningKey;

/** A complete node whose in-memory ledger and keys outlive it. Each start is a restart in the same directory. */
public final class LicenceNodeFixture {

    /** Far longer than normally needed, because the machine may be under load. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    public final InMemoryLedger ledger;
    public final InMemorySubjectKeyStore keys;
    private final Path directory;
    private final EngineConfig.Database databaseConfig;
    private TimerSettings timers = TimerSettings.DEFAULT;

    /** Uses the database product selected for this test run. */
    public LicenceNodeFixture(Path directory) {
        this(directory, DatabaseFixture.in(directory));
    }

    public LicenceNodeFixture(Path directory, EngineConfig.Database databaseConfig) {
        this(directory, databaseConfig, new InMemoryLedger(), new InMemorySubjectKeyStore());
    }

    /** The same node on another database. */
    public LicenceNodeFixture(LicenceNodeFixture node, EngineConfig.Database databaseConfig) {
        this(node.directory, databaseConfig, node.ledger, node.keys);
    }

    private LicenceNodeFixture(
            Path directory, EngineConfig.Database databaseConfig, InMemoryLedger ledger, InMemorySubjectKeyStore keys) {
        this.directory = directory;
        this.databaseConfig = databaseConfig;
        this.ledger = ledger;
        this.keys = keys;
    }

    /** Uses {@link TestTimers#FAST} from the next start on. */
    LicenceNodeFixture withFastTimers() {
        timers = TestTimers.FAST;
        return this;
    }

    public EngineConfig.Database databaseConfig() {
        return databaseConfig;
    }

    /** Returns the H2 database file. */
    Path databaseFile() {
        return directory.resolve("engine.mv.db");
    }

    /** Deletes all database content. The node must be stopped. */
    public void loseDatabase() throws IOException, SQLException {
        if (databaseConfig instanceof EngineConfig.Database.H2) {
            Files.delete(databaseFile());
            return;
        }
        try (Connection connection = DatabaseFixture.connect(databaseConfig);
                Statement statement = connection.createStatement()) {
            statement.execute("drop schema public cascade");
            statement.execute("create schema public");
        }
    }

    public Engine start() {
        return start(keys, LicenceBundles.bundle());
    }

    public Engine start(SubjectKeyStore subjectKeys, ServiceBundle service) {
        return EngineNode.start(config(service), ledger, subjectKeys);
    }

    /** Starts a node that signs its records with this key. */
    public Engine start(NodeSigningKey key) {
        return EngineNode.start(config(LicenceBundles.bundle()).withRecordKey(key), ledger, keys);
    }

    EngineConfig config(ServiceBundle service) {
        return new EngineConfig(
                        "engine-1", databaseConfig, Clock.systemUTC(), List.of(service), LicenceBundles.checks(), true)
                .withTimers(timers);
    }

    public static String submit(Engine engine, String key) {
        return engine.cases().start(FOUNDER, "licence", LicenceBundles.application(), key);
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
    public static void assertMatchesLedger(Engine engine) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        AuditReport report;
        do {
            assertThat(System.nanoTime()).as("time until all leaves are held").isLessThan(deadline);
            report = engine.audit(AUDITOR);
            assertThat(report.differences()).isEmpty();
            assertThat(report.rows()).isPositive();
        } while (report.head() != engine.ledger().head().size());
    }

    static void await(Engine engine, EngineAvailability expected) throws InterruptedException {
        awaitCondition(expected.toString(), () -> engine.availability() == expected);
    }

    public static void awaitCondition(String description, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime())
                    .as("time spent on waiting for " + description)
                    .isLessThan(deadline);
            Thread.sleep(20);
        }
    }
}
