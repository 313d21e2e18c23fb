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
 * Tells open screens that something changed. The engine reports each commit on the committing thread; here they are
 * gathered, so that a screen reads again at most a few times a second, however many cases move.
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

    /** No virtual threads: SQLite would hold one of the few that carry them. */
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
     * What changes in a shard without a record, and screens show all the same: whether the node can write, whether its database
     * agrees, how far witnesses have come and what they say of why they have not, who is there, and who votes.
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

    /** Runs {@code refresh} on the component's UI after changes, as long as the component is on a page. */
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

    /** The same at a steady pace, for what changes without a record, or too often to follow. */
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
     * Works beside the page, and shows there what came of it.
     *
     * @param work runs on a thread that knows neither page nor person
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
            return; // closed between the change and its telling
        }
    }

    /**
     * Runs a refresh that was put off, on the thread of all others. The JVM's common pool will not do: on two processors it
     * has one thread, without which Raft's followers take no entry.
     */
    public void after(Duration rest, Runnable refresh) {
        clock.schedule(refresh, rest.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** A page whose person signed out, or whose server stops, is told nothing more. */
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
        } catch (RuntimeException e) { // thrown on, it would end the watching for good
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

    /** Comes before any database is closed. What is being read is let finish: an interrupt would close H2's file. */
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
