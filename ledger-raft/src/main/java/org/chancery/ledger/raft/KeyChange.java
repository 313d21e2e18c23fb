package org.chancery.ledger.raft;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LogKeys;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptText;
import org.chancery.ledger.verify.SignatureAlgorithm;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessPolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retires a log key and activates its successor (ADR 0016). Progress is tracked in the data directory
 * ({@link KeyFiles}): {@code log.next} names the new key's file, and is written first and deleted last;
 * {@code log.current} names the active file. Existing entries are not appended again.
 *
 * <p>If the old key is still trusted, it signs the entry that announces the new one. That receipt is stored in
 * {@code log.keys}, so verifiers that know only the old key can learn the new one. A compromised key signs only its own
 * revocation.
 */
public final class KeyChange {

    private static final Logger LOG = LoggerFactory.getLogger(KeyChange.class);
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Timeout for steps the rotation cannot do without. A witness that timed out is retried only after ten seconds. */
    private static final Duration INSISTING = Duration.ofSeconds(30);

    private final QuorumConfig config;
    private final Clock clock;
    private final KeyFiles files;
    private final List<VoterSlot> here;

    public KeyChange(QuorumConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
        this.files = KeyFiles.main(config.data());
        this.here = Seats.of(config).here();
    }

    /** See {@link LogKeys#history}. */
    public static Optional<String> told(Path data) {
        return KeyEntries.cannotBeJudged(data) ? Optional.empty() : KeyFiles.told(data);
    }

    /**
     * Checks that no rotation is half done, leaving an unannounced or compromised key active. Verifiers would treat its
     * signatures as forged.
     *
     * @throws LedgerException.Unavailable if one is
     */
    static void requireAnnounced(Path data) {
        requireNone(KeyFiles.unannounced(data));
    }

    private static void requireNone(Set<SignatureAlgorithm> unannounced) {
        if (!unannounced.isEmpty()) {
            throw new LedgerException.Unavailable(
                    "A log key change is incomplete, and new signatures would look forged. Nothing"
                            + " is lost: repeat the same ./chancery keys … command, then start again"
                            + " (OPERATING, keys).",
                    null);
        }
    }

    /** See {@link LogKeys#change}. */
    public LogKeys.Change run(LogKeys.Line line, LogKeys.Reason reason, List<LogKeys.Officer> officers) {
        int needed = reason instanceof LogKeys.Reason.Compromised ? 2 : 1;
        KeyOrder order = KeyOrder.of(config.origin(), files.officers(), officers, needed);
        requireLog();
        Set<SignatureAlgorithm> others = new TreeSet<>(KeyFiles.unannounced(config.data()));
        others.remove(NewKey.algorithm(line));
        requireNone(others);
        if (reason instanceof LogKeys.Reason.Compromised(Instant since)) {
            requirePast(since);
        }
        NewKey fresh = ClusterFounding.isNode(config.data()) ? handedOut(line, reason, order) : madeHere(line, reason);
        KeyFiles.Next next = fresh.next();
        KeyEnding ending = new KeyEnding(new KeyEvent.Added(fresh.key(), next.before()), NewKey.theft(reason));
        if (reason instanceof LogKeys.Reason.Routine && !fresh.files().isInUse(next)) {
            append(fresh.before(), order, List.of(List.of(ending.added())), true);
        }
        if (ending.theft().isPresent() && !fresh.files().isInUse(next)) {
            tellUnder(fresh.before(), order, ending);
        }
        fresh.files().use(next, fresh.key());
        List<Long> entries;
        try (LocalGroup group = LocalGroup.startToChangeKeys(fresh.after())) {
            entries = append(group, order, ending.records(ordered(group)), false);
        }
        fresh.files().finish(next, folders());
        return new LogKeys.Change(fresh.key().text(), entries);
    }

    /** Returns the directories of the local voters. */
    List<VoterFolder> folders() {
        return here.stream().map(VoterSlot::folder).toList();
    }

    private NewKey madeHere(LogKeys.Line line, LogKeys.Reason reason) {
        KeyFiles changing = new KeyFiles(config.data(), NewKey.algorithm(line));
        Optional<Instant> theft = NewKey.theft(reason);
        if (changing.next().filter(changing::isInUse).isEmpty()
                && theft.flatMap(since ->
                                KeyEnding.recorded(changing, files.history().events(config.origin()), since))
                        .isPresent()) {
            throw KeyEnding.recordedAlready(theft.get());
        }
        return NewKey.of(config, line, reason, here.getFirst().folder());
    }

    /**
     * Creates the next key in a cluster, where all nodes share it. This node first catches up, and a majority must hold
     * the new key before anything is recorded.
     */
    private NewKey handedOut(LogKeys.Line line, LogKeys.Reason reason, KeyOrder order) {
        KeyFiles changing = new KeyFiles(config.data(), NewKey.algorithm(line));
        Optional<KeyFiles.Next> begun = changing.next();
        try (LocalGroup group = LocalGroup.start(config, RaftSettings.USUAL, clock)) {
            KeyDesk desk = group.keyDesk().orElseThrow();
            desk.awaitAbreast();
            VoterFolder voter = here.getFirst().folder();
            List<KeyEvent> told = ordered(group);
            if (changing.next()
                    .filter(next -> !changing.isInUse(next) && told.contains(new KeyEvent.Retired(next.before())))
                    .isPresent()) {
                changing.giveUp(); // the entry that retired the old key may have retired this one too
            }
            // The other nodes completed the interrupted rotation: only its receipts are missing.
            NewKey.theft(reason)
                    .map(since -> untoldTheft(changing, begun, told, since))
                    .orElseGet(() -> begun.filter(next -> changing.next().isEmpty() && changing.isInUse(next)))
                    .ifPresent(next -> changing.begin(voter, next));
            NewKey fresh = NewKey.of(config, line, reason, voter);
            if (!changing.isInUse(fresh.next())) {
                List<KeyEvent> added =
                        List.of(new KeyEvent.Added(fresh.key(), fresh.next().before()));
                long term = group.ledger().status().term();
                desk.succession()
                        .handOut(
                                fresh.next(),
                                entry(order, added, term, KeyDesk.NONE).publicPart());
            }
            return fresh;
        }
    }

    /**
     * Finds the rotation for this compromise, if it is in the log but did not finish.
     *
     * @param begun the content of {@code log.next} before this node caught up
     * @throws LedgerException.Unavailable if nothing remains to be done, or this node lacks the new key
     */
    private Optional<KeyFiles.Next> untoldTheft(
            KeyFiles changing, Optional<KeyFiles.Next> begun, List<KeyEvent> told, Instant since) {
        return KeyEnding.recorded(changing, told, since).map(added -> {
            boolean brokenOff = begun.flatMap(KeyFiles.Next::theft).equals(Optional.of(since))
                    || !files.history().events(config.origin()).contains(added);
            if (!brokenOff || !added.key().equals(changing.present())) {
                throw KeyEnding.recordedAlready(since);
            }
            return new KeyFiles.Next(changing.current(), added.after(), Optional.of(since));
        });
    }

    /**
     * Reads the key events from the log. {@code log.keys} is not enough: a failed rotation may have left no receipt.
     */
    private List<KeyEvent> ordered(LocalGroup group) {
        if (group.keyDesk().isPresent()) {
            return group.keyDesk().get().succession().entries().ordered();
        }
        KeyEntries entries =
                new KeyEntries(config.data(), config.origin(), here.getFirst().folder());
        List<KeyEvent> events = new ArrayList<>();
        KeyRecovery.eachAboutKeys(
                group.ledger(),
                config.origin(),
                leaf -> events.addAll(entries.ordered(leaf.index(), leaf.publicPart())));
        return events;
    }

    private Entry entry(KeyOrder order, List<KeyEvent> events, long term, long refused) {
        return order.entry(events, here.getFirst().id(), term, clock.instant(), refused);
    }

    /**
     * Signs the revocation with the compromised key, for verifiers that trust only that key. If the key or its token is
     * unavailable, only verifiers that check the officers' signatures learn of it ({@link KeyHistory}).
     */
    private void tellUnder(QuorumConfig stolen, KeyOrder order, KeyEnding ending) {
        try (LocalGroup group = LocalGroup.startToChangeKeys(stolen)) {
            append(group, order, List.of(ending.ends(ordered(group))), false);
        } catch (LedgerException.Unavailable gone) {
            LOG.warn(
                    "The stolen key cannot sign its revocation; only verifiers that check the officers will see it: {}",
                    gone.getMessage());
        }
    }

    void requireLog() {
        if (!LocalGroup.hasBegun(config)) {
            throw new LedgerException.Unavailable(
                    "The key was not changed: there is no log in " + config.data() + " yet.", null);
        }
    }

    /** Rejects a future compromise time, until which the attacker's signatures would be accepted. */
    private void requirePast(Instant since) {
        if (since.isAfter(clock.instant())) {
            throw new LedgerException.Unavailable(
                    "The key was not changed: " + since
                            + " is in the future. Give the earliest time, in UTC, at which"
                            + " the key may have been compromised.",
                    null);
        }
    }

    /** See {@link LogKeys#stolen}. */
    public LogKeys.Change stolen(String key, Instant since, List<LogKeys.Officer> officers) {
        KeyOrder order = KeyOrder.of(config.origin(), files.officers(), officers, 2);
        requireLog();
        requireAnnounced(config.data());
        requirePast(since);
        try {
            VerifierKey lost = VerifierKey.parse(key);
            List<Long> entries = appendTheft(lost, since, order);
            return new LogKeys.Change(files.present().text(), entries);
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable("Nothing was recorded: this is not a verifier key: " + key, e);
        }
    }

    /** @param events the key events in the log; this node's files may lag behind them */
    private void requireEarlier(VerifierKey lost, List<KeyEvent> events) {
        Optional<VerifierKey> present =
                new KeyFiles(config.data(), lost.algorithm()).known().flatMap(key -> KeySuccession.heir(events, key));
        if (!lost.name().equals(config.origin()) || present.filter(lost::equals).isPresent()) {
            throw new LedgerException.Unavailable(
                    "Nothing was recorded: this is the log's current key, or not a key of this log.", null);
        }
    }

    /**
     * Appends the records under the active keys and stores their receipts.
     *
     * @param signing the voters and their signing configuration
     * @param last whether this is the last chance to issue receipts under this key, so the witness policy must be met
     *     now
     */
    List<Long> append(QuorumConfig signing, KeyOrder order, List<List<KeyEvent>> records, boolean last) {
        try (LocalGroup group = LocalGroup.startToChangeKeys(signing)) {
            return append(group, order, records, last);
        }
    }

    /** Records the compromise of a former key. The node starts normally, since none of its active keys changes. */
    private List<Long> appendTheft(VerifierKey lost, Instant since, KeyOrder order) {
        try (LocalGroup group = LocalGroup.start(config, RaftSettings.USUAL, clock)) {
            group.keyDesk().ifPresent(KeyDesk::awaitAbreast);
            List<KeyEvent> told = ordered(group);
            requireEarlier(lost, told);
            return append(group, order, List.of(KeyEnding.foundStolen(lost, since, told)), false);
        }
    }

    private List<Long> append(LocalGroup group, KeyOrder order, List<List<KeyEvent>> records, boolean last) {
        Ledger ledger = group.ledger();
        List<Long> entries = new ArrayList<>();
        for (List<KeyEvent> events : records) {
            entries.add(append(group, events, (term, refused) -> entry(order, events, term, refused)));
        }
        KeyHistory receipts = new KeyHistory(
                entries.stream().map(index -> witnessed(ledger, index, last)).toList());
        group.keyDesk()
                .ifPresentOrElse(
                        desk -> desk.tell(receipts),
                        () -> files.history(files.history().and(receipts)));
        return List.copyOf(entries);
    }

    private static long append(LocalGroup group, List<KeyEvent> events, KeyDesk.Draft entry) {
        return group.keyDesk()
                .map(desk -> desk.append(events, entry))
                .orElseGet(() -> appendHere(group.ledger(), entry));
    }

    /** Appends with retries, since voters on a busy machine may briefly lose contact. Duplicates add no leaf. */
    private static long appendHere(Ledger ledger, KeyDesk.Draft entry) {
        long end = System.nanoTime() + INSISTING.toNanos();
        Optional<LedgerException> unknown = Optional.empty();
        while (true) {
            try {
                long term = ledger.writableTerm()
                        .orElseThrow(() -> new LedgerException.NoQuorum("the voters did not find a leader"));
                return ledger.append(entry.in(term, KeyDesk.NONE), term).index();
            } catch (LedgerException.NoQuorum | LedgerException.StaleTerm | LedgerException.UnknownOutcome notYet) {
                if (notYet instanceof LedgerException.UnknownOutcome) {
                    unknown = Optional.of(notYet);
                }
                if (System.nanoTime() > end || Thread.currentThread().isInterrupted()) {
                    throw unknown.orElse(notYet);
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /**
     * Waits for a receipt that meets the witness policy. On timeout, returns the latest one unless the policy is
     * required.
     */
    private String witnessed(Ledger ledger, long index, boolean demanded) {
        long end = System.nanoTime() + (demanded ? INSISTING : PATIENCE).toNanos();
        while (true) {
            String receipt = ledger.receipt(index).text();
            if (files.policy().filter(policy -> !isMet(policy, receipt)).isEmpty()) {
                return receipt;
            }
            if (System.nanoTime() > end && demanded) {
                throw new LedgerException.Unavailable(
                        "The key was not changed: the witnesses required by witnesses.policy have not signed the entry"
                                + " that announces the new key, and cannot do so later under the old one. The old key is in"
                                + " use. Make sure they are reachable, then repeat the command.",
                        null);
            }
            if (System.nanoTime() > end) {
                return receipt;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static boolean isMet(WitnessPolicy policy, String receipt) {
        try {
            ReceiptText read = ReceiptText.parse(receipt.getBytes(StandardCharsets.UTF_8));
            return policy.on(read.checkpoint().note()).met();
        } catch (MalformedTextException e) {
            throw new IllegalStateException("cannot parse a receipt issued by this log", e);
        }
    }
}
