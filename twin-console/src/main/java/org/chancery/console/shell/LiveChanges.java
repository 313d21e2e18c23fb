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
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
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

/**
 * Tells open screens that something changed. The engine reports each commit on the committing thread; here they are
 * gathered, so that a screen reads again at most a few times a second, however many cases move.
 */
public final class LiveChanges implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LiveChanges.class);
    private static final long GATHER_MILLIS = 250;
    private static final long WATCH_MILLIS = 1_000;

    private final Set<Runnable> screens = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean pending = new AtomicBoolean();
    private final Shards shards;
    private final AutoCloseable handle;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "console-live");
        thread.setDaemon(true);
        return thread;
    });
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
        this.handle = engine.onChange(this::changed);
        clock.scheduleWithFixedDelay(this::watch, WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Runs {@code refresh} on the component's UI after changes, as long as the component is on a page. */
    public void refresh(Component component, Runnable refresh) {
        component.addAttachListener(attached -> {
            UI ui = attached.getUI();
            Runnable screen = () -> {
                try {
                    ui.access(() -> {
                        if (isOpen(ui)) {
                            refresh.run();
                        }
                    });
                } catch (UIDetachedException gone) {
                    return; // closed between the change and its telling
                }
            };
            screens.add(screen);
            component.addDetachListener(detached -> {
                detached.unregisterListener();
                screens.remove(screen);
            });
        });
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
            LOG.debug("How the shards stand is read again in a moment", e);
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

    @Override
    public void close() throws Exception {
        handle.close();
        clock.shutdownNow();
    }
}
