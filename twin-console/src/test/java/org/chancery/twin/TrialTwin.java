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
 * One node's real journal and read model on an in-memory ledger, without an engine. Proofs are always empty, as before
 * anchoring.
 */
public final class TrialTwin implements AutoCloseable {

    private final TrialLedger ledger;
    private final TwinConfig config;
    private final Replica.Tuning tuning;
    private Replica replica;

    /**
     * Starts a node as the leader of a new journal.
     *
     * @param folder a temporary directory
     */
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

    /** Starts a standby node on the same journal. */
    public TrialTwin standby(Path folder) {
        return new TrialTwin(ledger, new TwinConfig(folder, config.clock()), tuning);
    }

    public Journal journal() {
        return replica;
    }

    /** Returns the internal read model, which includes readings from personal devices. */
    public Mirror mirror() {
        return replica.mirror();
    }

    /** See {@link Replica#current}. */
    public Mirror current() {
        return replica.current();
    }

    /** See {@link Twin#mirror}. */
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

    /** No node is writable until {@link #lead} is called on one. */
    public void loseQuorum() {
        ledger.lead(Optional.empty());
    }

    /** Stops the node, runs the action and restarts it. Callers must fetch the journal and read model again. */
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
