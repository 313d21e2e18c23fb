package org.chancery.features.city.twin;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.features.city.twin.projection.TwinJournalReplica;

/**
 * One node's real journal and read model on an in-memory ledger, without an engine. Proofs are always empty, as before
 * anchoring.
 */
public final class TwinFixture implements AutoCloseable {

    private final FakeSideLedger ledger;
    private final TwinConfig config;
    private final TwinJournalReplica.Tuning tuning;
    private TwinJournalReplica replica;

    /**
     * Starts a node as the leader of a new journal.
     *
     * @param directory a temporary directory
     */
    public static TwinFixture start(Path directory, Clock clock) {
        return start(directory, clock, TwinJournalReplica.Tuning.DEFAULT.segmentEvents());
    }

    public static TwinFixture start(Path directory, Clock clock, int chapterEvents) {
        FakeSideLedger ledger = new FakeSideLedger();
        ledger.setLeader(Optional.of(directory.toString()));
        return new TwinFixture(
                ledger, new TwinConfig(directory, clock), new TwinJournalReplica.Tuning(chapterEvents, Duration.ZERO));
    }

    private TwinFixture(FakeSideLedger ledger, TwinConfig config, TwinJournalReplica.Tuning tuning) {
        this.ledger = ledger;
        this.config = config;
        this.tuning = tuning;
        open();
    }

    private void open() {
        replica = TwinJournalReplica.start(
                config, ledger.of(config.directory().toString()), ledger.keys(), () -> {}, tuning);
    }

    /** Starts a standby node on the same journal. */
    public TwinFixture standby(Path directory) {
        return new TwinFixture(ledger, new TwinConfig(directory, config.clock()), tuning);
    }

    /** Adds the domains of a pack to the built-in ones. */
    public void useDomains(ModelFiles pack) {
        replica.useDomains(CityDomains.of(List.of(pack)));
    }

    public TwinJournal journal() {
        return replica;
    }

    /** Returns the internal read model, which includes readings from personal devices. */
    public TwinReadModel readModel() {
        return replica.readModel();
    }

    /** See {@link TwinJournalReplica#requireCurrentReadModel}. */
    public TwinReadModel current() {
        return replica.requireCurrentReadModel();
    }

    /** See {@link DigitalTwin#readModel}. */
    public TwinReadModel readModel(Actor actor) {
        return replica.readModel(actor);
    }

    public TwinConfig config() {
        return config;
    }

    public FakeSideLedger ledger() {
        return ledger;
    }

    public void append(TwinEvent... events) {
        replica.append(List.of(events));
    }

    public void describe(Collection<CityEntity> entities) {
        replica.append(entities.stream().map(TwinEvent.EntityUpserted::new).toList());
    }

    /** Makes this node the leader, and returns once it is writable. */
    public void becomeLeader() {
        ledger.setLeader(Optional.of(config.directory().toString()));
        TwinAwait.until("it is writable", replica::isWritable);
    }

    /** No node is writable until {@link #becomeLeader} is called on one. */
    public void loseQuorum() {
        ledger.setLeader(Optional.empty());
    }

    /** Stops the node, runs the action and restarts it. Callers must fetch the journal and read model again. */
    public void restart(Runnable whileStopped) {
        replica.close();
        whileStopped.run();
        open();
    }

    @Override
    public void close() {
        replica.close();
    }
}
