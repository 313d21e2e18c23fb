package org.chancery.console.observability;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.chancery.engine.api.node.CommitTiming;
import org.chancery.engine.api.node.Engine;
import org.springframework.stereotype.Component;

/** Metrics on commit latency at the commit gate and on the reasons for rejections. */
@Component
class CommitMetrics implements MeterBinder {

    /** Upper bounds of the histograms' buckets. */
    private static final Duration[] BOUNDS = LongStream.of(2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    /** Registered at zero, so that the first rejection appears as an increase. */
    private static final List<String> REASONS = List.of(
            "no-quorum", "not-current", "disk-full", "diverged", "unknown-outcome", "record-too-large", "failed");

    private static final String REJECTED_METRIC = "chancery.commits.rejected";

    private final Engine engine;

    CommitMetrics(Engine engine) {
        this.engine = engine;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Timer total = timer("chancery.commit", "Commit latency, from the call until the change is visible", registry);
        Timer quorum = timer(
                "chancery.commit.quorum", "Part of the commit latency spent waiting for the ledger's quorum", registry);
        REASONS.forEach(reason -> rejectionCounter(reason, registry));
        engine.onCommit(commit -> record(commit, total, quorum, registry));
    }

    private static void record(CommitTiming commit, Timer total, Timer quorum, MeterRegistry registry) {
        if (commit.errorCode().isPresent()) {
            rejectionCounter(commit.errorCode().get(), registry).increment();
        } else {
            total.record(commit.total());
            quorum.record(commit.quorum());
        }
    }

    private static Timer timer(String name, String description, MeterRegistry registry) {
        return Timer.builder(name)
                .description(description)
                .serviceLevelObjectives(BOUNDS)
                .register(registry);
    }

    private static Counter rejectionCounter(String reason, MeterRegistry registry) {
        return Counter.builder(REJECTED_METRIC)
                .description("Commits rejected by this node's commit gate, by error code")
                .tag("reason", reason)
                .register(registry);
    }
}
