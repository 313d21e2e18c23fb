package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.chancery.ledger.CaseStatement;
import org.chancery.ledger.Head;
import org.chancery.ledger.Judge;
import org.chancery.ledger.JudgeMemory;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.SigningKey;
import org.chancery.ledger.verify.LawfulnessNote;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Attests one log's conformance for one witness: feeds every entry to a checker and signs the findings. Only entries
 * that lead to a cosigned root are attested; others are discarded. When a previously missing model becomes available,
 * the log is replayed, and later statements replace the unchecked findings with the real results. It also signs the
 * certificate of each ended case, and resumes from the saved checker state after a restart.
 *
 * <p>{@link #judge}, {@link #keep} and {@link #close} must not be called concurrently.
 */
public final class Jury implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Jury.class);

    /** Interval between checks for previously unavailable models. */
    private static final Duration LOOK = Duration.ofMinutes(1);

    /** Delay before a replay after entries did not match the cosigned root; doubles on each consecutive failure. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private static final int MAX_DOUBLINGS = 9;

    /** Limits disk writes, since under load there are several statements a second. */
    private static final Duration KEPT = Duration.ofSeconds(10);

    /** Entries checked since the last save are checked again after a crash. */
    private static final Duration STATE_KEPT = Duration.ofMinutes(1);

    private final String origin;
    private final String witness;
    private final SigningKey key;
    private final Supplier<Judge> judges;
    private final StatementFiles files;
    private final Clock clock;
    private final Certificates certificates;
    private final JudgeFolder folder;
    private Optional<Reading> reading = Optional.empty();
    private int wrong;
    private Instant anew = Instant.MIN;
    private String forgotten = "";
    private Instant looked = Instant.MIN;
    private Instant kept = Instant.MIN;
    private Instant stateKept = Instant.MIN;
    private boolean keepLast;
    private volatile boolean stopped;
    private volatile Optional<Lawfulness> newest;

    /**
     * @param witness the witness's name
     * @param key its conformance key; its other key only cosigns checkpoints
     * @param judges creates a checker for each full replay
     * @param files stores the last statement, which is served until there is a newer one
     * @param certified directory for case certificates
     * @param folder stores the checker's state
     */
    Jury(
            String origin,
            SigningKey key,
            String witness,
            Supplier<Judge> judges,
            StatementFiles files,
            Path certified,
            JudgeFolder folder,
            Clock clock) {
        this.origin = origin;
        this.witness = witness;
        this.key = key;
        this.judges = judges;
        this.files = files;
        this.clock = clock;
        this.certificates = new Certificates(certified, key, clock);
        this.folder = folder;
        this.newest = files.newest(origin, verifierKey());
    }

    /** Returns the witness's name. */
    String witness() {
        return witness;
    }

    VerifierKey verifierKey() {
        return new VerifierKey(key.name(), key.publicKey());
    }

    /** Returns the issuer of its case certificates. */
    Certificates certificates() {
        return certificates;
    }

    /** Returns the latest statement, if any. */
    public Optional<Lawfulness> newest() {
        return newest;
    }

    /**
     * Checks the new entries up to this head and signs a statement.
     *
     * @param cosigned a head that this witness has cosigned
     * @throws LedgerException.Unavailable if the entries do not match that root; nothing is signed, and the log is
     *     replayed after a delay
     */
    public void judge(Head cosigned, LogView log) {
        if (stopped) {
            return;
        }
        if (clock.instant().isBefore(anew)) {
            throw waiting();
        }
        Reading known = reading.orElseGet(() -> begin(cosigned, log));
        boolean again = couldSeeMore(known);
        Reading present = again ? beginAnew() : known;
        boolean stated = present.head().equals(cosigned)
                && newest.filter(said -> said.head().equals(cosigned)).isPresent();
        if (!again && stated) {
            return;
        }
        if (!read(present, cosigned, log)) {
            return; // already past this head, or stopping
        }
        Lawfulness statement = sign(cosigned, present.findings());
        asItWasPutBy(() -> certify(present.judge(), cosigned));
        wrong = 0;
        newest = Optional.of(statement); // published after the certificates, so that readers find them
        keepLast = true;
        if (!clock.instant().isBefore(kept.plus(KEPT))) {
            keepStatement();
        }
    }

    private Reading begin(Head cosigned, LogView log) {
        Optional<Reading> before = Reading.goingOn(judges, folder, cosigned, log);
        before.ifPresent(known -> stateKept = clock.instant());
        reading = before;
        return before.orElseGet(this::beginAnew);
    }

    private Reading beginAnew() {
        reading.ifPresent(Reading::close);
        Reading fresh = Reading.anew(judges.get(), folder);
        stateKept = clock.instant();
        reading = Optional.of(fresh);
        return fresh;
    }

    /** @return whether the checked size now equals the cosigned size */
    private boolean read(Reading present, Head cosigned, LogView log) {
        asItWasPutBy(() -> present.upTo(cosigned.size(), log, () -> goesOn(present)));
        if (present.head().size() != cosigned.size()) {
            return false;
        }
        if (!present.head().equals(cosigned)) {
            throw forget("The entries of " + origin + " as they were read did not lead to the root that was cosigned");
        }
        return true;
    }

    /** Runs an action that reads saved state. If that state was altered, discards it and schedules a replay. */
    private void asItWasPutBy(Runnable asking) {
        try {
            asking.run();
        } catch (JudgeMemory.Contradicted e) {
            distrust(e);
            throw forget("The saved checker state of " + origin + " does not match the log: "
                    + e.getMessage());
        }
    }

    private void distrust(JudgeMemory.Contradicted e) {
        folder.forget();
        folder.refuse(e.getMessage());
    }

    private boolean goesOn(Reading present) {
        if (!clock.instant().isBefore(stateKept.plus(STATE_KEPT))) {
            keepState(present);
        }
        return !stopped;
    }

    /** Signs the certificates of ended cases in batches, since a long log has very many. */
    private void certify(Judge judge, Head head) {
        List<CaseStatement> ended = judge.ended(origin, head);
        do {
            certificates.sign(ended);
            ended = judge.ended(origin, head);
        } while (!ended.isEmpty());
    }

    /** Saves the state only when no certificate is pending, since a resumed checker would not issue those. */
    private void keepState(Reading present) {
        if (!certificates.areSigned()) {
            return;
        }
        stateKept = clock.instant();
        try {
            present.keep();
        } catch (IOException | LedgerException e) {
            LOG.warn("Could not save the checker state of {}; recent entries will be checked again after a restart", witness, e);
        }
    }

    /** Makes a {@link #judge} call running on another thread return soon. */
    void stop() {
        stopped = true;
    }

    /** Saves the last statement and the checker's state. */
    public void keep() {
        keepStatement();
        try {
            reading.ifPresent(this::keepState);
        } catch (JudgeMemory.Contradicted e) {
            distrust(e);
        }
    }

    /** Calls {@link #keep} and closes the files. */
    @Override
    public void close() {
        keep();
        reading.ifPresent(Reading::close);
        reading = Optional.empty();
    }

    private void keepStatement() {
        if (!keepLast) {
            return;
        }
        try {
            files.keep(newest.orElseThrow());
            kept = clock.instant();
            keepLast = false;
        } catch (IOException e) {
            LOG.warn(
                    "Could not save the last statement of {}; after a restart it is missing until checking completes",
                    witness,
                    e);
        }
    }

    private boolean couldSeeMore(Reading present) {
        Instant now = clock.instant();
        if (now.isBefore(looked.plus(LOOK))) {
            return false;
        }
        looked = now;
        return present.judge().couldSeeMore();
    }

    /** Discards the session and backs off. The saved snapshot may still be valid and is tried again. */
    private LedgerException forget(String why) {
        forgotten = why;
        reading.ifPresent(Reading::close);
        reading = Optional.empty();
        anew = clock.instant().plus(PAUSE.multipliedBy(1L << Math.min(wrong, MAX_DOUBLINGS)));
        wrong++;
        return waiting();
    }

    private LedgerException waiting() {
        return new LedgerException.Unavailable(
                forgotten + ". The results were discarded, and the entries will be read again after "
                        + anew.truncatedTo(ChronoUnit.SECONDS),
                null);
    }

    private Lawfulness sign(Head head, List<Judgement> findings) {
        Instant at = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        String text = LawfulnessNote.text(origin, head, at, findings);
        SignedNote.Signature line = new SignedNote.Signature(
                key.name(), verifierKey().keyId(), key.sign(text.getBytes(StandardCharsets.UTF_8)));
        SignedNote note = new SignedNote(text, List.of(line));
        return new Lawfulness(key.name(), verifierKey().text(), head, at, findings, note.render());
    }
}
