package org.chancery.ledger;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A ledger error. Each subclass states what happened, whether anything changed and what the caller can do. */
public abstract sealed class LedgerException extends RuntimeException {

    private LedgerException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** No majority of voters responds. Nothing was changed; the append can be retried later. */
    public static final class NoQuorum extends LedgerException {
        public NoQuorum(String detail) {
            super("No quorum: nothing was changed, try again later (" + detail + ")", null);
        }
    }

    /** Leadership changed since the caller read its state. Nothing was changed; catch up and decide again. */
    public static final class StaleTerm extends LedgerException {
        public StaleTerm(long decidedIn, long current) {
            super(
                    "Decided in term " + decidedIn + " but the group is in term " + current
                            + ": nothing was changed, decide again",
                    null);
        }
    }

    /**
     * The append timed out, and the record may or may not be committed. After a later append succeeds,
     * {@link Ledger#find} gives the outcome. Never retry blindly under a new id.
     */
    public static final class UnknownOutcome extends LedgerException {
        private final UUID recordId;

        public UnknownOutcome(UUID recordId, @Nullable Throwable cause) {
            super("Outcome of record " + recordId + " is not known yet: look it up by this id before retrying", cause);
            this.recordId = recordId;
        }

        public UUID recordId() {
            return recordId;
        }
    }

    /** The entry is longer than the log accepts. Nothing was changed; a retry cannot succeed. */
    public static final class TooLarge extends LedgerException {
        public TooLarge(String part, long size, long max) {
            super(
                    "The " + part + " part has " + size + " bytes, at most " + max
                            + " are accepted; nothing was changed",
                    null);
        }
    }

    /** The entry breaks a rule of the consortium. Nothing was changed. */
    public static final class Invalid extends LedgerException {
        private final transient Violation violation;

        public Invalid(Violation violation) {
            super("The entry is invalid, and nothing was changed. " + violation, null);
            this.violation = violation;
        }

        public Violation violation() {
            return violation;
        }
    }

    /** A file of the permanent store is damaged. The node refuses to start. */
    public static final class DamagedStore extends LedgerException {
        private final String file;
        private final long offset;

        public DamagedStore(String file, long offset, String description, String remedy) {
            super("Damaged ledger store: " + file + " at byte " + offset + ": " + description + ". " + remedy, null);
            this.file = file;
            this.offset = offset;
        }

        public String file() {
            return file;
        }

        public long offset() {
            return offset;
        }
    }

    /** A private part cannot be decrypted: it was altered, or this node lacks the key. */
    public static final class Unreadable extends LedgerException {
        public Unreadable(String description, @Nullable Throwable cause) {
            super(description, cause);
        }
    }

    /** The node is closed or could not be started. */
    public static final class Unavailable extends LedgerException {
        public Unavailable(String description) {
            super(description, null);
        }

        public Unavailable(String description, @Nullable Throwable cause) {
            super(description, cause);
        }
    }
}
