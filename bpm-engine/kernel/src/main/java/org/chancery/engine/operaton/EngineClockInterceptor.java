package org.chancery.engine.operaton;

import java.time.Clock;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.joda.time.DateTimeUtils;
import org.operaton.bpm.engine.impl.interceptor.Command;
import org.operaton.bpm.engine.impl.interceptor.CommandInterceptor;

/**
 * Sets Operaton's clock from ours before each command. Operaton has one clock per JVM, read from Joda-Time, which a
 * node's engines share. An engine with a {@link IsolatedClock} uses its own time, only on the command's thread.
 */
final class EngineClockInterceptor extends CommandInterceptor {

    private static final ThreadLocal<Clock> ISOLATED = new ThreadLocal<>();
    private static final DateTimeUtils.MillisProvider TIME = EngineClockInterceptor::millis;

    private static final AtomicReference<DateTimeUtils.MillisProvider> SHARED =
            new AtomicReference<>(DateTimeUtils.SYSTEM_MILLIS_PROVIDER);

    private final Clock clock;
    private final boolean system;

    EngineClockInterceptor(Clock clock) {
        this.clock = clock;
        this.system = clock.getClass() == Clock.systemUTC().getClass();
        if (system) { // reset any fixed time left by an earlier engine
            setSharedTime(() -> DateTimeUtils.SYSTEM_MILLIS_PROVIDER);
        }
    }

    @Override
    public <T> T execute(Command<T> command) {
        if (clock instanceof IsolatedClock) {
            return executeIsolated(command);
        }
        if (!system) {
            setSharedTime(() -> {
                long now = clock.millis();
                return () -> now;
            });
        }
        return next.execute(command);
    }

    private <T> T executeIsolated(Command<T> command) {
        Clock outer = ISOLATED.get();
        ISOLATED.set(clock);
        DateTimeUtils.setCurrentMillisProvider(TIME);
        try {
            return next.execute(command);
        } finally {
            ISOLATED.set(outer);
        }
    }

    /** Rereads the time if another thread wins the race, so that thread's command never sees time go back. */
    private static void setSharedTime(Supplier<DateTimeUtils.MillisProvider> time) {
        DateTimeUtils.MillisProvider before;
        do {
            before = SHARED.get();
        } while (!SHARED.compareAndSet(before, time.get()));
        DateTimeUtils.setCurrentMillisProvider(TIME);
    }

    private static long millis() {
        Clock isolated = ISOLATED.get();
        return isolated == null ? SHARED.get().getMillis() : isolated.millis();
    }
}
