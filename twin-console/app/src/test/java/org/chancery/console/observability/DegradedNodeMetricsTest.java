package org.chancery.console.observability;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.chancery.engine.api.integrity.IntegrityService;
import org.chancery.engine.api.integrity.IntegrityService.PeerComparison;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.WitnessService;
import org.chancery.ledger.WitnessStatus;
import org.junit.jupiter.api.Test;

/** Tests the metrics that are 0 on a healthy node, using a node that reports problems. */
class DegradedNodeMetricsTest {

    /** The time of the first leaf; each further leaf is a minute later. */
    private static final Instant START = Instant.parse("2026-11-23T01:00:00Z");

    private final MeterRegistry registry = new SimpleMeterRegistry();

    /** Held in a field, because a gauge has only a weak reference. */
    private Engine engine;

    @Test
    void stuckJobShowsInHealthAndMetrics() {
        engine = stub(Engine.class, Map.of("longestRunningJob", none -> Duration.ofMinutes(3)));
        new NodeMetrics(engine, Tags.empty()).bindTo(registry);

        assertThat(value("chancery.jobs.longest.running")).isEqualTo(180);
        assertThat(new JobsHealthIndicator(engine).health().getStatus().getCode())
                .isEqualTo("DOWN");
    }

    @Test
    void leavesThatAreNotReplayedAndRowsAndNodesThatDifferAreCounted() {
        Map<String, PeerComparison> others = Map.of(
                "voter-2", new PeerComparison(7, START, List.of()),
                "voter-3", new PeerComparison(7, START, List.of("CH_CASE")),
                "voter-4", new PeerComparison(7, START, PeerComparison.UNKNOWN_TABLES));
        IntegrityService.Status found = new IntegrityService.Status(
                Optional.of(START),
                Duration.ZERO,
                90,
                1,
                Optional.empty(),
                new TreeMap<>(others),
                Duration.ZERO,
                false);
        IntegrityService integrity = stub(IntegrityService.class, Map.of("status", none -> found));
        engine = stub(Engine.class, Map.of("replayLag", none -> 5L, "integrity", none -> integrity));
        new NodeMetrics(engine, Tags.empty()).bindTo(registry);

        assertThat(value("chancery.replay.lag")).isEqualTo(5);
        assertThat(value("chancery.differing.rows")).isEqualTo(1);
        assertThat(value("chancery.differing.nodes")).isEqualTo(2);
    }

    @Test
    void witnessLagsByWhatItHasNotCosignedAndByTheAgeOfTheOldest() {
        List<WitnessStatus> statuses = List.of(witness("slow", 7), witness("abreast", 10));
        WitnessService witnesses = stub(WitnessService.class, Map.of("status", none -> statuses));
        Ledger ledger = stub(
                Ledger.class,
                Map.of("witnesses", none -> witnesses, "head", none -> head(10), "leaf", of -> leaf((long) of[0])));
        engine = stub(Engine.class, Map.of("ledger", none -> ledger));
        new WitnessMetrics(engine, Tags.empty(), Clock.fixed(minute(12), ZoneOffset.UTC)).bindTo(registry);

        assertThat(value("chancery.cosign.lag.entries", "witness", "slow")).isEqualTo(3);
        assertThat(value("chancery.cosign.lag.seconds", "witness", "slow")).isEqualTo((12 - 7) * 60);
        assertThat(value("chancery.cosign.lag.entries", "witness", "abreast")).isZero();
        assertThat(value("chancery.cosign.lag.seconds", "witness", "abreast")).isZero();
    }

    private double value(String name, String... tags) {
        return registry.get(name).tags(tags).gauge().value();
    }

    private static WitnessStatus witness(String name, long cosigned) {
        return new WitnessStatus(name, "", head(cosigned), Optional.empty(), 0, Optional.empty(), Optional.empty());
    }

    private static TreeHead head(long size) {
        return new TreeHead(size, new Hash(new byte[32]));
    }

    private static Leaf leaf(long index) {
        byte[] record = ("{\"time\":\"" + minute(index) + "\"}").getBytes(StandardCharsets.UTF_8);
        return new Leaf(index, 1, UUID.randomUUID(), record, new byte[0]);
    }

    private static Instant minute(long number) {
        return START.plus(Duration.ofMinutes(number));
    }

    /** @param answers maps each method name to a function of its arguments */
    private static <T> T stub(Class<T> type, Map<String, Function<Object[], Object>> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, called, arguments) -> answers.get(called.getName()).apply(arguments)));
    }
}
