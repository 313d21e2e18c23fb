package org.chancery.ledger.raft.consensus;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.chancery.ledger.raft.storage.RaftLogFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;

/**
 * The Ratis configuration. Heartbeats are sent at half the minimum election timeout.
 *
 * @param snapshotEvery Raft entries after which the store is synced and the Raft log purged
 * @param elections the election timeouts
 * @param clusterElections the election timeouts to use on a cluster node
 */
public record RaftSettings(int snapshotEvery, Timeouts elections, Timeouts clusterElections) {

    /** The minimum and maximum election timeout. */
    public record Timeouts(Duration min, Duration max) {

        /**
         * Voters in one process pause together and have no other engine to fail over to, so shorter timeouts would only
         * cause elections under load.
         */
        static final Timeouts ONE_PROCESS = new Timeouts(Duration.ofMillis(1_500), Duration.ofMillis(2_500));

        /**
         * Shorter, because users wait during failover, and a needless election is cheap: their commands run on the new
         * leader.
         */
        public static final Timeouts CLUSTER = new Timeouts(Duration.ofMillis(800), Duration.ofMillis(1_300));
    }

    /** The production settings for voters in one process. */
    public static final RaftSettings DEFAULT = new RaftSettings(4_096);

    /** Size of a log segment; an entry of this size closes the open one (see {@code SubjectKeyChange.RollSegment}). */
    public static final int SEGMENT_BYTES = 512 * 1024;

    /**
     * The leader retries a failing follower indefinitely, and faster than any election timeout. A voter that lost its
     * log learns its group from the second message; if that were late, it would start an election without peers and
     * Ratis would close it.
     */
    private static final String APPENDER_RETRY_POLICY = "1ms,10, 200ms,2000000000";

    /** A follower counts as responsive for this long: 1.5 times the longest heartbeat interval. */
    public static final Duration RESPONSIVE_WITHIN = Duration.ofMillis(1_125);

    public RaftSettings(int snapshotEvery) {
        this(snapshotEvery, Timeouts.ONE_PROCESS, Timeouts.CLUSTER);
    }

    /** Returns a copy with the election timeouts of a cluster. */
    public RaftSettings forCluster() {
        return new RaftSettings(snapshotEvery, clusterElections, clusterElections);
    }

    /**
     * @param address the listen address
     * @param first whether it starts an election immediately while the others wait
     */
    public RaftProperties properties(VoterDirectory directory, InetSocketAddress address, boolean first) {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, new CatchUpAppender.Rpc());
        configureNetwork(properties, address);
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.raft().toFile()));
        RaftServerConfigKeys.setRemovedGroupsDir(
                properties, directory.removedGroups().toFile());
        configureElections(properties, first);
        properties.setBoolean(CatchUpAppender.ANNOUNCE_COMMITS, equals(forCluster()));
        configureLog(properties);
        configureWriteLimits(properties);
        configureSnapshots(properties);
        // A long pause of the JVM must not close the server: after it, an election settles who leads.
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(1, TimeUnit.DAYS));
        RaftServerConfigKeys.ThreadPool.setProxySize(properties, 4);
        RaftServerConfigKeys.ThreadPool.setServerSize(properties, 8);
        RaftServerConfigKeys.ThreadPool.setClientSize(properties, 8);
        return properties;
    }

    private static void configureNetwork(RaftProperties properties, InetSocketAddress address) {
        GrpcConfigKeys.Server.setHost(properties, address.getHostString());
        GrpcConfigKeys.Server.setPort(properties, address.getPort());
        GrpcConfigKeys.Server.setAsyncRequestThreadPoolSize(properties, 8);
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(RaftLogFiles.MAX_ENTRY_BYTES + (2 << 20)));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, TimeDuration.valueOf(1_500, TimeUnit.MILLISECONDS));
    }

    /** Returns the properties for a client that is not a running member. */
    public static RaftProperties clientProperties() {
        RaftProperties properties = new RaftProperties();
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf(RaftLogFiles.MAX_ENTRY_BYTES + (2 << 20)));
        return properties;
    }

    private void configureElections(RaftProperties properties, boolean first) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(
                properties, millis(elections.min().toMillis()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(
                properties, millis(elections.max().toMillis()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(first ? 100 : 1_500));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(first ? 200 : 2_500));
        // A leader that lost its majority may be a candidate again after one election timeout.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
                properties, millis(elections.min().toMillis()));
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    }

    private static void configureLog(RaftProperties properties) {
        // Ratis would log each new commit index, which doubles the entries. Raft learns it from the next leader.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, APPENDER_RETRY_POLICY);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(
                properties, SizeInBytes.valueOf(RaftLogFiles.MAX_ENTRY_BYTES));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(RaftLogFiles.MAX_ENTRY_BYTES + 8));
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(SEGMENT_BYTES));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(64 * 1024));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 3);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(16 << 20));
    }

    /**
     * Raises the pending-write limits. Few entries are in flight ({@link ProposalBatcher}), but Ratis leaks the permit
     * of an entry rejected just before the append, until leadership changes. With the default of 4,096, that many
     * abandoned appends would block all others.
     */
    private static void configureWriteLimits(RaftProperties properties) {
        RaftServerConfigKeys.Write.setElementLimit(properties, 65_536);
        RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf(256 << 20));
    }

    private void configureSnapshots(RaftProperties properties) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, snapshotEvery);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        // Purging never waits: a lagging follower copies leaves from the leader's store.
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }
}
