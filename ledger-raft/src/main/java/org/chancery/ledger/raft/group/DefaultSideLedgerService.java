package org.chancery.ledger.raft.group;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.log.ReceiptFactory;
import org.chancery.ledger.raft.consensus.LedgerReplica;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.storage.SideLedgerProgress.IndexedAnchor;
import org.chancery.ledger.raft.voter.SideLedgerRegistry;
import org.chancery.ledger.raft.voter.VoterSlot;

/** Provides the side ledgers of one voter, across restarts of that voter. */
final class DefaultSideLedgerService implements SideLedgerService {

    /** Topic for checking whether a member can create a side ledger now. */
    private static final String TOPIC = "side-ledgers";

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** Longer, because every member must respond, even a busy one. */
    private static final Duration SHARD_PROBE_TIMEOUT = Duration.ofSeconds(5);

    private final VoterSlot slot;
    private final LocalVoterGroup group;
    private final Map<String, Ledger> ledgers = new ConcurrentHashMap<>();

    DefaultSideLedgerService(VoterSlot slot, LocalVoterGroup group) {
        this.slot = slot;
        this.group = group;
        slot.rpc().registerHandler(TOPIC, request -> new byte[] {(byte) (canCreate() ? 1 : 0)});
    }

    private boolean canCreate() {
        return slot.running()
                .filter(running -> running.sideLedgers().tracker().isInitialized())
                .isPresent();
    }

    private SideLedgerRegistry registry() {
        return slot.requireRunning().sideLedgers();
    }

    @Override
    public SortedMap<String, Status> all() {
        SortedMap<String, Status> all = new TreeMap<>();
        SideLedgerRegistry registry = registry();
        registry.replicas().keySet().forEach(name -> {
            String log = registry.origin(name);
            all.put(
                    name,
                    new Status(
                            log,
                            registry.keys(name),
                            registry.tracker().latestAnchor(log).map(IndexedAnchor::anchor),
                            registry.tracker().anchorError(log),
                            registry.isShard(name)));
        });
        return all;
    }

    @Override
    public Optional<Ledger> ledger(String name) {
        SideLedgerRegistry registry = registry();
        return registry.replica(name)
                .map(replica -> ledgers.computeIfAbsent(
                        name,
                        first -> registry.isShard(name)
                                ? new ShardLedger(slot, name, group)
                                : new SideLedger(slot, name, group)));
    }

    @Override
    public Map<String, Object> addLedgerFields(String name) {
        List<String> voters = initialVoters(name);
        long ready =
                voters.stream().filter(voter -> canCreate(voter, PROBE_TIMEOUT)).count();
        if (ready <= voters.size() / 2) {
            throw new LedgerException.NoQuorum(ready + " of " + voters.size() + " nodes can create another ledger now");
        }
        return Map.of("name", name, "voters", voters);
    }

    @Override
    public Map<String, Object> addShardFields(String name) {
        List<String> voters = initialVoters(name);
        List<String> unavailable = voters.stream()
                .filter(voter -> !canCreate(voter, SHARD_PROBE_TIMEOUT))
                .toList();
        if (!unavailable.isEmpty()) {
            throw new LedgerException.NoQuorum(
                    "adding a shard requires all nodes, and these are unreachable or not ready: "
                            + String.join(", ", unavailable));
        }
        return Map.of("name", name, "voters", voters, SHARD, true);
    }

    private List<String> initialVoters(String name) {
        RaftMembership members = slot.requireRunning().voter().membership();
        if (!name.matches(NAME_PATTERN) || members.sideOrigin(name).equals(members.origin())) {
            throw new IllegalArgumentException("invalid ledger name '" + name + "': " + NAME_PATTERN);
        }
        return members.peers().stream().map(peer -> peer.getId().toString()).toList();
    }

    /** Returns false if the voter does not respond in time. */
    private boolean canCreate(String voter, Duration timeout) {
        try {
            return voter.equals(slot.id())
                    ? canCreate()
                    : slot.rpc().request(voter, TOPIC, new byte[0], timeout)[0] == 1;
        } catch (LedgerException.Unavailable unreachable) {
            return false;
        }
    }

    @Override
    public List<SideLedgerAnchor> pendingAnchors() {
        return registry().tracker().pendingAnchors();
    }

    @Override
    public Optional<Receipt> receipt(String name, long index) {
        SideLedgerRegistry registry = registry();
        LedgerReplica side = registry.replica(name)
                .filter(known -> index >= 0 && index < known.store().size())
                .orElseThrow(() -> new IllegalArgumentException("no entry " + index + " of a ledger " + name));
        return registry.tracker()
                .latestAnchor(registry.origin(name))
                .filter(newest -> index < newest.anchor().head().size())
                .map(newest -> ReceiptFactory.ofSideLedger(
                        side.store(),
                        index,
                        newest.anchor(),
                        group.ledger(slot.id()).receipt(newest.leaf())));
    }
}
