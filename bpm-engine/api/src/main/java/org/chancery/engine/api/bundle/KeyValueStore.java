package org.chancery.engine.api.bundle;

import java.util.Locale;
import java.util.Optional;

/**
 * Named maps (here called registers) and counters that service task handlers share across cases, such as reserved company names and issued
 * numbers. They are replicated like the engine's own rows, so a failover neither loses an entry nor issues a number
 * twice. They hold no personal data.
 *
 * <p>All calls run in the handler's transaction. The database resolves concurrent writes: the later transaction fails
 * and sees the earlier one's entry when retried.
 */
public interface KeyValueStore {

    /** Maximum length of a register key or counter name, in UTF-16 code units. */
    int MAX_KEY_LENGTH = 255;

    /** Returns the value stored under a key in a register, if any. */
    Optional<String> find(String register, String key);

    /**
     * Stores a value unless the key is taken.
     *
     * @param register at most 64 characters
     * @param key at most {@link #MAX_KEY_LENGTH} characters; keys derived from user input must be validated when it is
     *     entered
     * @param value at most 1,000 characters
     * @return false, with nothing changed, if the key is taken
     */
    boolean putIfAbsent(String register, String key, String value);

    /** Returns the last number issued by a counter, or 0 if none. In an additional shard, it may lag. */
    long current(String counter);

    /**
     * Issues a counter's next number, starting at 1. Numbers are never repeated.
     *
     * @param counter at most {@link #MAX_KEY_LENGTH} characters
     */
    long next(String counter);

    /**
     * Stores a value under a new key: the prefix, then the next number of the register's counter, in six or more digits.
     *
     * @return the key; empty if it is taken
     */
    default Optional<String> issue(String register, String prefix, String value) {
        String key = numberedKey(prefix, next(register));
        return putIfAbsent(register, key, value) ? Optional.of(key) : Optional.empty();
    }

    /** Returns the key that {@link #issue} uses for a number. */
    static String numberedKey(String prefix, long number) {
        return prefix + String.format(Locale.ROOT, "%06d", number);
    }
}
