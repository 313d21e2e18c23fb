package org.chancery.ledger.raft.consensus;

import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger.CommitListener;
import org.chancery.ledger.LedgerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers each new leaf of a voter to the local caller waiting for it, or else to the commit listener.
 *
 * <p>It survives voter restarts, so the listener stays subscribed. The apply thread holds this object's monitor from
 * storing a leaf until delivering it; {@link #subscribe} takes the same monitor, so no leaf is missed.
 */
public final class LeafDispatcher {

    private static final Logger LOG = LoggerFactory.getLogger(LeafDispatcher.class);

    private final Map<UUID, PendingAppend> pendingAppends = new ConcurrentHashMap<>();
    private volatile Optional<CommitListener> listener = Optional.empty();

    /** Replaces the commit listener and returns the tree size at that moment. */
    public synchronized long subscribe(CommitListener newListener, LongSupplier size) {
        long from = size.getAsLong();
        listener = Optional.of(newListener);
        return from;
    }

    /** Returns the pending append for this record. If it is new, sets the flag, and the caller must propose it. */
    public PendingAppend register(UUID id, AtomicBoolean created) {
        return pendingAppends.computeIfAbsent(id, missing -> {
            created.set(true);
            return new PendingAppend();
        });
    }

    /** Removes an abandoned append, so that its leaf, if committed, goes to the listener. */
    void unregister(UUID id, PendingAppend pending) {
        pendingAppends.remove(id, pending);
    }

    /** Returns whether no caller wants this record appended any more. */
    boolean isWithdrawn(UUID id) {
        PendingAppend pending = pendingAppends.get(id);
        return pending == null || pending.isWithdrawn();
    }

    /** Marks the record as proposed just before it enters the log; false if no caller wants it any more. */
    boolean markProposed(UUID id) {
        PendingAppend pending = pendingAppends.get(id);
        return pending != null && pending.markProposed();
    }

    /** Reverts the mark when another record in the same Raft entry was withdrawn. */
    void unmarkProposed(UUID id) {
        Optional.ofNullable(pendingAppends.get(id)).ifPresent(PendingAppend::unmarkProposed);
    }

    /** Delivers a new leaf. Call in leaf order, holding this monitor since before the leaf was stored. */
    void onCommitted(Leaf leaf) {
        PendingAppend pending = pendingAppends.remove(leaf.id());
        if (pending == null || !pending.complete(new AppendResult(leaf.id(), leaf.index(), leaf.term()))) {
            listener.ifPresent(target -> notifyListener(target, leaf));
        }
    }

    /** Completes the append of a record that is already in the log and was delivered earlier. */
    void onDuplicate(AppendResult committed) {
        Optional.ofNullable(pendingAppends.remove(committed.id())).ifPresent(pending -> pending.complete(committed));
    }

    /** Notifies the listener of a leaf that was appended here on behalf of another member. */
    public void forwardToListener(Leaf leaf) {
        listener.ifPresent(target -> notifyListener(target, leaf));
    }

    void onRejected(UUID id, LedgerException error) {
        Optional.ofNullable(pendingAppends.remove(id)).ifPresent(pending -> pending.fail(error));
    }

    /** Calls the listener, whose failures must not stop the log from being applied. */
    private static void notifyListener(CommitListener target, Leaf leaf) {
        try {
            target.onCommit(leaf);
        } catch (RuntimeException e) {
            LOG.error("The commit listener failed on leaf {}", leaf.index(), e);
        }
    }
}
