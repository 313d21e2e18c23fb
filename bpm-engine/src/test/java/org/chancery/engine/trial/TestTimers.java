package org.chancery.engine.trial;

import java.time.Duration;
import org.chancery.engine.TimerSettings;

/** Timer settings for tests that wait for a background task of the engine. */
public final class TestTimers {

    /**
     * Runs background tasks several times a second. The integrity scan keeps its default interval, because it reads
     * every table and tests trigger it explicitly.
     */
    public static final TimerSettings FAST = new TimerSettings(
            Duration.ofMillis(200), Duration.ofMillis(200), TimerSettings.DEFAULT.selfCheck(), Duration.ofMillis(500));

    private TestTimers() {}
}
