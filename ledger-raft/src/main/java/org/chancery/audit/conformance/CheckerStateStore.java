package org.chancery.audit.conformance;

import java.util.Optional;
import org.chancery.ledger.LedgerException;

/**
 * A persistent key-value store for conformance checker state. After a witness restart it is available to a new checker
 * with the same {@linkplain ConformanceChecker#rulesVersion rules version}. Values are authenticated: they cannot be
 * altered without the witness's key.
 *
 * <p>Thread-safe. {@link LedgerException.Unavailable} means that the disk or the log is temporarily unavailable;
 * nothing is lost and the call can be retried.
 */
public interface CheckerStateStore {

    /** Returns the latest value stored under this name, if any. */
    Optional<byte[]> get(String name);

    /** Stores or replaces a value. It becomes durable when the witness next saves its state. */
    void put(String name, byte[] value);

    /**
     * Reads an already checked entry from the log again. The log is untrusted, so the checker must verify the result.
     *
     * @param leaf its index, less than the number of entries checked
     */
    byte[] entry(long leaf);

    /** The saved state and the log disagree, so one has changed since it was checked. Triggers a full replay. */
    final class StateMismatchException extends RuntimeException {

        public StateMismatchException(String message) {
            super(message);
        }
    }
}
