package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.integrity.ConformanceReport;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.integrity.OfflineAuditResult;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** A node of the product version whose class loader loaded this class. */
public final class LoadedVersionNodeFixture implements VersionedNode {

    static final long SNAPSHOT_INTERVAL = 16;

    private static final Actor SECOND = new Actor("p-admin-2", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());

    private final EngineConfig config;
    private final Ledger ledger;
    private final SubjectKeyStore keys;
    private ShardedEngine engine;

    /** @param url the URL of a PostgreSQL database, or empty for H2 */
    public LoadedVersionNodeFixture(Path directory, String url, Ledger ledger, SubjectKeyStore keys) {
        EngineConfig.Database database = url.isEmpty()
                ? new EngineConfig.Database.H2(directory)
                : new EngineConfig.Database.Postgres(url, PostgresServer.USER, "");
        String name = directory.getFileName().toString();
        this.config = new EngineConfig(
                        name, database, Clock.systemUTC(), List.of(service()), LicenceBundles.checks(), false)
                .withDataDirectory(directory)
                .withSnapshotInterval(SNAPSHOT_INTERVAL)
                .withTimers(TestTimers.FAST);
        this.ledger = ledger;
        this.keys = keys;
    }

    /** Returns the service with a model that differs in each product version. */
    private static ServiceBundle service() {
        ServiceBundle licence = LicenceBundles.bundle();
        String comment = "<!-- " + SchemaVersions.of(SchemaModules.CORE).latest() + " -->";
        Map<String, byte[]> files = new HashMap<>(licence.resources());
        files.replaceAll((name, file) -> name.endsWith(".bpmn")
                ? (new String(file, StandardCharsets.UTF_8) + comment).getBytes(StandardCharsets.UTF_8)
                : file);
        return new ServiceBundle(licence.name(), files, licence.handlers());
    }

    @Override
    public VersionedNode start() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(
                getClass().getClassLoader()); // Operaton loads its SQL mappings through this class loader
        try {
            engine = ShardedEngine.start(config, ledger, keys);
        } finally {
            thread.setContextClassLoader(before);
        }
        return this;
    }

    @Override
    public String apply(String key) {
        return LicenceNodeFixture.submit(engine, key);
    }

    @Override
    public void claim(String number) {
        engine.tasks().claim(AMR_LI, LicenceNodeFixture.task(engine, number));
    }

    @Override
    public String title(String number, long leaf) {
        return engine.cases().view(FOUNDER, number, leaf).summary().title();
    }

    @Override
    public String propose(String line) {
        return engine.nodes().propose(ADMIN, List.of(line));
    }

    @Override
    public void confirm(String changeId, String line) {
        engine.nodes().confirm(SECOND, changeId, List.of(line));
    }

    @Override
    public void addShard(String name) {
        new RetryingClient(Duration.ofSeconds(60)).addShard(engine.shards(), name, name);
    }

    @Override
    public List<Integer> activeVersionsByShard() {
        return engine.shards().all().stream()
                .flatMap(shard -> shard.engine().stream())
                .map(shard -> shard.nodes().overview(ADMIN).version().inForce())
                .toList();
    }

    @Override
    public void write(String sql) {
        EngineNode main = (EngineNode) engine.shards().engine(ShardRegistry.MAIN);
        new CommandTransactionRunner(
                        (ProcessEngineConfigurationImpl) main.processEngine().getProcessEngineConfiguration())
                .run(connection -> {
                    try (PreparedStatement statement = connection.prepareStatement(sql)) {
                        return statement.executeUpdate();
                    } catch (SQLException e) {
                        throw new IllegalStateException(e);
                    }
                });
    }

    @Override
    public String verifiedStateHash() throws InterruptedException {
        LicenceNodeFixture.awaitCondition("its state follows from all leaves", () -> {
            IntegrityService.Status status = engine.integrity().check(LicenceNodeFixture.TIMEOUT);
            assertThat(status.hasDifferences()).isFalse();
            return status.state().map(StateHash::size).orElse(0L)
                    == ledger.head().size();
        });
        LicenceNodeFixture.assertMatchesLedger(engine);
        return engine.integrity().status().state().orElseThrow().total();
    }

    @Override
    public List<String> auditOffline() {
        OfflineAuditResult.Compared audit =
                (OfflineAuditResult.Compared) EngineNode.auditStopped(config.database(), ledger, keys);
        return audit.report().differences().stream()
                .map(cell -> cell.table() + "." + cell.column())
                .toList();
    }

    @Override
    public void repairOffline() {
        EngineNode.repairStopped(config, ledger, "changed by hand in a trial");
    }

    @Override
    public long deviations() {
        return EngineNode.checkConformance(ledger, Locale.ENGLISH, Instant::now)
                .count(ConformanceReport.Kind.DEVIATION);
    }

    @Override
    public void close() {
        if (engine != null) {
            engine.close();
            engine = null;
        }
    }
}
