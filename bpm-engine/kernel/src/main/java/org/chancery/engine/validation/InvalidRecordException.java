package org.chancery.engine.validation;

import org.chancery.ledger.Violation;

/** Thrown by a rule that a record breaks. */
final class InvalidRecordException extends Exception {

    private final transient Violation violation;

    InvalidRecordException(Violation.Rule rule, String detail) {
        super(detail, null, false, false);
        violation = new Violation(rule, detail);
    }

    static void require(boolean condition, Violation.Rule rule, String detail) throws InvalidRecordException {
        if (!condition) {
            throw new InvalidRecordException(rule, detail);
        }
    }

    Violation violation() {
        return violation;
    }
}
