package org.chancery.features.city.twin;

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
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.TreeHead;

/**
 * An in-memory side ledger shared by several nodes. Implements only what the twin uses, without encryption or
 * anchoring.
 */
public final class FakeSideLedger {

    /** A failure to inject into the next append. */
    public enum AppendFailure {
        ANSWER_LOST,
        ENTRY_LOST
    }

    private final List<Leaf> leaves = new ArrayList<>();
    private final Map<UUID, AppendResult> byId = new HashMap<>();
    private final List<Ledger.CommitListener> listeners = new CopyOnWriteArrayList<>();
    private final List<AppendFailure> failures = new ArrayList<>();
    private final FakeHouseholdKeys keys = new FakeHouseholdKeys();
    private Optional<String> leader = Optional.empty();
    private long term;
    private long readCount;

    public FakeHouseholdKeys keys() {
        return keys;
    }

    /** Sets the leader; empty simulates loss of quorum. */
    public synchronized void setLeader(Optional<String> node) {
        leader = node;
        term++;
    }

    public synchronized void injectFailure(AppendFailure next) {
        failures.add(next);
    }

    public synchronized List<Leaf> leaves() {
        return List.copyOf(leaves);
    }

    /** Returns the number of leaves that the nodes have read sequentially. */
    public synchronized long readCount() {
        return readCount;
    }

    /**
     * Truncates the log, as a power cut or an old backup would.
     *
     * @return the removed leaves
     */
    public synchronized List<Leaf> truncateTo(int size) {
        List<Leaf> lost = List.copyOf(leaves.subList(size, leaves.size()));
        leaves.subList(size, leaves.size()).clear();
        lost.forEach(leaf -> byId.remove(leaf.id()));
        return lost;
    }

    /** Appends an entry directly, bypassing the twin. */
    public synchronized AppendResult put(LedgerEntry entry) {
        if (!byId.containsKey(entry.id())) {
            Leaf leaf = new Leaf(leaves.size(), term, entry.id(), entry.publicPart(), entry.privatePart());
            leaves.add(leaf);
            byId.put(entry.id(), new AppendResult(entry.id(), leaf.index(), term));
            listeners.forEach(listener -> listener.onCommit(leaf));
        }
        return byId.get(entry.id());
    }

    public SideLedgerService of(String node) {
        Ledger ledger = stub(Ledger.class, (method, arguments) -> invoke(node, method, arguments));
        return stub(SideLedgerService.class, (method, arguments) -> switch (method) {
            case "ledger" -> Optional.of(ledger);
            case "all" -> new TreeMap<>();
            case "receipt" -> Optional.empty();
            default -> throw new UnsupportedOperationException(method);
        });
    }

    private synchronized Object invoke(String node, String method, Object[] arguments) {
        return switch (method) {
            case "append" -> append(node, (LedgerEntry) arguments[0], (long) arguments[1]);
            case "writableTerm" -> leader.filter(node::equals).map(leading -> term);
            case "find" -> Optional.ofNullable(byId.get(arguments[0]));
            case "head" -> head();
            case "leaf" -> leaves.get((int) (long) arguments[0]);
            case "leaves" -> {
                readCount += (long) arguments[1] - (long) arguments[0];
                yield List.copyOf(leaves.subList((int) (long) arguments[0], (int) (long) arguments[1]));
            }
            case "subscribe" -> {
                listeners.add((Ledger.CommitListener) arguments[0]);
                yield (long) leaves.size();
            }
            case "cipher" -> stub(GroupCipher.class, (operation, idAndBytes) -> idAndBytes[1]);
            case "status" -> new LedgerStatus(node, term, leader, leader.isPresent(), true, true, head(), List.of());
            case "disk" -> DiskSpace.unlimited();
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private TreeHead head() {
        return new TreeHead(leaves.size(), new Hash(new byte[Hash.LENGTH]));
    }

    private AppendResult append(String node, LedgerEntry entry, long decidedIn) {
        if (!leader.equals(Optional.of(node)) || decidedIn != term) {
            throw new LedgerException.NoQuorum(node + " does not lead");
        } else if (failures.isEmpty()) {
            return put(entry);
        } else if (failures.removeFirst() == AppendFailure.ANSWER_LOST) {
            put(entry);
        }
        throw new LedgerException.UnknownOutcome(entry.id(), new IllegalStateException("a mishap"));
    }

    private static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.apply(method.getName(), arguments)));
    }
}
