package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OnceOnlyCacheTest {

    private final OnceOnlyCache<String, String> cache = new OnceOnlyCache<>();

    @Test
    void slowLoadIsSharedByItsKeyAndDelaysNoOtherKey() {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<String> slow = new CompletableFuture<>();
        Thread.startVirtualThread(() -> cache.get("a", () -> {
            started.complete(null);
            return slow.join();
        }));
        started.join();

        CompletableFuture<String> second =
                CompletableFuture.supplyAsync(() -> cache.get("a", () -> "again"), Thread::startVirtualThread);
        assertThat(cache.get("b", () -> "other")).isEqualTo("other");
        slow.complete("first");

        assertThat(second.join()).isEqualTo("first");
    }

    @Test
    void failureIsThrownAndNotKept() {
        IllegalStateException failure = new IllegalStateException("unreadable");

        assertThatThrownBy(() -> cache.get("a", () -> {
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(cache.get("a", () -> "read")).isEqualTo("read");
    }
}
