package org.chancery.engine.spi.conformance;

import org.chancery.ledger.Violation;

/** A record breaks a rule of the consortium. The detail must hold no personal data. */
public final class InvalidRecordException extends Exception {
    private final transient Violation violation;

    public InvalidRecordException(Violation.Rule rule, String detail) {
        super(detail, null, false, false);
        violation = new Violation(rule, detail);
    }

    public Violation violation() {
        return violation;
    }

    public static void require(boolean condition, Violation.Rule rule, String otherwise) throws InvalidRecordException {
        if (!condition) {
            throw new InvalidRecordException(rule, otherwise);
        }
    }
}
