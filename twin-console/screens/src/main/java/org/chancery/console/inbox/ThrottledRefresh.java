package org.chancery.console.inbox;

import com.vaadin.flow.component.Component;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.chancery.console.shell.UiChangeBroadcaster;

/**
 * Throttles a view's refresh with a cooldown proportional to its duration, so that forty open inboxes of 100,000 tasks
 * do not saturate the CPU. Requests during the cooldown are merged into one refresh. Must be called under the session
 * lock.
 */
final class ThrottledRefresh implements Runnable {

    private static final int COOLDOWN_FACTOR = 50;
    private static final long MAX_COOLDOWN_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final UiChangeBroadcaster live;
    private final Component view;
    private final Runnable refresh;
    private long cooldownEnd = System.nanoTime();
    private boolean scheduled;

    ThrottledRefresh(UiChangeBroadcaster live, Component view, Runnable refresh) {
        this.live = live;
        this.view = view;
        this.refresh = refresh;
    }

    @Override
    public void run() {
        long start = System.nanoTime();
        if (start - cooldownEnd >= 0) {
            refresh.run();
            long ended = System.nanoTime();
            cooldownEnd = ended + Math.min(COOLDOWN_FACTOR * (ended - start), MAX_COOLDOWN_NANOS);
        } else if (!scheduled) {
            scheduled = true;
            Duration delay = Duration.ofNanos(cooldownEnd - start);
            view.getUI().ifPresent(ui -> live.schedule(delay, ui.accessLater(this::onCooldownEnd, () -> {})));
        }
    }

    private void onCooldownEnd() {
        scheduled = false;
        if (view.getUI().filter(UiChangeBroadcaster::isOpen).isPresent()) {
            run();
        }
    }
}
