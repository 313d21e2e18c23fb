package org.chancery.engine.api.node;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.ledger.proof.NodeSigningKey;

/**
 * The start-up configuration of an engine node.
 *
 * @param nodeId this node's name in records, e.g. {@code engine-1}
 * @param database the node's database; it can be rebuilt from the ledger if lost
 * @param clock the time source for legal clocks, timers and records
 * @param services public services deployed at start-up if new or changed
 * @param checks validators that form fields may reference by name
 * @param runJobs whether timers and asynchronous jobs run; false in tests that execute jobs manually
 * @param recordKey the key that signs this node's records; empty for no signing
 * @param dataDirectory directory for state stored alongside the database; if empty, the H2 directory, if any
 * @param snapshotInterval leaves between state snapshots; must be the same on all nodes of a cluster
 * @param channels the channels that send notifications while this node is leader
 * @param documents the policy for documents attached to cases
 * @param directDeployment whether a single analyst may deploy without an approved {@linkplain ReleaseService release}
 * @param approverCertificate the register in which the approver of a release must hold a valid certificate. It turns
 *     {@code directDeployment} off, which would bypass it.
 * @param timers background task intervals
 * @param filingsPerHour applications that one account may submit to each shard
 * @param archiveDelay the time after which an ended case leaves the database; empty if it and old access logs stay
 * @param retention how long access logs and notifications are served
 * @param backgroundDeployment whether the start returns before the services are deployed
 */
public record EngineConfig(
        String nodeId,
        Database database,
        Clock clock,
        List<ServiceBundle> services,
        Map<String, FieldValidator> checks,
        boolean runJobs,
        Optional<NodeSigningKey> recordKey,
        Optional<Path> dataDirectory,
        long snapshotInterval,
        List<NotificationChannel> channels,
        DocumentPolicy documents,
        boolean directDeployment,
        Optional<String> approverCertificate,
        TimerSettings timers,
        int filingsPerHour,
        Optional<Duration> archiveDelay,
        RetentionSettings retention,
        boolean backgroundDeployment) {

    private static final long DEFAULT_SNAPSHOT_INTERVAL = 10_000;

    public EngineConfig {
        services = List.copyOf(services);
        checks = Map.copyOf(checks);
        channels = List.copyOf(channels);
        directDeployment = directDeployment && approverCertificate.isEmpty();
    }

    /** Creates a configuration with unsigned records, direct deployment, no limit on filings and no archiving. */
    public EngineConfig(
            String nodeId,
            Database database,
            Clock clock,
            List<ServiceBundle> services,
            Map<String, FieldValidator> checks,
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
                DEFAULT_SNAPSHOT_INTERVAL,
                List.of(),
                DocumentPolicy.DEFAULT,
                true,
                Optional.empty(),
                TimerSettings.DEFAULT,
                Integer.MAX_VALUE,
                Optional.empty(),
                RetentionSettings.DEFAULT,
                false);
    }

    /** Returns a copy that signs its records with this key. */
    public EngineConfig withRecordKey(NodeSigningKey key) {
        return with(copy -> copy.recordKey = Optional.of(key));
    }

    /** Returns a copy with another node id. */
    public EngineConfig withNodeId(String newNodeId) {
        return with(copy -> copy.nodeId = newNodeId);
    }

    /** Returns a copy that stores the state accompanying its database in this directory. */
    public EngineConfig withDataDirectory(Path directory) {
        return with(copy -> copy.dataDirectory = Optional.of(directory));
    }

    /** Returns a copy that takes a snapshot every {@code leaves} leaves. For tests. */
    public EngineConfig withSnapshotInterval(long leaves) {
        return with(copy -> copy.snapshotInterval = leaves);
    }

    /** Returns a copy that sends notifications through these channels. */
    public EngineConfig withChannels(List<NotificationChannel> newChannels) {
        return with(copy -> copy.channels = newChannels);
    }

    /** Returns a copy with this document policy. */
    public EngineConfig withDocumentPolicy(DocumentPolicy policy) {
        return with(copy -> copy.documents = policy);
    }

    /** Returns a copy that allows or forbids deployment by a single analyst. */
    public EngineConfig withDirectDeployment(boolean allowed) {
        return with(copy -> copy.directDeployment = allowed);
    }

    /** Returns a copy in which only the holders of a certificate in this register approve releases. */
    public EngineConfig withApproverCertificate(String register) {
        return with(copy -> copy.approverCertificate = Optional.of(register));
    }

    /** Returns a copy that runs its background tasks at these intervals. */
    public EngineConfig withTimers(TimerSettings intervals) {
        return with(copy -> copy.timers = intervals);
    }

    /** Returns a copy with this limit on each account's applications. */
    public EngineConfig withFilingsPerHour(int limit) {
        return with(copy -> copy.filingsPerHour = limit);
    }

    /** Returns a copy that archives cases this long after their end. */
    public EngineConfig withArchiveDelay(Duration delay) {
        return with(copy -> copy.archiveDelay = Optional.of(delay));
    }

    /** Returns a copy with these retention periods. */
    public EngineConfig withRetention(RetentionSettings periods) {
        return with(copy -> copy.retention = periods);
    }

    /** Returns a copy whose engine starts without waiting for {@link #services} to be deployed. */
    public EngineConfig withBackgroundDeployment() {
        return with(copy -> copy.backgroundDeployment = true);
    }

    /** Returns the configuration for a shard's engine. Each additional shard has its own directory or schema. */
    public EngineConfig forShard(String name) {
        if (!name.matches(ShardRegistry.NAME_PATTERN)) {
            throw new IllegalArgumentException("invalid shard name '" + name + "'");
        }
        if (name.equals(ShardRegistry.MAIN)) {
            return this;
        }
        Optional<Path> directory =
                stateDirectory().map(main -> main.resolve("shards").resolve(name));
        Database shardDatabase = database instanceof Database.Postgres server
                ? server.withSchema("shard_" + name)
                : new Database.H2(directory.orElseThrow().resolve("h2"));
        return with(copy -> {
            copy.database = shardDatabase;
            copy.dataDirectory = directory;
        });
    }

    private EngineConfig with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new EngineConfig(
                copy.nodeId,
                copy.database,
                clock,
                services,
                checks,
                runJobs,
                copy.recordKey,
                copy.dataDirectory,
                copy.snapshotInterval,
                copy.channels,
                copy.documents,
                copy.directDeployment,
                copy.approverCertificate,
                copy.timers,
                copy.filingsPerHour,
                copy.archiveDelay,
                copy.retention,
                copy.backgroundDeployment);
    }

    /** The settings that a copy can change. */
    private final class Copy {
        String nodeId = nodeId();
        Database database = database();
        Optional<NodeSigningKey> recordKey = recordKey();
        Optional<Path> dataDirectory = dataDirectory();
        long snapshotInterval = snapshotInterval();
        List<NotificationChannel> channels = channels();
        DocumentPolicy documents = documents();
        boolean directDeployment = directDeployment();
        Optional<String> approverCertificate = approverCertificate();
        TimerSettings timers = timers();
        int filingsPerHour = filingsPerHour();
        Optional<Duration> archiveDelay = archiveDelay();
        RetentionSettings retention = retention();
        boolean backgroundDeployment = backgroundDeployment();
    }

    /** Returns the office's business calendar; empty if no service starts legal clocks. */
    public Optional<BusinessCalendar> businessCalendar() {
        return services.stream().flatMap(service -> service.calendar().stream()).findFirst();
    }

    /** Returns the office's time zone: that of its business calendar, or else that of the clock. */
    public ZoneId zone() {
        return businessCalendar().map(BusinessCalendar::zone).orElseGet(clock::getZone);
    }

    /** Returns the clock in the office's time zone, for use where the day matters. */
    public Clock officeClock() {
        return ((InstantSource) clock::instant).withZone(zone());
    }

    /** Returns the directory for state stored alongside the database; empty if that state is held in memory. */
    public Optional<Path> stateDirectory() {
        return dataDirectory.or(
                () -> database instanceof Database.H2 h2 ? Optional.of(h2.directory()) : Optional.empty());
    }

    /** The database of a node. */
    public sealed interface Database {

        /** An embedded H2 database stored in a directory. */
        record H2(Path directory) implements Database {}

        /** An in-memory H2 database that is discarded on close. Used by sandbox engines. */
        record Memory() implements Database {}

        /**
         * A PostgreSQL database, version 15 or later, used only by this node. The password is never written to logs or
         * records. The URL is, so it must not contain a password.
         *
         * @param schema the schema of an additional shard, created if missing; empty for the main shard
         */
        record Postgres(String url, String user, String password, String schema) implements Database {

            /** @throws UnusableException if the URL is not a PostgreSQL URL or contains a password */
            public Postgres {
                if (!url.startsWith("jdbc:postgresql:")) {
                    throw new UnusableException(
                            "The database URL must start with jdbc:postgresql:. Nothing was started.");
                }
                if (url.toLowerCase(Locale.ROOT).contains("password=")) {
                    throw new UnusableException(
                            "The database URL must not contain a password, because URLs are logged. Nothing"
                                    + " was started; use a password file instead.");
                }
            }

            /** Creates the configuration for the main shard. */
            public Postgres(String url, String user, String password) {
                this(url, user, password, "");
            }

            private Postgres withSchema(String newSchema) {
                return new Postgres(
                        url + (url.contains("?") ? "&" : "?") + "currentSchema=" + newSchema,
                        user,
                        password,
                        newSchema);
            }

            @Override
            public String toString() {
                return "Postgres[" + url + ", user " + user + "]";
            }
        }

        /** Thrown if the configured database cannot be used. The message gives the operator the cause and the fix. */
        final class UnusableException extends StartupException {

            private UnusableException(String message) {
                super(message);
            }

            public UnusableException(String message, Throwable cause) {
                super(message, cause);
            }
        }
    }
}
