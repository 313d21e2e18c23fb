package org.chancery.audit.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.audit.attestation.ConformanceStatementFactory;
import org.chancery.audit.attestation.ConformanceStatementNote;
import org.chancery.audit.conformance.CaseStatement;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.LogView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attests one log's conformance for one witness: feeds every entry to a checker and signs the findings. Only entries
 * that lead to a cosigned root are attested; others are discarded. When a previously missing model becomes available,
 * the log is replayed, and later statements replace the unchecked findings with the real results. It also signs the
 * certificate of each ended case, and resumes from the saved checker state after a restart.
 *
 * <p>{@link #attest}, {@link #save} and {@link #close} must not be called concurrently.
 */
public final class ConformanceAttestor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ConformanceAttestor.class);

    /** Interval between checks for previously unavailable models. */
    private static final Duration MODEL_POLL_INTERVAL = Duration.ofMinutes(1);

    /** Delay before a replay after entries did not match the cosigned root; doubles on each consecutive failure. */
    private static final Duration INITIAL_BACKOFF = Duration.ofSeconds(10);

    private static final int MAX_DOUBLINGS = 9;

    /** Limits disk writes, since under load there are several statements a second. */
    private static final Duration STATEMENT_SAVE_INTERVAL = Duration.ofSeconds(10);

    /** Entries checked since the last save are checked again after a crash. */
    private static final Duration STATE_SAVE_INTERVAL = Duration.ofMinutes(1);

    private final String origin;
    private final String witness;
    private final FileSigningKey key;
    private final Supplier<ConformanceChecker> checkers;
    private final ConformanceStatementStore statementStore;
    private final Clock clock;
    private final CaseCertificateIssuer certificates;
    private final CheckerSnapshotStore snapshots;
    private Optional<ConformanceSession> session = Optional.empty();
    private int consecutiveResets;
    private Instant retryAt = Instant.MIN;
    private String resetReason = "";
    private Instant modelsPolledAt = Instant.MIN;
    private Instant statementSavedAt = Instant.MIN;
    private Instant stateSavedAt = Instant.MIN;
    private boolean statementUnsaved;
    private volatile boolean stopped;
    private volatile Optional<ConformanceStatement> latest;

    /**
     * @param witness the witness's name
     * @param key its conformance key; its other key only cosigns checkpoints
     * @param checkers creates a checker for each full replay
     * @param statementStore stores the last statement, which is served until there is a newer one
     * @param certificateDirectory directory for case certificates
     * @param snapshots stores the checker's state
     */
    ConformanceAttestor(
            String origin,
            FileSigningKey key,
            String witness,
            Supplier<ConformanceChecker> checkers,
            ConformanceStatementStore statementStore,
            Path certificateDirectory,
            CheckerSnapshotStore snapshots,
            Clock clock) {
        this.origin = origin;
        this.witness = witness;
        this.key = key;
        this.checkers = checkers;
        this.statementStore = statementStore;
        this.clock = clock;
        this.certificates = new CaseCertificateIssuer(certificateDirectory, key, clock);
        this.snapshots = snapshots;
        this.latest = statementStore.load(origin, verifierKey());
    }

    /** Returns the witness's name. */
    String witness() {
        return witness;
    }

    VerifierKey verifierKey() {
        return key.verifierKey();
    }

    /** Returns the issuer of its case certificates. */
    CaseCertificateIssuer certificates() {
        return certificates;
    }

    /** Returns the latest statement, if any. */
    public Optional<ConformanceStatement> latestStatement() {
        return latest;
    }

    /**
     * Checks the new entries up to this head and signs a statement.
     *
     * @param cosigned a head that this witness has cosigned
     * @throws LedgerException.Unavailable if the entries do not match that root; nothing is signed, and the log is
     *     replayed after a delay
     */
    public void attest(TreeHead cosigned, LogView log) {
        if (stopped) {
            return;
        }
        if (clock.instant().isBefore(retryAt)) {
            throw backoffError();
        }
        ConformanceSession existing = session.orElseGet(() -> resumeOrRestart(cosigned, log));
        boolean replay = canCheckMore(existing);
        ConformanceSession current = replay ? restart() : existing;
        boolean upToDate = current.head().equals(cosigned)
                && latest.filter(last -> last.head().equals(cosigned)).isPresent();
        if (!replay && upToDate) {
            return;
        }
        if (!checkUpTo(current, cosigned, log)) {
            return; // already past this head, or stopping
        }
        ConformanceStatement statement = sign(cosigned, current.findings());
        resetOnStateMismatch(() -> certify(current.checker(), cosigned));
        consecutiveResets = 0;
        latest = Optional.of(statement); // published after the certificates, so that readers find them
        statementUnsaved = true;
        if (!clock.instant().isBefore(statementSavedAt.plus(STATEMENT_SAVE_INTERVAL))) {
            saveStatement();
        }
    }

    private ConformanceSession resumeOrRestart(TreeHead cosigned, LogView log) {
        Optional<ConformanceSession> resumed = ConformanceSession.resume(checkers, snapshots, cosigned, log);
        resumed.ifPresent(existing -> stateSavedAt = clock.instant());
        session = resumed;
        return resumed.orElseGet(this::restart);
    }

    private ConformanceSession restart() {
        session.ifPresent(ConformanceSession::close);
        ConformanceSession fresh = ConformanceSession.start(checkers.get(), snapshots);
        stateSavedAt = clock.instant();
        session = Optional.of(fresh);
        return fresh;
    }

    /** @return whether the checked size now equals the cosigned size */
    private boolean checkUpTo(ConformanceSession current, TreeHead cosigned, LogView log) {
        resetOnStateMismatch(() -> current.checkUpTo(cosigned.size(), log, () -> afterBatch(current)));
        if (current.head().size() != cosigned.size()) {
            return false;
        }
        if (!current.head().equals(cosigned)) {
            throw resetWithBackoff(
                    "The entries of " + origin + " as they were read did not lead to the root that was cosigned");
        }
        return true;
    }

    /** Runs an action that reads saved state. If that state was altered, discards it and schedules a replay. */
    private void resetOnStateMismatch(Runnable action) {
        try {
            action.run();
        } catch (CheckerStateStore.StateMismatchException e) {
            discardSnapshot(e);
            throw resetWithBackoff(
                    "The saved checker state of " + origin + " does not match the log: " + e.getMessage());
        }
    }

    private void discardSnapshot(CheckerStateStore.StateMismatchException e) {
        snapshots.delete();
        snapshots.logRejected(e.getMessage());
    }

    private boolean afterBatch(ConformanceSession current) {
        if (!clock.instant().isBefore(stateSavedAt.plus(STATE_SAVE_INTERVAL))) {
            saveState(current);
        }
        return !stopped;
    }

    /** Signs the certificates of ended cases in batches, since a long log has very many. */
    private void certify(ConformanceChecker checker, TreeHead head) {
        List<CaseStatement> ended = checker.pollEndedCases(origin, head);
        do {
            certificates.sign(ended);
            ended = checker.pollEndedCases(origin, head);
        } while (!ended.isEmpty());
    }

    /** Saves the state only when no certificate is pending, since a resumed checker would not issue those. */
    private void saveState(ConformanceSession current) {
        if (!certificates.isDrained()) {
            return;
        }
        stateSavedAt = clock.instant();
        try {
            current.save();
        } catch (IOException | LedgerException e) {
            LOG.warn(
                    "Could not save the checker state of {}; recent entries will be checked again after a restart",
                    witness,
                    e);
        }
    }

    /** Makes a {@link #attest} call running on another thread return soon. */
    void stop() {
        stopped = true;
    }

    /** Saves the last statement and the checker's state. */
    public void save() {
        saveStatement();
        try {
            session.ifPresent(this::saveState);
        } catch (CheckerStateStore.StateMismatchException e) {
            discardSnapshot(e);
        }
    }

    /** Calls {@link #save} and closes the files. */
    @Override
    public void close() {
        save();
        session.ifPresent(ConformanceSession::close);
        session = Optional.empty();
        certificates.close();
    }

    private void saveStatement() {
        if (!statementUnsaved) {
            return;
        }
        try {
            statementStore.save(latest.orElseThrow());
            statementSavedAt = clock.instant();
            statementUnsaved = false;
        } catch (IOException e) {
            LOG.warn(
                    "Could not save the last statement of {}; after a restart it is missing until checking completes",
                    witness,
                    e);
        }
    }

    private boolean canCheckMore(ConformanceSession current) {
        Instant now = clock.instant();
        if (now.isBefore(modelsPolledAt.plus(MODEL_POLL_INTERVAL))) {
            return false;
        }
        modelsPolledAt = now;
        return current.checker().canCheckMore();
    }

    /** Discards the session and backs off. The saved snapshot may still be valid and is tried again. */
    private LedgerException resetWithBackoff(String reason) {
        resetReason = reason;
        session.ifPresent(ConformanceSession::close);
        session = Optional.empty();
        retryAt = clock.instant().plus(INITIAL_BACKOFF.multipliedBy(1L << Math.min(consecutiveResets, MAX_DOUBLINGS)));
        consecutiveResets++;
        return backoffError();
    }

    private LedgerException backoffError() {
        return new LedgerException.Unavailable(
                resetReason + ". The results were discarded, and the entries will be read again after "
                        + retryAt.truncatedTo(ChronoUnit.SECONDS));
    }

    private ConformanceStatement sign(TreeHead head, List<ConformanceFinding> findings) {
        Instant at = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        String text = ConformanceStatementNote.text(origin, head, at, findings);
        SignedNote note = key.signNote(text);
        return ConformanceStatementFactory.create(key.name(), verifierKey().text(), head, at, findings, note.render());
    }
}
