package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.UIDetachedException;
import com.vaadin.flow.server.VaadinSessionState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.engine.Availability;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;
import org.chancery.ledger.Head;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.LedgerStatus.Peer;
import org.chancery.ledger.LedgerStatus.Role;
import org.chancery.ledger.Roster;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.Witnesses;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Notifies open views of changes. The engine reports each commit on the committing thread; notifications are coalesced,
 * so that a view reloads at most a few times a second under any load.
 */
public final class LiveChanges implements AutoCloseable, ApplicationListener<ContextClosedEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(LiveChanges.class);
    private static final long GATHER_MILLIS = 250;
    private static final long WATCH_MILLIS = 1_000;
    private static final long LAST_READING_SECONDS = 5;

    private final Set<Runnable> screens = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean pending = new AtomicBoolean();
    private final Shards shards;
    private final AutoCloseable handle;
    private final ScheduledThreadPoolExecutor clock = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("console-live").factory(), new DiscardPolicy());

    /** Uses platform threads, because SQLite would pin the few carrier threads of virtual threads. */
    private final ExecutorService readers = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("console-reader").factory(),
            new DiscardPolicy());

    private Map<Shards.Shard, Optional<Surroundings>> last;

    /**
     * Displayed shard state that changes without a record: availability, database integrity, witness progress and
     * errors, peer roles and membership.
     */
    private record Surroundings(
            Availability availability,
            boolean agrees,
            List<WitnessStatus> signed,
            Set<Head> judged,
            Map<String, Role> peers,
            List<Roster.Node> nodes) {}

    public LiveChanges(Engine engine, Shards shards) {
        this.shards = shards;
        clock.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        clock.setRemoveOnCancelPolicy(true);
        this.handle = engine.onChange(this::changed);
        clock.scheduleWithFixedDelay(this::watch, WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Runs {@code refresh} on the component's UI after changes, while the component is attached. */
    public void refresh(Component component, Runnable refresh) {
        component.addAttachListener(attached -> {
            UI ui = attached.getUI();
            Runnable screen = () -> show(ui, refresh);
            screens.add(screen);
            component.addDetachListener(detached -> {
                detached.unregisterListener();
                screens.remove(screen);
            });
        });
    }

    /** Runs a refresh at a fixed interval, for state that changes without a record or too often to follow. */
    public void every(Duration pace, Component component, Runnable refresh) {
        component.addAttachListener(attached -> {
            UI ui = attached.getUI();
            Future<?> ticking = clock.scheduleWithFixedDelay(
                    () -> show(ui, refresh), pace.toNanos(), pace.toNanos(), TimeUnit.NANOSECONDS);
            component.addDetachListener(detached -> {
                detached.unregisterListener();
                ticking.cancel(false);
            });
        });
    }

    /**
     * Runs work in the background and delivers its result on the UI.
     *
     * @param work runs on a thread with no UI or security context
     */
    public <T> void beside(UI page, Supplier<T> work, Consumer<T> done, Consumer<RuntimeException> failed) {
        readers.execute(() -> show(page, outcome(work, done, failed)));
    }

    private static <T> Runnable outcome(Supplier<T> work, Consumer<T> done, Consumer<RuntimeException> failed) {
        try {
            T result = work.get();
            return () -> done.accept(result);
        } catch (RuntimeException e) {
            return () -> failed.accept(e);
        }
    }

    private void show(UI ui, Runnable refresh) {
        try {
            ui.access(() -> {
                if (isOpen(ui) && !clock.isShutdown()) {
                    refresh.run();
                }
            });
        } catch (UIDetachedException gone) {
            return; // closed between the change and the notification
        }
    }

    /**
     * Schedules a delayed refresh on the shared refresh thread. The common pool must not be used: on two processors it
     * has one thread, which Raft followers need in order to accept entries.
     */
    public void after(Duration rest, Runnable refresh) {
        clock.schedule(refresh, rest.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Returns false once the user has signed out or the server is stopping; such a UI gets no more updates. */
    public static boolean isOpen(UI ui) {
        return !ui.isClosing()
                && ui.getSession() != null
                && ui.getSession().getState() == VaadinSessionState.OPEN
                && ui.getSession().getSession() != null;
    }

    private void changed() {
        if (pending.compareAndSet(false, true)) {
            clock.schedule(this::tell, GATHER_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void tell() {
        pending.set(false);
        screens.forEach(Runnable::run);
    }

    private void watch() {
        try {
            compare();
        } catch (RuntimeException e) { // an exception would cancel later runs
            LOG.debug("Failed to read the shard status; will retry", e);
        }
    }

    private void compare() {
        Map<Shards.Shard, Optional<Surroundings>> now = shards.all().stream()
                .collect(
                        Collectors.toMap(shard -> shard, shard -> shard.engine().map(LiveChanges::surroundings)));
        if (!now.equals(last)) {
            last = now;
            tell();
        }
    }

    private static Surroundings surroundings(Engine engine) {
        Witnesses witnesses = engine.ledger().witnesses();
        return new Surroundings(
                engine.availability(),
                engine.integrity().status().agrees(),
                witnesses.status(),
                witnesses.lawfulness().stream().map(Lawfulness::head).collect(Collectors.toSet()),
                engine.ledger().status().peers().stream().collect(Collectors.toMap(Peer::id, Peer::role)),
                engine.ledger()
                        .members()
                        .map(members -> members.roster().nodes())
                        .orElse(List.of()));
    }

    /** Runs before any database is closed. Waits for running reads, because an interrupt would close H2's file. */
    @Override
    public void onApplicationEvent(ContextClosedEvent stopping) {
        clock.shutdown();
        readers.shutdown();
        try {
            clock.awaitTermination(LAST_READING_SECONDS, TimeUnit.SECONDS);
            readers.awaitTermination(LAST_READING_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws Exception {
        handle.close();
        clock.shutdownNow();
        readers.shutdown();
    }
}
