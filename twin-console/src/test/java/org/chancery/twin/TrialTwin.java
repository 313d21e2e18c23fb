package org.chancery.twin;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.twin.state.Replica;

/**
 * The real journal and mirror of one node over a ledger in memory, without an engine. Proofs stay empty, as before an anchor.
 */
public final class TrialTwin implements AutoCloseable {

    private final TrialLedger ledger;
    private final TwinConfig config;
    private final Replica.Tuning tuning;
    private Replica replica;

    /** A node that leads a new journal. @param folder a temporary one */
    public static TrialTwin start(Path folder, Clock clock) {
        return start(folder, clock, Replica.Tuning.USUAL.chapterEvents());
    }

    public static TrialTwin start(Path folder, Clock clock, int chapterEvents) {
        TrialLedger ledger = new TrialLedger();
        ledger.lead(Optional.of(folder.toString()));
        return new TrialTwin(ledger, new TwinConfig(folder, clock), new Replica.Tuning(chapterEvents, Duration.ZERO));
    }

    private TrialTwin(TrialLedger ledger, TwinConfig config, Replica.Tuning tuning) {
        this.ledger = ledger;
        this.config = config;
        this.tuning = tuning;
        open();
    }

    private void open() {
        replica = Replica.start(config, ledger.of(config.folder().toString()), ledger.keys(), () -> {}, tuning);
    }

    /** Another node of the same journal, which does not lead. */
    public TrialTwin standby(Path folder) {
        return new TrialTwin(ledger, new TwinConfig(folder, config.clock()), tuning);
    }

    public Journal journal() {
        return replica;
    }

    /** With what personal devices report, as the twin's own parts have it. */
    public Mirror mirror() {
        return replica.mirror();
    }

    /** As {@link Replica#current}. */
    public Mirror current() {
        return replica.current();
    }

    /** As {@link Twin#mirror}. */
    public Mirror mirror(Actor actor) {
        return replica.mirror(actor);
    }

    public TwinConfig config() {
        return config;
    }

    public TrialLedger ledger() {
        return ledger;
    }

    public void append(Event... events) {
        replica.append(List.of(events));
    }

    public void describe(Collection<Entity> entities) {
        replica.append(entities.stream().map(Event.Described::new).toList());
    }

    /** Makes this node the leader, and returns once it is writable. */
    public void lead() {
        ledger.lead(Optional.of(config.folder().toString()));
        Until.holds("it is writable", replica::isWritable);
    }

    /** No node is writable until one is told to {@link #lead}. */
    public void loseQuorum() {
        ledger.lead(Optional.empty());
    }

    /** Ends it, does something meanwhile, and starts it again: ask for its journal and mirror anew. */
    public void restart(Runnable meanwhile) {
        replica.close();
        meanwhile.run();
        open();
    }

    @Override
    public void close() {
        replica.close();
    }
}
