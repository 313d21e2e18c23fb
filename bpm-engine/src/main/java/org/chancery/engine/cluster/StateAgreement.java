package org.chancery.engine.cluster;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.chancery.engine.Integrity.Agreement;
import org.chancery.engine.StateHash;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares state hashes across a cluster. Each standby sends its recent hashes to the leader, which responds with its
 * own, and both compare the largest ledger size they have in common. The leader thus has a result for every node, and
 * each standby has one for the leader. Thread-safe.
 */
public final class StateAgreement {

    private static final Logger LOG = LoggerFactory.getLogger(StateAgreement.class);
    private static final String TOPIC = "state-hash";
    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final Duration LASTING = Duration.ofMinutes(1);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Members members;
    private final Supplier<List<StateHash>> own;
    private final InstantSource clock;
    private final SortedMap<String, Agreement> found = new ConcurrentSkipListMap<>();
    private final Duration interval;
    private long asked;

    /**
     * The hashes sent between nodes.
     *
     * @param states the sender's recent states, newest last
     */
    private record Told(String node, List<StateHash> states) {}

    /**
     * @param own hashes of this node's recent states, newest last
     * @param interval minimum time between two requests to the leader
     */
    public StateAgreement(Members members, Supplier<List<StateHash>> own, InstantSource clock, Duration interval) {
        this.members = members;
        this.own = own;
        this.clock = clock;
        this.interval = interval;
        this.asked = System.nanoTime() - interval.toNanos();
        members.answer(TOPIC, this::answer);
    }

    private byte[] answer(byte[] question) {
        compare(read(question));
        return write();
    }

    /**
     * Compares with the leader, unless this node is the leader or the interval has not elapsed.
     *
     * @return the tables that this comparison found to differ
     */
    public synchronized List<String> ask() {
        Optional<String> leader = members.leader().filter(name -> !name.equals(members.self()));
        if (leader.isEmpty() || System.nanoTime() - asked < interval.toNanos()) {
            return List.of();
        }
        asked = System.nanoTime();
        try {
            return compare(read(members.ask(leader.get(), TOPIC, write(), ANSWER)));
        } catch (LedgerException away) {
            LOG.debug("{} did not report its state hash", leader.get(), away);
            return List.of();
        }
    }

    /** Returns the last minute's results by node name. Older ones expire, since a former leader gets no updates. */
    public SortedMap<String, Agreement> found() {
        found.values().removeIf(one -> one.at().isBefore(clock.instant().minus(LASTING)));
        return new TreeMap<>(found);
    }

    private List<String> compare(Told other) {
        Optional<StateHash> mine = own.get().stream()
                .filter(state -> of(state.size(), other).isPresent())
                .max(Comparator.comparingLong(StateHash::size));
        if (mine.isEmpty()) {
            return List.of();
        }
        long size = mine.get().size();
        List<String> tables = mine.get().differing(of(size, other).orElseThrow());
        Agreement before = found.put(other.node(), new Agreement(size, clock.instant(), tables));
        if (!tables.isEmpty() && (before == null || before.agrees())) {
            LOG.error(
                    "After {} leaves the state of {} does not match this node ({}): they differ in {}",
                    size,
                    other.node(),
                    members.self(),
                    String.join(", ", tables));
        }
        return tables;
    }

    private static Optional<StateHash> of(long size, Told other) {
        return other.states().stream().filter(state -> state.size() == size).findFirst();
    }

    private byte[] write() {
        try {
            return JSON.writeValueAsBytes(new Told(members.self(), own.get()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Told read(byte[] text) {
        try {
            return JSON.readValue(text, new TypeReference<>() {});
        } catch (IOException e) {
            throw new LedgerException.Unavailable("another node's state cannot be read", e);
        }
    }
}
