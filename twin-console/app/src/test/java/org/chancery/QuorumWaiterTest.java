package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.junit.jupiter.api.Test;

class QuorumWaiterTest {

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void clusterNodeRepeatsItsStartOnlyOnceThereIsAQuorum() {
        ledger.members(new FakeClusterMessaging("voter-2", new ConcurrentHashMap<>()));
        ledger.quorum(false);
        CompletableFuture.delayedExecutor(1_200, TimeUnit.MILLISECONDS).execute(() -> ledger.quorum(true));

        assertThat(new QuorumWaiter(ledger).retry(this::failAtFirst))
                .as("had a quorum")
                .isTrue();
    }

    @Test
    void singleNodeHasNobodyToWaitFor() {
        assertThatThrownBy(() -> new QuorumWaiter(ledger).retry(this::failAtFirst))
                .isInstanceOf(EngineException.NoQuorum.class);
    }

    private boolean failAtFirst() {
        if (attempts.getAndIncrement() == 0) {
            throw new EngineException.NoQuorum(null);
        }
        return ledger.status().quorum();
    }
}
