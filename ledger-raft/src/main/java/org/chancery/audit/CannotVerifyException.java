package org.chancery.audit;

/** A verification could not be performed. The reason is a message bundle key. */
final class CannotVerifyException extends Exception {

    private final String key;
    private final transient Object[] values;

    CannotVerifyException(String key, Object... values) {
        super(key);
        this.key = key;
        this.values = values;
    }

    /** Returns the localised reason. */
    String describe(VerifierMessages messages) {
        return messages.format(key, values);
    }
}
