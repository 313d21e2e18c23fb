package org.chancery.ledger;

import java.util.Set;
import java.util.TreeSet;

/**
 * A group key rotation was interrupted. No encrypted data is lost: voters that kept their member keys can still decrypt
 * it, and the call can be repeated. A partly distributed generation reaches the other voters then, or at the next
 * start.
 */
public final class IncompleteKeyRotationException extends RuntimeException {

    private final TreeSet<String> replaced;

    /** @param replaced voters whose member key has been replaced, or will be at the next start */
    public IncompleteKeyRotationException(Set<String> replaced, Throwable cause) {
        super(cause.getMessage() == null ? cause.toString() : cause.getMessage(), cause);
        this.replaced = new TreeSet<>(replaced);
    }

    /** Returns the voters whose member key has been replaced, or will be at the next start. */
    public Set<String> replaced() {
        return Set.copyOf(replaced);
    }
}
