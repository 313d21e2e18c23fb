package org.chancery.twin.state;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.EngineException;
import org.chancery.engine.HouseholdKeys;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgers;
import org.chancery.twin.Event;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.TwinConfig;
import org.chancery.twin.journal.Scribe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node's replica of the journal, and the read model derived from it. Thread-safe. */
public final class Replica implements Journal, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    /** Limits the wait, so that a node also starts without a quorum or with a long journal to replay. */
    private static final Duration STARTING = Duration.ofSeconds(10);

    private static final Duration SHOWING = Duration.ofSeconds(60);

    /**
     * Performance trade-offs.
     *
     * @param chapterEvents the events between snapshots: fewer use more disk, more slow down historical queries
     * @param pace the minimum average interval between entries: shorter adds load, longer adds latency
     */
    public record Tuning(int chapterEvents, Duration pace) {
        public static final Tuning USUAL = new Tuning(200_000, Duration.ofMillis(50));
    }

    private final List<Consumer<List<Event>>> followers = new CopyOnWriteArrayList<>();
    private final SideLedgers sides;
    private final Seals seals;
    private final Runnable founding;
    private final Replay replay;
    private final Scribe scribe;

    /** The last term in which this node led, and the journal size at its start. */
    private record Reign(long term, long inherited) {}

    private Reign reign = new Reign(-1, 0);
    private volatile boolean refused;

    public static Replica start(TwinConfig config, SideLedgers sides, HouseholdKeys keys, Runnable founding) {
        return start(config, sides, keys, founding, Tuning.USUAL);
    }

    /**
     * Starts the replica. Returns once the journal is replayed or a quorum is needed; after ten seconds, replay
     * continues in the background.
     *
     * @param founding creates the side ledger; retried until it exists
     */
    public static Replica start(
            TwinConfig config, SideLedgers sides, HouseholdKeys keys, Runnable founding, Tuning tuning) {
        Replica replica = new Replica(config, sides, keys, founding, tuning);
        Replay replay = replica.replay;
        replay.start();
        replay.await(() -> replica.refused || replay.hasSettled(), STARTING);
        return replica;
    }

    private Replica(TwinConfig config, SideLedgers sides, HouseholdKeys keys, Runnable founding, Tuning tuning) {
        this.sides = sides;
        this.seals = new Seals(keys);
        this.founding = founding;
        replay = new Replay(config.folder(), tuning.chapterEvents(), this::find, this::tell);
        scribe = new Scribe(this::lead, this::isPersonal, config.clock(), tuning.pace());
    }

    private Optional<Ledger> find() {
        if (sides.ledger(LEDGER).isEmpty()) {
            try {
                founding.run();
            } catch (EngineException notNow) {
                if (!refused) {
                    LOG.info("The twin is waiting for its journal to be added to the ledger: {}", notNow.code());
                }
                refused = true;
            }
        }
        if (Optional.ofNullable(sides.all().get(LEDGER))
                .filter(SideLedgers.Standing::shard)
                .isPresent()) {
            throw new IllegalStateException("a shard is called " + LEDGER + ", so this office cannot have a twin");
        }
        return sides.ledger(LEDGER);
    }

    /** Returns the right to append. A new leader gets it only after applying the previous leader's entries. */
    private synchronized Optional<Scribe.Lead> lead() {
        try {
            return replay.found()
                    .filter(any -> replay.isSound())
                    .flatMap(ledger -> ledger.writableTerm()
                            .filter(term -> {
                                if (term != reign.term()) {
                                    reign = new Reign(term, ledger.head().size());
                                }
                                return replay.told() >= reign.inherited();
                            })
                            .map(term -> new Scribe.Lead(ledger, term)));
        } catch (LedgerException stopped) {
            return Optional.empty();
        }
    }

    private boolean isPersonal(String device) {
        return replay.shown().isPersonal(device);
    }

    @Override
    public boolean isWritable() {
        return lead().isPresent();
    }

    @Override
    public void append(List<? extends Event> events) {
        if (replay.isOwnThread()) {
            throw new IllegalStateException("appending from a journal listener would deadlock");
        }
        if (!events.isEmpty()) {
            Committed last = scribe.commit(seals.sealed(events, this::isPersonal));
            replay.wake();
            if (!replay.await(() -> replay.told() > last.index(), SHOWING)) {
                throw new EngineException.UnknownOutcome(last.id(), Replay.notCurrent());
            }
        }
    }

    @Override
    public AutoCloseable follow(Consumer<List<Event>> follower) {
        Consumer<List<Event>> own = follower::accept;
        followers.add(own);
        return () -> followers.remove(own);
    }

    /** Notifies all listeners. A failing listener does not affect the others. */
    private void tell(List<Event> events) {
        for (Consumer<List<Event>> follower : followers) {
            try {
                follower.accept(events);
            } catch (RuntimeException | Error e) {
                LOG.error("A listener of the city's journal failed", e);
            }
        }
    }

    /** Returns the unfiltered read model, including personal readings, for the twin's own components. */
    public Mirror mirror() {
        return new NodeMirror(replay, sides, seals, true, any -> true);
    }

    /**
     * Returns the unfiltered read model for components that also run on followers. It must be current, since an unread
     * entry may mark any device personal.
     *
     * @throws EngineException.NotCurrent while this node is replaying its journal or cannot continue
     */
    public Mirror current() {
        if (replay.found().isEmpty() || replay.isBehind() || !replay.isSound()) {
            throw Replay.notCurrent();
        }
        return mirror();
    }

    /** Returns the filtered read model for a user-facing component that controls access to collections itself. */
    public Mirror mirror(Actor actor) {
        return mirror(actor, any -> true);
    }

    /**
     * Implements {@link org.chancery.twin.Twin#mirror}. The twin's own components call this at startup and succeed even
     * while the node is behind; all readings are withheld until it catches up.
     *
     * @param shelves selects the collections that may be read
     */
    public Mirror mirror(Actor actor, Predicate<String> shelves) {
        ControlRoom.mayWatch(actor);
        if (replay.isBehind() && !actor.equals(ControlRoom.TWIN)) {
            throw Replay.notCurrent();
        }
        return new NodeMirror(replay, sides, seals, false, shelves);
    }

    @Override
    public void close() {
        scribe.close();
        replay.close();
    }
}
