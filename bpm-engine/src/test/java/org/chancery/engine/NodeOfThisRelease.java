package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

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
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.casework.LicenceParts;
import org.chancery.engine.image.SchemaVersions;
import org.chancery.engine.trial.Insistence;
import org.chancery.engine.trial.PostgresServer;
import org.chancery.engine.trial.TestTimers;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** A node of the product version whose class loader loaded this class. */
public final class NodeOfThisRelease implements ReleasedNode {

    static final long SNAPSHOT_EACH = 16;

    private static final Actor SECOND = new Actor("p-admin-2", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());

    private final EngineConfig config;
    private final Ledger ledger;
    private final PersonKeys keys;
    private ShardedEngine engine;

    /** @param url the URL of a PostgreSQL database, or empty for H2 */
    public NodeOfThisRelease(Path folder, String url, Ledger ledger, PersonKeys keys) {
        EngineConfig.Database where = url.isEmpty()
                ? new EngineConfig.Database.H2(folder)
                : new EngineConfig.Database.Postgres(url, PostgresServer.USER, "");
        String name = folder.getFileName().toString();
        this.config = new EngineConfig(name, where, Clock.systemUTC(), List.of(service()), LicenceParts.checks(), false)
                .keepingIn(folder)
                .snapshottingEach(SNAPSHOT_EACH)
                .withTimers(TestTimers.FAST);
        this.ledger = ledger;
        this.keys = keys;
    }

    /** Returns the service with a model that differs in each product version. */
    private static ServiceBundle service() {
        ServiceBundle licence = LicenceParts.bundle();
        String remark = "<!-- " + SchemaVersions.SHIPPED.newest() + " -->";
        Map<String, byte[]> files = new HashMap<>(licence.resources());
        files.replaceAll((name, file) -> name.endsWith(".bpmn")
                ? (new String(file, StandardCharsets.UTF_8) + remark).getBytes(StandardCharsets.UTF_8)
                : file);
        return new ServiceBundle(licence.name(), files, licence.works());
    }

    @Override
    public ReleasedNode start() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(getClass().getClassLoader()); // Operaton loads its SQL mappings through this class loader
        try {
            engine = ShardedEngine.start(config, ledger, keys);
        } finally {
            thread.setContextClassLoader(before);
        }
        return this;
    }

    @Override
    public String apply(String key) {
        return LicenceNode.apply(engine, key);
    }

    @Override
    public void claim(String number) {
        engine.tasks().claim(AMR_LI, LicenceNode.task(engine, number));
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
    public void confirm(String order, String line) {
        engine.nodes().confirm(SECOND, order, List.of(line));
    }

    @Override
    public void addShard(String name) {
        new Insistence(Duration.ofSeconds(60)).addShard(engine.shards(), name, name);
    }

    @Override
    public List<Integer> inForceByShard() {
        return engine.shards().all().stream()
                .flatMap(shard -> shard.engine().stream())
                .map(shard -> shard.nodes().overview(ADMIN).version().inForce())
                .toList();
    }

    @Override
    public void write(String sql) {
        EngineNode main = (EngineNode) engine.shards().engine(Shards.MAIN);
        new Transactions((ProcessEngineConfigurationImpl) main.processEngine().getProcessEngineConfiguration())
                .run(connection -> {
                    try (PreparedStatement statement = connection.prepareStatement(sql)) {
                        return statement.executeUpdate();
                    } catch (SQLException e) {
                        throw new IllegalStateException(e);
                    }
                });
    }

    @Override
    public String agreedState() throws InterruptedException {
        LicenceNode.until("its state follows from all leaves", () -> {
            Integrity.Status status = engine.integrity().check(LicenceNode.PATIENCE);
            assertThat(status.differs()).isFalse();
            return status.state().map(StateHash::size).orElse(0L)
                    == ledger.head().size();
        });
        LicenceNode.agrees(engine);
        return engine.integrity().status().state().orElseThrow().total();
    }

    @Override
    public List<String> auditStopped() {
        StoppedAudit.Compared audit = (StoppedAudit.Compared) EngineNode.auditStopped(config.database(), ledger, keys);
        return audit.report().differences().stream()
                .map(cell -> cell.table() + "." + cell.column())
                .toList();
    }

    @Override
    public void repairStopped() {
        EngineNode.repairStopped(config, ledger, "changed by hand in a trial");
    }

    @Override
    public long deviations() {
        return EngineNode.conformance(ledger, Locale.ENGLISH, Instant::now).count(ConformanceReport.Kind.DEVIATION);
    }

    @Override
    public void close() {
        if (engine != null) {
            engine.close();
            engine = null;
        }
    }
}
