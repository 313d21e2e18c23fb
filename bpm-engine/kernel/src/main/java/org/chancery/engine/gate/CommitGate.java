package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.CommitTiming;
import org.chancery.engine.gate.CommitFailpoints.Step;
import org.chancery.engine.projection.CaseProjection;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImageApplier;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MemberScope;
import org.chancery.ledger.Violation;
import org.chancery.ledger.proof.NodeSigningKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a database transaction commit only after a quorum has persisted its record.
 *
 * <p><b>Epochs.</b> The gate is open or closed, and each opening starts a new epoch. A transaction may commit only in
 * the epoch of its first statement, which guarantees that it read the latest state and that nothing was replayed since.
 * The gate closes itself whenever an append's outcome is in doubt or leadership may have moved. The recovery
 * coordinator then resolves the outcome, replays and reopens it.
 *
 * <p><b>Shared ledgers.</b> Each organisation executes its own transactions. On a standby, the gate stays closed, but
 * submits their records to the leader. Validation rejects a record whose rows another has changed meanwhile.
 *
 * <p><b>Threading.</b> Any number of transactions may commit concurrently. Reopening waits for those still committing.
 */
public final class CommitGate {

    private static final Logger LOG = LoggerFactory.getLogger(CommitGate.class);

    /** The epoch of a transaction that has begun on a standby of a shared ledger. */
    private static final long SUBMITTED = -2;

    /** Sends a standby's record to the leader. */
    @FunctionalInterface
    public interface RecordSubmitter {
        /**
         * Returns once this node's own ledger has the record.
         *
         * @throws EngineException with the same meanings as for a local commit
         */
        AppendResult submit(LedgerEntry entry, long term);
    }

    private final Ledger ledger;
    private final CommitFailpoints failpoints;
    private final GatedSchema schema;
    private final ParsedSqlCache parsedSql;
    private final LedgerRecordFactory records;
    private final AppliedLeafSet appliedLeaves;
    private final CaseProjection projection;
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> closeListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> rejectionListeners = new CopyOnWriteArrayList<>();
    private final List<Consumer<CommitTiming>> commitListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> invalidationListeners = new CopyOnWriteArrayList<>();

    private final SubmittedTransactions submitted = new SubmittedTransactions();

    private volatile Optional<RecordSubmitter> submitter = Optional.empty();
    private volatile boolean standby;
    private volatile boolean open;
    private volatile boolean closedPermanently;
    private volatile boolean abandoned;
    private volatile long epoch;
    private long term;
    private int committing;

    /** @param key the key that signs this node's records; empty for no signing */
    public CommitGate(
            String node,
            Optional<NodeSigningKey> key,
            Ledger ledger,
            Clock clock,
            CommitFailpoints failpoints,
            GatedSchema schema,
            AppliedLeafSet appliedLeaves) {
        this.ledger = ledger;
        this.failpoints = failpoints;
        this.schema = schema;
        this.parsedSql = new ParsedSqlCache(schema);
        this.records = new LedgerRecordFactory(node, clock, schema, ledger.cipher(), key);
        this.appliedLeaves = appliedLeaves;
        this.projection = new CaseProjection(ledger, this::readProjectedChanges, appliedLeaves::upperBound);
    }

    /** Returns the image of a keyed insert or update that is not executed. Its values must not be computed. */
    public RowImage deriveRowImage(String sql, BoundParameters parameters) throws SQLException {
        return RowImageCollector.derive(parsedSql.get(sql), parameters);
    }

    ParsedSqlCache parsedSql() {
        return parsedSql;
    }

    long epoch() {
        return isSubmitting() ? SUBMITTED : epoch;
    }

    public MemberScope memberScope() {
        return ledger.memberScope();
    }

    public void setSubmitter(RecordSubmitter toLeader) {
        submitter = Optional.of(toLeader);
    }

    /** Sets whether another node leads, and this node has applied what it knows of the ledger. */
    public void setStandby(boolean caughtUp) {
        standby = caughtUp;
    }

    /** Returns whether transactions commit by submitting their records to the leader. */
    public boolean isSubmitting() {
        return standby
                && !open
                && !closedPermanently
                && !abandoned
                && submitter.isPresent()
                && memberScope().member().isPresent();
    }

    /** Returns whether a transaction that begins now may commit. */
    public boolean isWritable() {
        return open || isSubmitting();
    }

    public SubmittedTransactions submitted() {
        return submitted;
    }

    public GatedSchema schema() {
        return schema;
    }

    public LedgerRecordFactory records() {
        return records;
    }

    /** Returns the leaves applied to the gated database. */
    public AppliedLeafSet appliedLeaves() {
        return appliedLeaves;
    }

    /** Returns the projection that complements the gated database. The gate's owner closes it. */
    public CaseProjection projection() {
        return projection;
    }

    /** Decrypts the private part of a leaf; empty if it has none. */
    public Optional<PrivatePart> readPrivatePart(Leaf leaf) {
        return leaf.privatePart().length == 0
                ? Optional.empty()
                : Optional.of(PrivatePart.decode(ledger.cipher().decrypt(leaf.id(), leaf.privatePart()), schema));
    }

    /** See {@link #readPrivatePart(Leaf)}. */
    public Optional<PrivatePart> readPrivatePart(long leaf) {
        return readPrivatePart(ledger.leaf(leaf));
    }

    private Optional<CaseProjection.LeafChanges> readProjectedChanges(long leaf) {
        return readPrivatePart(leaf)
                .map(part -> new CaseProjection.LeafChanges(
                        part.imagesWithHistory().toList(),
                        part.history().keySet(),
                        part.archived().keySet()));
    }

    public boolean isOpen() {
        return open;
    }

    /** Returns whether a majority of the ledger's voters is currently reachable. */
    public boolean hasQuorum() {
        return ledger.status().quorum();
    }

    /** Registers a listener that is called on the committing thread after each change becomes visible. */
    public AutoCloseable onChange(Runnable listener) {
        changeListeners.add(listener);
        return () -> changeListeners.remove(listener);
    }

    /** Registers a listener for the gate closing. It runs on the closing thread and should only signal another. */
    public void onClose(Runnable listener) {
        closeListeners.add(listener);
    }

    /** Registers a listener that is called after a rejected transaction is rolled back, to clear caches. */
    public void onRejection(Runnable listener) {
        rejectionListeners.add(listener);
    }

    /**
     * Registers a listener for the outcome of each writing transaction, including those rejected at their first write.
     * It runs on the transaction's thread.
     */
    public void onCommit(Consumer<CommitTiming> listener) {
        commitListeners.add(listener);
    }

    /** Registers a listener that must drop all cached row data when rows are found to have been wrong. */
    public void onCacheInvalidation(Runnable listener) {
        invalidationListeners.add(listener);
    }

    /** Clears all caches that may hold data from an incorrect row. The gate must be closed. */
    public void invalidateCaches() {
        records.names().clearCache();
        rejectionListeners.forEach(Runnable::run);
        invalidationListeners.forEach(Runnable::run);
    }

    /** Notifies the {@link #onChange} listeners of a change, e.g. by replay. */
    public void notifyChanged() {
        changeListeners.forEach(CommitGate::runSafely);
    }

    /** Runs a listener and logs any failure, since it cannot undo the change. */
    private static void runSafely(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException e) {
            LOG.warn("A listener failed after a change; the change remains committed", e);
        }
    }

    /** Opens a new epoch. The caller has replayed every leaf and appended a barrier in this term. */
    public synchronized void open(long newTerm) {
        if (committing > 0) {
            throw new IllegalStateException("transactions of the previous epoch are still committing");
        }
        term = newTerm;
        epoch++;
        open = true;
        abandoned = false;
        notifyAll();
    }

    /** Closes the gate. Transactions that have not yet proposed their record are rejected. */
    public void close() {
        synchronized (this) {
            if (!open) {
                return;
            }
            open = false;
        }
        closeListeners.forEach(Runnable::run);
    }

    /** Closes the gate until this node restarts, because its database has diverged from the ledger. */
    public void closePermanently() {
        closedPermanently = true;
        close();
    }

    /** Closes the gate when the recovery coordinator stops, so that callers no longer wait for it to reopen. */
    public void abandon() {
        abandoned = true;
        close();
    }

    /** Returns whether a closed gate may soon reopen by itself. A standby's stays closed. */
    public boolean canReopenSoon() {
        return !closedPermanently && !abandoned && !ledger.disk().isLow() && hasQuorum() && !isAnotherNodeLeader();
    }

    /** Returns whether another member is the leader, as far as this node knows. */
    public boolean isAnotherNodeLeader() {
        return ledger.messaging()
                .filter(members -> members.leader()
                        .filter(leader -> !leader.equals(members.self()))
                        .isPresent())
                .isPresent();
    }

    /** Waits until no transaction is between proposing and committing; the gate must be closed. */
    public synchronized void awaitIdle() throws InterruptedException {
        while (committing > 0) {
            wait();
        }
    }

    /** Waits up to the given time for the gate to open. */
    public synchronized boolean awaitOpen(long millis) throws InterruptedException {
        long deadline = System.nanoTime() + millis * 1_000_000;
        for (long remaining = millis; !open && remaining > 0; remaining = (deadline - System.nanoTime()) / 1_000_000) {
            wait(remaining);
        }
        return open;
    }

    void requireOpen() throws CommitRejectedException {
        if (!isWritable()) {
            CommitRejectedException rejection = new CommitRejectedException(closedReason(null));
            notifyCommitListeners(Optional.of(rejection), 0, 0);
            throw rejection;
        }
    }

    /**
     * Commits a database transaction through the gate, or rolls it back and throws.
     *
     * @throws CommitRejectedException if it was rejected; see its reason
     */
    void commit(Connection connection, GateTransaction transaction) throws SQLException {
        if (!transaction.hasChanges()) {
            if (transaction.restored().isEmpty()) {
                connection.commit();
            } else {
                connection.rollback(); // it has only read archived cases
            }
            return;
        }
        long started = System.nanoTime();
        AppendResult leaf;
        try {
            leaf = transaction.epoch() == SUBMITTED
                    ? submitAndCommit(connection, transaction)
                    : appendAndCommit(connection, transaction);
        } catch (SQLException | RuntimeException | Error e) {
            rollbackQuietly(connection);
            if (transaction.epoch() != SUBMITTED || transaction.changesModels()) { // conflicts are common there
                rejectionListeners.forEach(Runnable::run);
            }
            notifyCommitListeners(Optional.of(e), System.nanoTime() - started, transaction.quorumNanos());
            throw e;
        }
        notifyCommitListeners(Optional.empty(), System.nanoTime() - started, transaction.quorumNanos());
        runSafely(() -> RequestTraceContext.onRecordCommitted(leaf));
        notifyChanged();
    }

    private void notifyCommitListeners(Optional<Throwable> failure, long totalNanos, long quorumNanos) {
        if (!commitListeners.isEmpty()) {
            CommitTiming timing = new CommitTiming(
                    failure.map(thrown -> CommitRejectedException.findReason(thrown)
                            .map(EngineException::code)
                            .orElse("failed")),
                    Duration.ofNanos(totalNanos),
                    Duration.ofNanos(quorumNanos));
            commitListeners.forEach(listener -> runSafely(() -> listener.accept(timing)));
        }
    }

    private AppendResult appendAndCommit(Connection connection, GateTransaction transaction) throws SQLException {
        long decisionTerm = enter(transaction.epoch());
        try {
            LedgerRecordFactory.PreparedRecord prepared = prepareRecord(
                    transaction, connection, decisionTerm, () -> ledger.head().size());
            return commitLocally(connection, prepared, appendTimed(transaction, prepared.entry(), decisionTerm));
        } finally {
            leave();
        }
    }

    private AppendResult submitAndCommit(Connection connection, GateTransaction transaction) throws SQLException {
        if (!isSubmitting()) {
            throw new CommitRejectedException(closedReason(null));
        }
        long leadersTerm = ledger.leaf(ledger.head().size() - 1).term();
        LedgerRecordFactory.PreparedRecord prepared =
                prepareRecord(transaction, connection, leadersTerm, appliedLeaves::awaitNoGaps);
        return submitted.run(prepared.entry().id(), () -> {
            long proposed = System.nanoTime();
            try {
                AppendResult leaf = submitter.orElseThrow().submit(prepared.entry(), leadersTerm);
                return commitLocally(connection, prepared, leaf);
            } catch (EngineException rejection) {
                throw new CommitRejectedException(rejection);
            } finally {
                transaction.setQuorumNanos(System.nanoTime() - proposed);
            }
        });
    }

    /**
     * Commits a record that another organisation has executed. Its rows are applied before it is proposed, so that their
     * locks order it among this node's own transactions.
     *
     * @param connection an ungated connection that does not commit automatically
     * @param submittedTerm the term that the other organisation believes to be current
     * @return the tables that it has changed
     * @throws CommitRejectedException if it was rejected; see its reason
     */
    public Set<String> commitSubmitted(Connection connection, LedgerEntry entry, long submittedTerm)
            throws SQLException {
        long decisionTerm = enter(epoch);
        try {
            if (submittedTerm != decisionTerm) {
                throw new CommitRejectedException(new EngineException.NotCurrent(null));
            }
            if (ledger.find(entry.id()).isPresent()) {
                throw new CommitRejectedException(new EngineException.UnknownOutcome(entry.id(), null));
            }
            PrivatePart part =
                    PrivatePart.decodeUntrusted(ledger.cipher().decrypt(entry.id(), entry.privatePart()), schema);
            applyOrConflict(connection, part.changes());
            LedgerEntry proposed = records.relabel(entry, decisionTerm);
            String kind = JsonCodec.parse(entry.publicPart()).path("kind").asString("");
            commitLocally(
                    connection,
                    new LedgerRecordFactory.PreparedRecord(proposed, kind, part.cases(), Map.of()),
                    append(proposed, decisionTerm));
            notifyChanged();
            return part.changes().stream().map(image -> image.table().name()).collect(Collectors.toSet());
        } catch (SQLException | RuntimeException | Error e) {
            rollbackQuietly(connection);
            throw e;
        } finally {
            leave();
        }
    }

    private static void applyOrConflict(Connection connection, List<RowImage> changes) throws CommitRejectedException {
        try (RowImageApplier applier = new RowImageApplier(connection)) {
            for (RowImage change : changes) {
                if (applier.apply(change) != 1) {
                    throw new SQLException("a row of " + change.table().name() + " is gone");
                }
            }
        } catch (SQLException e) {
            throw new CommitRejectedException(conflict());
        }
    }

    /** Returns the error for a transaction that another organisation's has overtaken. It can be repeated at once. */
    public static EngineException.NotCurrent conflict() {
        return new EngineException.NotCurrent(EngineTransaction.conflict("another organisation has changed a row"));
    }

    private AppendResult commitLocally(
            Connection connection, LedgerRecordFactory.PreparedRecord prepared, AppendResult leaf) throws SQLException {
        // Another organisation can submit a record with the same id at the same time.
        if (ledger.memberScope().isShared()
                && !Arrays.equals(
                        ledger.leaf(leaf.index()).privatePart(),
                        prepared.entry().privatePart())) {
            rollbackQuietly(connection);
            throw new CommitRejectedException(new EngineException.UnknownOutcome(leaf.id(), null));
        }
        CommandIdContext.markCommitted(leaf.id());
        try {
            failpoints.onStep(Step.AFTER_QUORUM, prepared.entry());
            LeafMarkerRepository.insert(connection, leaf, prepared.kind(), prepared.caseNumbers());
            failpoints.onStep(Step.BEFORE_COMMIT, prepared.entry());
            connection.commit();
        } catch (SQLException | RuntimeException | Error e) {
            close();
            LOG.error("Leaf {} is in the ledger but not in the database; it will be replayed", leaf.index(), e);
            throw new CommitRejectedException(new EngineException.UnknownOutcome(leaf.id(), e));
        }
        appliedLeaves.add(leaf.index());
        records.names().onCommitted(prepared.cases());
        failpoints.onStep(Step.AFTER_COMMIT, prepared.entry());
        failpoints.onStep(Step.BEFORE_REPLY, prepared.entry());
        return leaf;
    }

    private LedgerRecordFactory.PreparedRecord prepareRecord(
            GateTransaction transaction, Connection connection, long decisionTerm, LongSupplier base)
            throws SQLException {
        try {
            LedgerRecordFactory.PreparedRecord prepared = records.create(
                    transaction,
                    connection,
                    decisionTerm,
                    memberScope().member().map(own -> new LedgerRecordFactory.Execution(own.name(), base.getAsLong())));
            if (transaction.hasUnverifiedCase()) {
                throw new CommitRejectedException(CaseProjection.notVerified());
            }
            failpoints.onStep(Step.BEFORE_PROPOSE, prepared.entry());
            return prepared;
        } catch (LedgerException e) {
            throw new CommitRejectedException(handleLedgerError(e));
        } catch (EngineException.NotPermitted unsigned) {
            throw new CommitRejectedException(unsigned);
        }
    }

    private AppendResult appendTimed(GateTransaction transaction, LedgerEntry entry, long decisionTerm)
            throws CommitRejectedException {
        long proposed = System.nanoTime();
        try {
            return append(entry, decisionTerm);
        } finally {
            transaction.setQuorumNanos(System.nanoTime() - proposed);
        }
    }

    /**
     * Appends the record. An uncertain outcome closes the gate before the rollback, so that transactions waiting for
     * this one's row locks cannot commit without its changes while its record may still be in the log.
     */
    private AppendResult append(LedgerEntry entry, long decisionTerm) throws CommitRejectedException {
        try {
            failpoints.onStep(Step.PROPOSING, entry);
            return requireSameTerm(ledger.append(entry, decisionTerm), decisionTerm);
        } catch (LedgerException e) {
            throw new CommitRejectedException(handleLedgerError(e));
        } catch (RuntimeException | Error e) {
            close();
            throw new CommitRejectedException(new EngineException.UnknownOutcome(entry.id(), e));
        }
    }

    /**
     * Rejects a record from a later term: the next leader executed the retried command, so that record does not contain
     * this transaction's changes.
     */
    private AppendResult requireSameTerm(AppendResult leaf, long decisionTerm) throws CommitRejectedException {
        if (leaf.term() == decisionTerm) {
            return leaf;
        }
        close();
        throw new CommitRejectedException(new EngineException.UnknownOutcome(leaf.id(), null));
    }

    private synchronized long enter(long transactionEpoch) throws CommitRejectedException {
        if (!open || transactionEpoch != epoch) {
            throw new CommitRejectedException(closedReason(null));
        }
        committing++;
        return term;
    }

    private synchronized void leave() {
        committing--;
        notifyAll();
    }

    /**
     * Translates a ledger error. All but an oversized or invalid record may mean lost leadership or quorum, and close the gate.
     */
    private EngineException handleLedgerError(LedgerException rejection) {
        return switch (rejection) {
            case LedgerException.NoQuorum e -> {
                close();
                yield new EngineException.NoQuorum(e);
            }
            case LedgerException.StaleTerm e -> {
                close();
                yield new EngineException.NotCurrent(e);
            }
            case LedgerException.UnknownOutcome e -> {
                close();
                yield new EngineException.UnknownOutcome(e.recordId(), e);
            }
            case LedgerException.TooLarge e -> new EngineException.NotPermitted("record-too-large", Map.of());
            case LedgerException.Invalid e when e.violation().rule() == Violation.Rule.CONFLICT -> conflict();
            case LedgerException.Invalid e
            when e.violation().rule() == Violation.Rule.APPROVAL ->
                new EngineException.NotPermitted(
                        "consortium.not-approved", Map.of("line", e.violation().detail()));
            case LedgerException.Invalid e
            when e.violation().rule() == Violation.Rule.TIME -> {
                LOG.warn(
                        "A record was not committed. {}. If this repeats, check the clocks of all nodes",
                        e.violation());
                yield conflict(); // after a stop, the other organisations need a few seconds to record their times
            }
            case LedgerException.Invalid e -> {
                LOG.warn("A record was not committed. {}", e.violation());
                yield new EngineException.NotPermitted(
                        switch (e.violation().rule()) {
                            case AUTHORITY -> "consortium.other-member";
                            case SHARED_CHANGE -> "consortium.shared-change";
                            default -> "consortium.invalid";
                        },
                        Map.of());
            }
            default -> {
                close();
                yield closedReason(rejection);
            }
        };
    }

    private EngineException closedReason(Throwable cause) {
        if (closedPermanently) {
            return new EngineException.Diverged(cause);
        }
        if (ledger.disk().isLow() && !isAnotherNodeLeader()) {
            return new EngineException.DiskFull(cause);
        }
        return hasQuorum() ? new EngineException.NotCurrent(cause) : new EngineException.NoQuorum(cause);
    }

    private static void rollbackQuietly(Connection connection) {
        try {
            connection.rollback();
        } catch (SQLException e) {
            LOG.warn("The database did not roll back; its connection will be closed", e);
        }
    }
}
