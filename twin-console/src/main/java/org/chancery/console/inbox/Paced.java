package org.chancery.console.inbox;

import com.vaadin.flow.component.Component;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.chancery.console.shell.LiveChanges;

/**
 * Throttles a view's refresh with a cooldown proportional to its duration, so that forty open inboxes of 100,000 tasks
 * do not saturate the CPU. Requests during the cooldown are merged into one refresh. Must be called under the session
 * lock.
 */
final class Paced implements Runnable {

    private static final int REST = 50;
    private static final long LONGEST_REST_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LiveChanges live;
    private final Component screen;
    private final Runnable refresh;
    private long restsUntil = System.nanoTime();
    private boolean waiting;

    Paced(LiveChanges live, Component screen, Runnable refresh) {
        this.live = live;
        this.screen = screen;
        this.refresh = refresh;
    }

    @Override
    public void run() {
        long begun = System.nanoTime();
        if (begun - restsUntil >= 0) {
            refresh.run();
            long ended = System.nanoTime();
            restsUntil = ended + Math.min(REST * (ended - begun), LONGEST_REST_NANOS);
        } else if (!waiting) {
            waiting = true;
            Duration rest = Duration.ofNanos(restsUntil - begun);
            screen.getUI().ifPresent(ui -> live.after(rest, ui.accessLater(this::rested, () -> {})));
        }
    }

    private void rested() {
        waiting = false;
        if (screen.getUI().filter(LiveChanges::isOpen).isPresent()) {
            run();
        }
    }
}
