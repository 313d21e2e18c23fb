package org.chancery.engine.cluster;

import static org.chancery.engine.api.json.JsonCodec.JSON;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.chancery.engine.api.integrity.IntegrityService.PeerComparison;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/**
 * Compares state hashes across a cluster. Each standby sends its recent hashes to the leader, which responds with its
 * own, and both compare the largest ledger size they have in common. The leader thus has a result for every node, and
 * each standby has one for the leader. Thread-safe.
 */
public final class StateHashExchange {

    private static final Logger LOG = LoggerFactory.getLogger(StateHashExchange.class);
    private static final String TOPIC = "state-hash";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RESULT_TTL = Duration.ofMinutes(1);

    private final ClusterMessaging members;
    private final Supplier<List<StateHash>> localStates;
    private final InstantSource clock;
    private final SortedMap<String, PeerComparison> results = new ConcurrentSkipListMap<>();
    private final Duration interval;
    private long lastRequestNanos;

    /**
     * The hashes sent between nodes.
     *
     * @param states the sender's recent states, newest last
     */
    private record Message(String node, List<StateHash> states) {}

    /**
     * @param localStates hashes of this node's recent states, newest last
     * @param interval minimum time between two requests to the leader
     */
    public StateHashExchange(
            ClusterMessaging members, Supplier<List<StateHash>> localStates, InstantSource clock, Duration interval) {
        this.members = members;
        this.localStates = localStates;
        this.clock = clock;
        this.interval = interval;
        this.lastRequestNanos = System.nanoTime() - interval.toNanos();
        members.registerHandler(TOPIC, this::handleRequest);
    }

    private byte[] handleRequest(byte[] request) {
        compare(decode(request));
        return encode();
    }

    /**
     * Compares with the leader, unless this node is the leader or the interval has not elapsed.
     *
     * @return the tables that this comparison found to differ
     */
    public synchronized List<String> compareWithLeader() {
        Optional<String> leader = members.leader().filter(name -> !name.equals(members.self()));
        if (leader.isEmpty() || System.nanoTime() - lastRequestNanos < interval.toNanos()) {
            return List.of();
        }
        lastRequestNanos = System.nanoTime();
        try {
            return compare(decode(members.request(leader.get(), TOPIC, encode(), REQUEST_TIMEOUT)));
        } catch (LedgerException e) {
            LOG.debug("{} did not report its state hash", leader.get(), e);
            return List.of();
        }
    }

    /** Returns the last minute's results by node name. Older ones expire, since a former leader gets no updates. */
    public SortedMap<String, PeerComparison> recentResults() {
        results.values().removeIf(result -> result.at().isBefore(clock.instant().minus(RESULT_TTL)));
        return new TreeMap<>(results);
    }

    private List<String> compare(Message other) {
        Optional<StateHash> local = localStates.get().stream()
                .filter(state -> findBySize(state.size(), other).isPresent())
                .max(Comparator.comparingLong(StateHash::size));
        if (local.isEmpty()) {
            return List.of();
        }
        long size = local.get().size();
        List<String> tables =
                local.get().differingTables(findBySize(size, other).orElseThrow());
        PeerComparison before = results.put(other.node(), new PeerComparison(size, clock.instant(), tables));
        if (!tables.isEmpty() && (before == null || before.isConsistent())) {
            LOG.error(
                    "After {} leaves the state of {} does not match this node ({}): they differ in {}",
                    size,
                    other.node(),
                    members.self(),
                    String.join(", ", tables));
        }
        return tables;
    }

    private static Optional<StateHash> findBySize(long size, Message other) {
        return other.states().stream().filter(state -> state.size() == size).findFirst();
    }

    private byte[] encode() {
        return JSON.writeValueAsBytes(new Message(members.self(), localStates.get()));
    }

    private static Message decode(byte[] text) {
        try {
            return JSON.readValue(text, new TypeReference<>() {});
        } catch (JacksonException e) {
            throw new LedgerException.Unavailable("another node's state cannot be read", e);
        }
    }
}
