package org.chancery.ledger.raft;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.log.Receipts;
import org.chancery.ledger.raft.Followed.Placed;

/** Provides the side ledgers of one voter, across restarts of that voter. */
final class VoterSides implements SideLedgers {

    /** Topic for checking whether a member can create a side ledger now. */
    private static final String TOPIC = "side-ledgers";

    /** Separate topic for shards, which an older version would treat as plain side ledgers. */
    private static final String SHARDS = "shards";

    private static final Duration SHORTLY = Duration.ofSeconds(1);

    /** Longer, because every member must respond, even a busy one. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final VoterSlot slot;
    private final LocalGroup group;
    private final Map<String, Ledger> ledgers = new ConcurrentHashMap<>();

    VoterSides(VoterSlot slot, LocalGroup group) {
        this.slot = slot;
        this.group = group;
        for (String topic : List.of(TOPIC, SHARDS)) {
            slot.questions().answer(topic, question -> new byte[] {(byte) (canBegin() ? 1 : 0)});
        }
    }

    private boolean canBegin() {
        return slot.running()
                .filter(running -> running.sides().following().isOn())
                .isPresent();
    }

    private Sides sides() {
        return slot.required().sides();
    }

    @Override
    public SortedMap<String, Standing> all() {
        SortedMap<String, Standing> all = new TreeMap<>();
        Sides sides = sides();
        sides.members().keySet().forEach(name -> {
            String log = sides.origin(name);
            all.put(
                    name,
                    new Standing(
                            log,
                            sides.keys(name),
                            sides.following().anchor(log).map(Placed::anchor),
                            sides.following().trouble(log),
                            sides.isShard(name)));
        });
        return all;
    }

    @Override
    public Optional<Ledger> ledger(String name) {
        Sides sides = sides();
        return sides.member(name)
                .map(kept -> ledgers.computeIfAbsent(
                        name,
                        first -> sides.isShard(name)
                                ? new ShardLedger(slot, name, group)
                                : new SideLedger(slot, name, group)));
    }

    @Override
    public Map<String, Object> told(String name) {
        List<String> voters = founders(name);
        long ready =
                voters.stream().filter(voter -> canBegin(voter, TOPIC, SHORTLY)).count();
        if (ready <= voters.size() / 2) {
            throw new LedgerException.NoQuorum(ready + " of " + voters.size() + " nodes can create another ledger now");
        }
        return Map.of("name", name, "voters", voters);
    }

    @Override
    public Map<String, Object> toldOfShard(String name) {
        List<String> voters = founders(name);
        List<String> lacking = voters.stream()
                .filter(voter -> !canBegin(voter, SHARDS, PATIENCE))
                .toList();
        if (!lacking.isEmpty()) {
            throw new LedgerException.NoQuorum("adding a shard requires all nodes, and these are unreachable or run an older"
                    + " version: " + String.join(", ", lacking));
        }
        return Map.of("name", name, "voters", voters, SHARD, true);
    }

    private List<String> founders(String name) {
        Membership members = slot.required().voter().membership();
        if (!name.matches(NAME) || members.sideOrigin(name).equals(members.origin())) {
            throw new IllegalArgumentException("invalid ledger name '" + name + "': " + NAME);
        }
        return members.peers().stream().map(peer -> peer.getId().toString()).toList();
    }

    /** Returns false for an older version, which has no handler for the topic. */
    private boolean canBegin(String voter, String topic, Duration patience) {
        try {
            return voter.equals(slot.id())
                    ? canBegin()
                    : slot.questions().ask(voter, topic, new byte[0], patience)[0] == 1;
        } catch (LedgerException.Unavailable away) {
            return false;
        }
    }

    @Override
    public List<Anchor> due() {
        return sides().following().due();
    }

    @Override
    public Optional<Receipt> receipt(String name, long index) {
        Sides sides = sides();
        LedgerMember side = sides.member(name)
                .filter(known -> index >= 0 && index < known.store().size())
                .orElseThrow(() -> new IllegalArgumentException("no entry " + index + " of a ledger " + name));
        return sides.following()
                .anchor(sides.origin(name))
                .filter(newest -> index < newest.anchor().head().size())
                .map(newest -> Receipts.ofSide(
                        side.store(),
                        index,
                        newest.anchor(),
                        group.ledger(slot.id()).receipt(newest.leaf())));
    }
}
