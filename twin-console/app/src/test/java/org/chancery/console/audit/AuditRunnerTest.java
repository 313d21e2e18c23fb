package org.chancery.console.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.integrity.AuditReport;
import org.chancery.engine.api.node.Engine;
import org.junit.jupiter.api.Test;

class AuditRunnerTest {

    private static final Actor AUDITOR = new Actor("p-1", "audit", Set.of(Actor.Role.AUDITOR), Set.of());
    private static final Instant NOW = Instant.parse("2026-11-23T01:00:00Z");

    private final BlockingQueue<AuditRunner.Outcome> outcomes = new LinkedBlockingQueue<>();
    private Supplier<AuditReport> audit;

    private final Engine engine = (Engine) Proxy.newProxyInstance(
            Engine.class.getClassLoader(), new Class<?>[] {Engine.class}, (proxy, called, args) -> audit.get());
    private final AuditRunner runner = new AuditRunner(Clock.fixed(NOW, ZoneOffset.UTC));

    @Test
    void secondAuditIsRejectedUntilTheFirstEnds() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        audit = () -> {
            try {
                end.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            throw new EngineException.NoQuorum(null);
        };
        assertThat(runner.start(engine, AUDITOR, outcomes::add)).isEmpty();
        assertThat(runner.start(engine, AUDITOR, outcomes::add)).contains(NOW);
        end.countDown();
        assertThat(outcomes.poll(60, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        AuditRunner.Outcome.Failed.class,
                        outcome -> assertThat(outcome.cause()).isInstanceOf(EngineException.NoQuorum.class));
        assertThat(runner.start(engine, AUDITOR, outcomes::add)).isEmpty();
        assertThat(outcomes.poll(60, TimeUnit.SECONDS)).isNotNull();
        assertThat(outcomes).isEmpty();
    }

    @Test
    void errorEndsTheAuditAndIsReported() throws Exception {
        audit = () -> {
            throw new StackOverflowError();
        };
        for (int i = 0; i < 2; i++) {
            assertThat(runner.start(engine, AUDITOR, outcomes::add)).isEmpty();
            assertThat(outcomes.poll(60, TimeUnit.SECONDS))
                    .isInstanceOfSatisfying(
                            AuditRunner.Outcome.Failed.class,
                            outcome -> assertThat(outcome.cause()).hasCauseInstanceOf(StackOverflowError.class));
        }
    }
}
