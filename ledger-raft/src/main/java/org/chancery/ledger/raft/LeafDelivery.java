package org.chancery.ledger.raft;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger.Follower;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers each new leaf of a voter to the local caller waiting for it, or else to the commit listener.
 *
 * <p>It survives voter restarts, so the listener stays subscribed. The apply thread holds this object's monitor from
 * storing a leaf until delivering it; {@link #follow} takes the same monitor, so no leaf is missed.
 */
final class LeafDelivery {

    private static final Logger LOG = LoggerFactory.getLogger(LeafDelivery.class);

    private final Map<UUID, AwaitedAppend> awaited = new ConcurrentHashMap<>();
    private volatile Optional<Follower> follower = Optional.empty();

    synchronized long follow(Follower newFollower, LongSupplier size) {
        long from = size.getAsLong();
        follower = Optional.of(newFollower);
        return from;
    }

    /** Returns the pending append for this record. If it is new, sets the flag, and the caller must propose it. */
    AwaitedAppend await(UUID id, AtomicBoolean begun) {
        return awaited.computeIfAbsent(id, missing -> {
            begun.set(true);
            return new AwaitedAppend();
        });
    }

    /** Removes an abandoned append, so that its leaf, if committed, goes to the listener. */
    void forget(UUID id, AwaitedAppend wait) {
        awaited.remove(id, wait);
    }

    /** Returns whether no caller wants this record appended any more. */
    boolean withdrawn(UUID id) {
        AwaitedAppend wait = awaited.get(id);
        return wait == null || wait.withdrawn();
    }

    /** Marks the record as proposed just before it enters the log; false if no caller wants it any more. */
    boolean propose(UUID id) {
        AwaitedAppend wait = awaited.get(id);
        return wait != null && wait.propose();
    }

    /** Reverts the mark when another record in the same Raft entry was withdrawn. */
    void notProposed(UUID id) {
        Optional.ofNullable(awaited.get(id)).ifPresent(AwaitedAppend::notProposed);
    }

    /** Delivers a new leaf. Call in leaf order, holding this monitor since before the leaf was stored. */
    void committed(Leaf leaf) {
        AwaitedAppend wait = awaited.remove(leaf.id());
        if (wait == null || !wait.answer(new Committed(leaf.id(), leaf.index(), leaf.term()))) {
            follower.ifPresent(told -> tell(told, leaf));
        }
    }

    /** Completes the append of a record that is already in the log and was delivered earlier. */
    void repeated(Committed committed) {
        Optional.ofNullable(awaited.remove(committed.id())).ifPresent(wait -> wait.answer(committed));
    }

    /** Notifies the listener of a leaf that was appended here on behalf of another member. */
    void passOn(Leaf leaf) {
        follower.ifPresent(told -> tell(told, leaf));
    }

    void refused(UUID id, LedgerException refusal) {
        Optional.ofNullable(awaited.remove(id)).ifPresent(wait -> wait.refuse(refusal));
    }

    /** Calls the listener, whose failures must not stop the log from being applied. */
    private static void tell(Follower told, Leaf leaf) {
        try {
            told.committed(leaf);
        } catch (RuntimeException e) {
            LOG.error("The commit listener failed on leaf {}", leaf.index(), e);
        }
    }
}
