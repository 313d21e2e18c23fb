package org.chancery.engine.cases;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Does the work behind an anonymous guess once per key. A caller who repeats the guess, even in parallel, then cannot add
 * up its time and learn something about the record. Other keys do not wait. Thread-safe.
 */
final class OnceOnlyCache<K, V> {

    private static final int MAX_ENTRIES = 50_000;

    private final SequencedMap<K, CompletableFuture<V>> entries = new LinkedHashMap<>();

    /** Throws what the loader throws, and keeps no failure. */
    V get(K key, Supplier<V> loader) {
        CompletableFuture<V> created = new CompletableFuture<>();
        CompletableFuture<V> entry = putIfAbsent(key, created);
        if (entry == created) {
            created.completeAsync(loader, Runnable::run);
        }
        try {
            return entry.join();
        } catch (CompletionException failure) {
            remove(key, entry);
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    private synchronized CompletableFuture<V> putIfAbsent(K key, CompletableFuture<V> created) {
        CompletableFuture<V> entry = entries.computeIfAbsent(key, absent -> created);
        if (entries.size() > MAX_ENTRIES) {
            entries.pollFirstEntry();
        }
        return entry;
    }

    private synchronized void remove(K key, CompletableFuture<V> entry) {
        entries.remove(key, entry);
    }
}
