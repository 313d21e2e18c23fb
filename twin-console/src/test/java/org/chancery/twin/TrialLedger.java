package org.chancery.twin;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.chancery.ledger.Committed;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Entry;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.SideLedgers;

/**
 * An in-memory side ledger shared by several nodes. Implements only what the twin uses, without encryption or
 * anchoring.
 */
public final class TrialLedger {

    /** A failure to inject into the next append. */
    public enum Mishap {
        ANSWER_LOST,
        ENTRY_LOST
    }

    private final List<Leaf> leaves = new ArrayList<>();
    private final Map<UUID, Committed> byId = new HashMap<>();
    private final List<Ledger.Follower> followers = new CopyOnWriteArrayList<>();
    private final List<Mishap> mishaps = new ArrayList<>();
    private final TrialKeys keys = new TrialKeys();
    private Optional<String> leader = Optional.empty();
    private long term;
    private long read;

    public TrialKeys keys() {
        return keys;
    }

    /** Sets the leader; empty simulates loss of quorum. */
    public synchronized void lead(Optional<String> node) {
        leader = node;
        term++;
    }

    public synchronized void suffer(Mishap next) {
        mishaps.add(next);
    }

    public synchronized List<Leaf> leaves() {
        return List.copyOf(leaves);
    }

    /** Returns the number of leaves that the nodes have read sequentially. */
    public synchronized long read() {
        return read;
    }

    /**
     * Truncates the log, as a power cut or an old backup would.
     *
     * @return the removed leaves
     */
    public synchronized List<Leaf> cutTo(int size) {
        List<Leaf> lost = List.copyOf(leaves.subList(size, leaves.size()));
        leaves.subList(size, leaves.size()).clear();
        lost.forEach(leaf -> byId.remove(leaf.id()));
        return lost;
    }

    /** Appends an entry directly, bypassing the twin. */
    public synchronized Committed put(Entry entry) {
        if (!byId.containsKey(entry.id())) {
            Leaf leaf = new Leaf(leaves.size(), term, entry.id(), entry.publicPart(), entry.privatePart());
            leaves.add(leaf);
            byId.put(entry.id(), new Committed(entry.id(), leaf.index(), term));
            followers.forEach(follower -> follower.committed(leaf));
        }
        return byId.get(entry.id());
    }

    public SideLedgers of(String node) {
        Ledger ledger = face(Ledger.class, (method, with) -> answer(node, method, with));
        return face(SideLedgers.class, (method, with) -> switch (method) {
            case "ledger" -> Optional.of(ledger);
            case "all" -> new TreeMap<>();
            case "receipt" -> Optional.empty();
            default -> throw new UnsupportedOperationException(method);
        });
    }

    private synchronized Object answer(String node, String method, Object[] with) {
        return switch (method) {
            case "append" -> append(node, (Entry) with[0], (long) with[1]);
            case "writableTerm" -> leader.filter(node::equals).map(leading -> term);
            case "find" -> Optional.ofNullable(byId.get(with[0]));
            case "head" -> head();
            case "leaf" -> leaves.get((int) (long) with[0]);
            case "leaves" -> {
                read += (long) with[1] - (long) with[0];
                yield List.copyOf(leaves.subList((int) (long) with[0], (int) (long) with[1]));
            }
            case "follow" -> {
                followers.add((Ledger.Follower) with[0]);
                yield (long) leaves.size();
            }
            case "cipher" -> face(GroupCipher.class, (sealOrOpen, idAndBytes) -> idAndBytes[1]);
            case "status" -> new LedgerStatus(node, term, leader, leader.isPresent(), true, true, head(), List.of());
            case "disk" -> DiskSpace.unlimited();
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private Head head() {
        return new Head(leaves.size(), new Hash(new byte[Hash.LENGTH]));
    }

    private Committed append(String node, Entry entry, long decidedIn) {
        if (!leader.equals(Optional.of(node)) || decidedIn != term) {
            throw new LedgerException.NoQuorum(node + " does not lead");
        } else if (mishaps.isEmpty()) {
            return put(entry);
        } else if (mishaps.removeFirst() == Mishap.ANSWER_LOST) {
            put(entry);
        }
        throw new LedgerException.UnknownOutcome(entry.id(), new IllegalStateException("a mishap"));
    }

    private static <T> T face(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, with) -> answers.apply(method.getName(), with)));
    }
}
