package org.chancery.engine.gate;

import java.time.Clock;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.joda.time.DateTimeUtils;
import org.operaton.bpm.engine.impl.interceptor.Command;
import org.operaton.bpm.engine.impl.interceptor.CommandInterceptor;

/**
 * Sets Operaton's clock from ours before each command. Operaton has one clock in a JVM, which it reads from Joda-Time.
 * The engines of a node share it; one with a {@link SeparateClock} has its time on the thread of its command alone.
 */
final class EngineClock extends CommandInterceptor {

    private static final ThreadLocal<Clock> SEPARATE = new ThreadLocal<>();
    private static final DateTimeUtils.MillisProvider TIME = EngineClock::millis;

    private static final AtomicReference<DateTimeUtils.MillisProvider> SHARED =
            new AtomicReference<>(DateTimeUtils.SYSTEM_MILLIS_PROVIDER);

    private final Clock clock;
    private final boolean system;

    EngineClock(Clock clock) {
        this.clock = clock;
        this.system = clock.getClass() == Clock.systemUTC().getClass();
        if (system) { // it stands where an earlier engine has left it
            share(() -> DateTimeUtils.SYSTEM_MILLIS_PROVIDER);
        }
    }

    @Override
    public <T> T execute(Command<T> command) {
        if (clock instanceof SeparateClock) {
            return separately(command);
        }
        if (!system) {
            share(() -> {
                long now = clock.millis();
                return () -> now;
            });
        }
        return next.execute(command);
    }

    private <T> T separately(Command<T> command) {
        Clock outer = SEPARATE.get();
        SEPARATE.set(clock);
        DateTimeUtils.setCurrentMillisProvider(TIME);
        try {
            return next.execute(command);
        } finally {
            SEPARATE.set(outer);
        }
    }

    /** Who was overtaken by another thread looks again, or that one's command would go on at an earlier time. */
    private static void share(Supplier<DateTimeUtils.MillisProvider> time) {
        DateTimeUtils.MillisProvider before;
        do {
            before = SHARED.get();
        } while (!SHARED.compareAndSet(before, time.get()));
        DateTimeUtils.setCurrentMillisProvider(TIME);
    }

    private static long millis() {
        Clock separate = SEPARATE.get();
        return separate == null ? SHARED.get().getMillis() : separate.millis();
    }
}
