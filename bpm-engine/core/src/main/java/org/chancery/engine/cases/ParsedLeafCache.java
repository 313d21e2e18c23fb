package org.chancery.engine.cases;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An LRU cache of parsed leaves, bounded by count and entry size. Large leaves are not cached, because a few of them
 * could use much of the heap.
 */
final class ParsedLeafCache<T> {

    static final int MAX_ENTRIES = 5_000;
    /** Maximum source size of a cached leaf, in bytes. */
    static final int MAX_LENGTH = 64 * 1024;

    private final Map<Long, T> entries = new LinkedHashMap<>(256, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, T> eldest) {
            return size() > MAX_ENTRIES;
        }
    };

    synchronized Optional<T> find(long leaf) {
        return Optional.ofNullable(entries.get(leaf));
    }

    /** @param length the source size in bytes */
    synchronized void put(long leaf, T value, long length) {
        if (length <= MAX_LENGTH) {
            entries.put(leaf, value);
        }
    }
}
