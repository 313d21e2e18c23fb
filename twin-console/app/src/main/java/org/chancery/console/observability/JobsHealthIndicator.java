package org.chancery.console.observability;

import java.time.Duration;
import org.chancery.engine.api.node.Engine;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** Reports a stuck job executor. It is not part of readiness or liveness: the job would block the next leader too. */
@Component
class JobsHealthIndicator implements HealthIndicator {

    /** Longer than a job can wait for keys and a quorum. */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(2);

    private final Engine engine;

    JobsHealthIndicator(Engine engine) {
        this.engine = engine;
    }

    @Override
    public Health health() {
        Duration longest = engine.longestRunningJob();
        return (longest.compareTo(STUCK_AFTER) > 0 ? Health.down() : Health.up())
                .withDetail("longestRunningSeconds", longest.toSeconds())
                .build();
    }
}
