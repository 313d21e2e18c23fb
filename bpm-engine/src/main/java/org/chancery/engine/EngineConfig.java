package org.chancery.engine;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.NodeKey;

/**
 * What an engine node is started with.
 *
 * @param nodeId name of this node in records, e.g. {@code engine-1}
 * @param database where its rows live; a copy that may be lost, since the ledger can rebuild it
 * @param clock source of time for clocks, timers and records
 * @param services public services deployed at start if they are new or changed
 * @param checks checks that form fields may name
 * @param runJobs whether timers and asynchronous work run; off in tests that drive jobs by hand
 * @param recordKey with which the node signs its records; empty if it does not
 * @param keptIn folder for what belongs to the database and is no part of it; empty for that of an H2 database, or none
 * @param snapshotEach leaves from one snapshot of the state to the next; alike on all nodes of a cluster
 * @param channels through which notices are sent while this node leads
 * @param documents which may be attached to cases
 * @param directDeployment whether one analyst may deploy alone, without an {@linkplain Enactments enactment}
 * @param timers how often background tasks run
 */
public record EngineConfig(
        String nodeId,
        Database database,
        Clock clock,
        List<ServiceBundle> services,
        Map<String, FieldCheck> checks,
        boolean runJobs,
        Optional<NodeKey> recordKey,
        Optional<Path> keptIn,
        long snapshotEach,
        List<NoticeChannel> channels,
        DocumentRules documents,
        boolean directDeployment,
        TimerSettings timers) {

    private static final long SNAPSHOT_EACH = 10_000;

    public EngineConfig {
        services = List.copyOf(services);
        checks = Map.copyOf(checks);
        channels = List.copyOf(channels);
    }

    /** Of a node that does not sign its records, and takes direct deployments. */
    public EngineConfig(
            String nodeId,
            Database database,
            Clock clock,
            List<ServiceBundle> services,
            Map<String, FieldCheck> checks,
            boolean runJobs) {
        this(
                nodeId,
                database,
                clock,
                services,
                checks,
                runJobs,
                Optional.empty(),
                Optional.empty(),
                SNAPSHOT_EACH,
                List.of(),
                DocumentRules.USUAL,
                true,
                TimerSettings.DEFAULT);
    }

    /** The same node, that signs its records with this key. */
    public EngineConfig signingRecordsWith(NodeKey key) {
        return new EngineConfig(
                nodeId,
                database,
                clock,
                services,
                checks,
                runJobs,
                Optional.of(key),
                keptIn,
                snapshotEach,
                channels,
                documents,
                directDeployment,
                timers);
    }

    /** The same node under another name. */
    public EngineConfig named(String other) {
        return new EngineConfig(
                other,
                database,
                clock,
                services,
                checks,
                runJobs,
                recordKey,
                keptIn,
                snapshotEach,
                channels,
                documents,
                directDeployment,
                timers);
    }

    /** The same node, that keeps in this folder what belongs to its database. */
    public EngineConfig keepingIn(Path folder) {
        return new EngineConfig(
                nodeId,
                database,
                clock,
                services,
                checks,
                runJobs,
                recordKey,
                Optional.of(folder),
                snapshotEach,
                channels,
                documents,
                directDeployment,
                timers);
    }

    /** The same node, that takes a snapshot each time the ledger has so many leaves more; for trials. */
    public EngineConfig snapshottingEach(long leaves) {
        return new EngineConfig(
                nodeId,
                database,
                clock,
                services,
                checks,
                runJobs,
                recordKey,
                keptIn,
                leaves,
                channels,
                documents,
                directDeployment,
                timers);
    }

    /** The same node, that sends notices through these channels. */
    public EngineConfig notifying(List<NoticeChannel> ways) {
        return new EngineConfig(
                nodeId,
                database,
                clock,
                services,
                checks,
                runJobs,
                recordKey,
                keptIn,
                snapshotEach,
                ways,
                documents,
                directDeployment,
                timers);
    }

    /** The same node, that takes in documents by these rules. */
    public EngineConfig taking(DocumentRules rules) {
        return new EngineConfig(
                nodeId,
                database,
                clock,
                services,
                checks,
                runJobs,
                recordKey,
                keptIn,
                snapshotEach,
                channels,
                rules,
                directDeployment,
                timers);
    }

    /** The same node, on which one analyst may deploy alone, or may not. */
    public EngineConfig deployingDirectly(boolean allowed) {
        return new EngineConfig(
                nodeId,
                database,
                clock,
                services,
                checks,
                runJobs,
                recordKey,
                keptIn,
                snapshotEach,
                channels,
                documents,
                allowed,
                timers);
    }

    /** Returns a copy that runs its background tasks at these intervals. */
    public EngineConfig withTimers(TimerSettings intervals) {
        return new EngineConfig(
                nodeId,
                database,
                clock,
                services,
                checks,
                runJobs,
                recordKey,
                keptIn,
                snapshotEach,
                channels,
                documents,
                directDeployment,
                intervals);
    }

    /** The same node, for the engine of one shard: a further one has a folder, or a schema, of its own. */
    public EngineConfig ofShard(String name) {
        if (!name.matches(Shards.NAME)) {
            throw new IllegalArgumentException("invalid shard name '" + name + "'");
        }
        if (name.equals(Shards.MAIN)) {
            return this;
        }
        Optional<Path> folder = stateFolder().map(main -> main.resolve("shards").resolve(name));
        Database own = database instanceof Database.Postgres server
                ? server.in("shard_" + name)
                : new Database.H2(folder.orElseThrow().resolve("h2"));
        return new EngineConfig(
                nodeId,
                own,
                clock,
                services,
                checks,
                runJobs,
                recordKey,
                folder,
                snapshotEach,
                channels,
                documents,
                directDeployment,
                timers);
    }

    /** How the office counts days; empty if none of its services starts clocks. */
    public Optional<Counting> counting() {
        return services.stream().flatMap(service -> service.counting().stream()).findFirst();
    }

    /** Where it keeps what belongs to its database; empty if that stays in memory. */
    public Optional<Path> stateFolder() {
        return keptIn.or(() -> database instanceof Database.H2 h2 ? Optional.of(h2.folder()) : Optional.empty());
    }

    /** Where a node keeps its rows. */
    public sealed interface Database {

        /** An H2 database in files of this folder; needs no server. */
        record H2(Path folder) implements Database {}

        /** An H2 database in memory, gone when it is closed; for an engine that is thrown away. */
        record Memory() implements Database {}

        /**
         * A PostgreSQL database, 15 or newer, that no other node uses. The password is never written to logs or records;
         * the address is, so it holds none.
         *
         * @param schema of a further shard, which is made if it is missing; empty for the main one
         */
        record Postgres(String url, String user, String password, String schema) implements Database {

            /** @throws Unusable if the address is none of PostgreSQL's, or holds a password */
            public Postgres {
                if (!url.startsWith("jdbc:postgresql:")) {
                    throw new Unusable("The database URL must start with jdbc:postgresql:. Nothing was started.");
                }
                if (url.toLowerCase(Locale.ROOT).contains("password=")) {
                    throw new Unusable("The database URL must not contain a password, because URLs are logged. Nothing"
                            + " was started; use a password file instead.");
                }
            }

            /** Of the main shard. */
            public Postgres(String url, String user, String password) {
                this(url, user, password, "");
            }

            private Postgres in(String own) {
                return new Postgres(
                        url + (url.contains("?") ? "&" : "?") + "currentSchema=" + own, user, password, own);
            }

            @Override
            public String toString() {
                return "Postgres[" + url + ", user " + user + "]";
            }
        }

        /** The database cannot be used as it was named; the message tells an operator why and what to do. */
        final class Unusable extends RuntimeException {
            private static final long serialVersionUID = 1;

            private Unusable(String why) {
                super(why);
            }

            public Unusable(String why, Throwable cause) {
                super(why, cause);
            }
        }
    }
}
