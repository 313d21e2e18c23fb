package org.chancery.ledger;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores one secret key per data subject in a small replicated store, separate from the ledger and its backups. The
 * caller defines subject ids: one person may have a different id and key in every case.
 *
 * <p>Erasure is physical: before {@link #erase} returns, the store's Raft log is purged up to the deletion and its
 * snapshot is rewritten, or the result lists the members that have yet to do so. All methods are thread-safe and work
 * on any member. Writes wait for a quorum and throw the same errors as {@link Ledger#append}.
 */
public interface SubjectKeyStore {

    /** Maximum keys created per call, which keeps an entry far smaller than a Raft log segment. */
    int MAX_BATCH_SIZE = 1_000;

    /** Returns the subject's 256-bit key, creating it on first use. Fails if the key was erased. */
    default byte[] create(String subjectId) {
        return Objects.requireNonNull(createAll(List.of(subjectId)).get(subjectId));
    }

    /**
     * Returns the subjects' 256-bit keys by id, creating the missing ones atomically. None is created if any of the
     * keys was erased.
     *
     * @throws IllegalStateException if a key was erased
     */
    Map<String, byte[]> createAll(Collection<String> subjectIds);

    /** Returns the subject's key; empty if it never existed or was erased. */
    Optional<byte[]> find(String subjectId);

    /**
     * Like {@link #find}, for hot paths: a member queries the leader once for a missing key, and afterwards checks only
     * locally.
     *
     * @throws LedgerException.NoQuorum if the key is missing locally and its existence cannot be determined
     */
    default Optional<byte[]> findCached(String subjectId) {
        return find(subjectId);
    }

    /** Returns whether the subject's key existed and was erased. */
    boolean isErased(String subjectId);

    /**
     * Erases one key.
     *
     * @return {@link PurgeResult#pending} of {@link #eraseAll}
     */
    default List<String> erase(String subjectId) {
        return eraseAll(List.of(subjectId)).pending();
    }

    /**
     * Erases the keys permanently, whether or not they exist: these subjects never get a key again. Idempotent; each
     * call queries the members again.
     */
    PurgeResult eraseAll(Collection<String> subjectIds);

    /**
     * The progress of an erasure across the group.
     *
     * @param purged members with no remaining copy in any file, in group order
     * @param pending offline or slow members that may still hold a copy; each purges it on catching up. The operator
     *     must destroy moved directories and backups.
     */
    record PurgeResult(List<String> purged, List<String> pending) {

        public PurgeResult {
            purged = List.copyOf(purged);
            pending = List.copyOf(pending);
        }
    }
}
