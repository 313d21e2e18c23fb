package org.chancery.ledger;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The application's rules for the entries of a ledger that has a {@link MemberRoster}. Every voter runs one, before an
 * entry becomes a leaf. A verdict must depend only on the entry, the roster and the leaves before it: a voter that decides
 * differently from the others gets a different log.
 *
 * <p>Called by one thread at a time. A local failure, such as a full disk, must throw {@link
 * LedgerException.Unavailable}, which stops the voter. It must never be reported as a violation.
 */
public interface EntryValidator extends AutoCloseable {

    /** The application's provider, loaded with {@link java.util.ServiceLoader}. */
    interface Factory {

        /** Returns whether its validators implement this version of the rules; see {@link MemberRoster#rules}. */
        boolean supports(int rules);

        /**
         * Opens a validator with the state that was last saved, or with none if that does not match the leaves.
         *
         * @param directory for the state, which can be rebuilt from the leaves
         * @param roster the one in force; a new roster gets a new validator
         * @param leaves returns an accepted leaf; empty beyond the end of the log
         */
        EntryValidator open(
                Path directory, MemberRoster roster, GroupCipher cipher, LongFunction<Optional<Leaf>> leaves);
    }

    /** Returns the number of leaves that the state includes, which is the index of the next one. */
    long size();

    /** Adds the next leaf, which is already in the log, to the state. */
    void replay(Leaf leaf);

    /**
     * Validates the next leaf, and adds it to the state if it is valid. After a violation, the state may have returned to
     * the last {@link #save}.
     */
    Optional<Violation> validate(Leaf candidate);

    /**
     * Finds the violations that another member could cause through a command, without changing the state. An honest
     * leader does not propose such an entry, so that it cannot be made to look like a liar.
     */
    Optional<Violation> precheck(Leaf candidate);

    /** Returns whether the records so far allow the erasure of a subject key. */
    boolean isErasable(String subjectId);

    /** Stores the state. All its leaves are durable. */
    void save();

    @Override
    void close();
}
