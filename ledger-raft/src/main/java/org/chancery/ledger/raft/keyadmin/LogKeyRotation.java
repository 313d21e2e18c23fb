package org.chancery.ledger.raft.keyadmin;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.consensus.RaftSettings;
import org.chancery.ledger.raft.group.LocalVoterGroup;
import org.chancery.ledger.raft.group.SigningKeyPreconditions;
import org.chancery.ledger.raft.keys.ClusterLogKeyManager;
import org.chancery.ledger.raft.keys.KeyEntryIndex;
import org.chancery.ledger.raft.keys.LogKeyCoordinator;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.voter.GroupTopology;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.CheckpointNote;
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
 * ({@link LogKeyFiles}): {@code log.next} names the new key's file, and is written first and deleted last;
 * {@code log.current} names the active file. Existing entries are not appended again.
 *
 * <p>If the old key is still trusted, it signs the entry that announces the new one. That receipt is stored in
 * {@code log.keys}, so verifiers that know only the old key can learn the new one. A compromised key signs only its own
 * revocation.
 */
final class LogKeyRotation {

    private static final Logger LOG = LoggerFactory.getLogger(LogKeyRotation.class);
    private static final Duration WITNESS_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /** Timeout for steps the rotation cannot do without. A witness that timed out is retried only after ten seconds. */
    private static final Duration REQUIRED_STEP_TIMEOUT = Duration.ofSeconds(30);

    private final LedgerNodeConfig config;
    private final Clock clock;
    private final LogKeyFiles files;
    private final List<VoterSlot> localVoters;

    LogKeyRotation(LedgerNodeConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
        this.files = LogKeyFiles.main(config.data());
        this.localVoters = GroupTopology.of(config).localVoters();
    }

    /** See {@link LogKeyAdmin#rotate}. */
    LogKeyAdmin.ChangeResult run(
            LogKeyAdmin.KeySlot keySlot, LogKeyAdmin.Reason reason, List<LogKeyAdmin.Officer> officers) {
        int needed = reason instanceof LogKeyAdmin.Reason.Compromised ? 2 : 1;
        KeyChangeAuthorization authorization =
                KeyChangeAuthorization.of(config.origin(), files.officersFile(), officers, needed);
        requireLog();
        Set<SignatureAlgorithm> others = new TreeSet<>(LogKeyFiles.unannounced(config.data()));
        others.remove(PreparedLogKey.algorithm(keySlot));
        SigningKeyPreconditions.requireNone(others);
        if (reason instanceof LogKeyAdmin.Reason.Compromised(Instant since)) {
            requirePast(since);
        }
        PreparedLogKey newKey = ClusterSetup.isNode(config.data())
                ? createAndDistribute(keySlot, reason, authorization)
                : createLocally(keySlot, reason);
        LogKeyFiles.PendingKey next = newKey.pending();
        KeyRetirement retirement = new KeyRetirement(
                new KeyEvent.Added(newKey.key(), next.previous()), PreparedLogKey.compromisedSince(reason));
        if (reason instanceof LogKeyAdmin.Reason.Routine && !newKey.files().isInUse(next)) {
            append(newKey.oldConfig(), authorization, List.of(List.of(retirement.added())), true);
        }
        if (retirement.compromisedSince().isPresent() && !newKey.files().isInUse(next)) {
            revokeWithOldKey(newKey.oldConfig(), authorization, retirement);
        }
        newKey.files().activate(next, newKey.key());
        List<Long> entries;
        try (LocalVoterGroup group = LocalVoterGroup.startForKeyChange(newKey.newConfig())) {
            entries = append(group, authorization, retirement.records(authorizedEvents(group)), false);
        }
        newKey.files().finish(next, directories());
        return new LogKeyAdmin.ChangeResult(newKey.key().text(), entries);
    }

    /** Returns the directories of the local voters. */
    List<VoterDirectory> directories() {
        return localVoters.stream().map(VoterSlot::directory).toList();
    }

    private PreparedLogKey createLocally(LogKeyAdmin.KeySlot keySlot, LogKeyAdmin.Reason reason) {
        LogKeyFiles keyFiles = new LogKeyFiles(config.data(), PreparedLogKey.algorithm(keySlot));
        Optional<Instant> compromisedSince = PreparedLogKey.compromisedSince(reason);
        if (keyFiles.pending().filter(keyFiles::isInUse).isEmpty()
                && compromisedSince
                        .flatMap(since -> KeyRetirement.findReplacement(
                                keyFiles, files.history().events(config.origin()), since))
                        .isPresent()) {
            throw KeyRetirement.alreadyRecorded(compromisedSince.get());
        }
        return PreparedLogKey.of(config, keySlot, reason, localVoters.getFirst().directory());
    }

    /**
     * Creates the next key in a cluster, where all nodes share it. This node first catches up, and a majority must hold
     * the new key before anything is recorded.
     */
    private PreparedLogKey createAndDistribute(
            LogKeyAdmin.KeySlot keySlot, LogKeyAdmin.Reason reason, KeyChangeAuthorization authorization) {
        LogKeyFiles keyFiles = new LogKeyFiles(config.data(), PreparedLogKey.algorithm(keySlot));
        Optional<LogKeyFiles.PendingKey> pending = keyFiles.pending();
        try (LocalVoterGroup group = LocalVoterGroup.start(config, RaftSettings.DEFAULT, clock)) {
            LogKeyCoordinator coordinator = group.keyCoordinator().orElseThrow();
            coordinator.awaitCaughtUp();
            VoterDirectory voter = localVoters.getFirst().directory();
            List<KeyEvent> recorded = authorizedEvents(group);
            if (keyFiles.pending()
                    .filter(next -> !keyFiles.isInUse(next) && recorded.contains(new KeyEvent.Retired(next.previous())))
                    .isPresent()) {
                keyFiles.clearPending(); // the entry that retired the old key may have retired this one too
            }
            // The other nodes completed the interrupted rotation: only its receipts are missing.
            PreparedLogKey.compromisedSince(reason)
                    .map(since -> findUnfinishedRevocation(keyFiles, pending, recorded, since))
                    .orElseGet(() -> pending.filter(next -> keyFiles.pending().isEmpty() && keyFiles.isInUse(next)))
                    .ifPresent(next -> keyFiles.writePending(voter, next));
            PreparedLogKey newKey = PreparedLogKey.of(config, keySlot, reason, voter);
            if (!keyFiles.isInUse(newKey.pending())) {
                List<KeyEvent> added = List.of(
                        new KeyEvent.Added(newKey.key(), newKey.pending().previous()));
                long term = group.ledger().status().term();
                coordinator
                        .keyManager()
                        .distribute(
                                newKey.pending(),
                                entry(authorization, added, term, LogKeyCoordinator.NONE)
                                        .publicPart());
            }
            return newKey;
        }
    }

    /**
     * Finds the rotation for this compromise, if it is in the log but did not finish.
     *
     * @param pending the content of {@code log.next} before this node caught up
     * @throws LedgerException.Unavailable if nothing remains to be done, or this node lacks the new key
     */
    private Optional<LogKeyFiles.PendingKey> findUnfinishedRevocation(
            LogKeyFiles keyFiles, Optional<LogKeyFiles.PendingKey> pending, List<KeyEvent> recorded, Instant since) {
        return KeyRetirement.findReplacement(keyFiles, recorded, since).map(added -> {
            boolean interrupted =
                    pending.flatMap(LogKeyFiles.PendingKey::compromisedSince).equals(Optional.of(since))
                            || !files.history().events(config.origin()).contains(added);
            if (!interrupted || !added.key().equals(keyFiles.currentKey())) {
                throw KeyRetirement.alreadyRecorded(since);
            }
            return new LogKeyFiles.PendingKey(keyFiles.current(), added.after(), Optional.of(since));
        });
    }

    /**
     * Reads the key events from the log. {@code log.keys} is not enough: a failed rotation may have left no receipt.
     */
    private List<KeyEvent> authorizedEvents(LocalVoterGroup group) {
        if (group.keyCoordinator().isPresent()) {
            return group.keyCoordinator().get().keyManager().entries().authorizedEvents();
        }
        KeyEntryIndex entries = new KeyEntryIndex(
                config.data(), config.origin(), localVoters.getFirst().directory());
        List<KeyEvent> events = new ArrayList<>();
        KeyHistoryRebuilder.forEachKeyEntry(
                group.ledger(),
                config.origin(),
                leaf -> events.addAll(entries.authorizedEvents(leaf.index(), leaf.publicPart())));
        return events;
    }

    private LedgerEntry entry(
            KeyChangeAuthorization authorization, List<KeyEvent> events, long term, long conflictIndex) {
        return authorization.entry(events, localVoters.getFirst().id(), term, clock.instant(), conflictIndex);
    }

    /**
     * Signs the revocation with the compromised key, for verifiers that trust only that key. If the key or its token is
     * unavailable, only verifiers that check the officers' signatures learn of it ({@link KeyHistory}).
     */
    private void revokeWithOldKey(
            LedgerNodeConfig oldConfig, KeyChangeAuthorization authorization, KeyRetirement retirement) {
        try (LocalVoterGroup group = LocalVoterGroup.startForKeyChange(oldConfig)) {
            append(group, authorization, List.of(retirement.retirementEvents(authorizedEvents(group))), false);
        } catch (LedgerException.Unavailable unavailable) {
            LOG.warn(
                    "The stolen key cannot sign its revocation; only verifiers that check the officers will see it: {}",
                    unavailable.getMessage());
        }
    }

    void requireLog() {
        if (!LocalVoterGroup.isInitialized(config)) {
            throw new LedgerException.Unavailable(
                    "The key was not changed: there is no log in " + config.data() + " yet.");
        }
    }

    /** Rejects a future compromise time, until which the attacker's signatures would be accepted. */
    private void requirePast(Instant since) {
        if (since.isAfter(clock.instant())) {
            throw new LedgerException.Unavailable("The key was not changed: " + since
                    + " is in the future. Give the earliest time, in UTC, at which"
                    + " the key may have been compromised.");
        }
    }

    /** See {@link LogKeyAdmin#reportCompromised}. */
    LogKeyAdmin.ChangeResult reportCompromised(String key, Instant since, List<LogKeyAdmin.Officer> officers) {
        KeyChangeAuthorization authorization =
                KeyChangeAuthorization.of(config.origin(), files.officersFile(), officers, 2);
        requireLog();
        SigningKeyPreconditions.requireAnnounced(config.data());
        requirePast(since);
        try {
            VerifierKey compromised = VerifierKey.parse(key);
            List<Long> entries = appendCompromise(compromised, since, authorization);
            return new LogKeyAdmin.ChangeResult(files.currentKey().text(), entries);
        } catch (MalformedTextException e) {
            throw new LedgerException.Unavailable("Nothing was recorded: this is not a verifier key: " + key, e);
        }
    }

    /** @param events the key events in the log; this node's files may lag behind them */
    private void requireFormerKey(VerifierKey compromised, List<KeyEvent> events) {
        Optional<VerifierKey> current = new LogKeyFiles(config.data(), compromised.algorithm())
                .findCurrentKey()
                .flatMap(key -> ClusterLogKeyManager.activeSuccessor(events, key));
        if (!compromised.name().equals(config.origin())
                || current.filter(compromised::equals).isPresent()) {
            throw new LedgerException.Unavailable(
                    "Nothing was recorded: this is the log's current key, or not a key of this log.");
        }
    }

    /**
     * Appends the records under the active keys and stores their receipts.
     *
     * @param signing the voters and their signing configuration
     * @param policyRequired whether this is the last chance to issue receipts under this key, so the witness policy
     *     must be met now
     */
    List<Long> append(
            LedgerNodeConfig signing,
            KeyChangeAuthorization authorization,
            List<List<KeyEvent>> records,
            boolean policyRequired) {
        try (LocalVoterGroup group = LocalVoterGroup.startForKeyChange(signing)) {
            return append(group, authorization, records, policyRequired);
        }
    }

    /** Records the compromise of a former key. The node starts normally, since none of its active keys changes. */
    private List<Long> appendCompromise(VerifierKey compromised, Instant since, KeyChangeAuthorization authorization) {
        try (LocalVoterGroup group = LocalVoterGroup.start(config, RaftSettings.DEFAULT, clock)) {
            group.keyCoordinator().ifPresent(LogKeyCoordinator::awaitCaughtUp);
            List<KeyEvent> recorded = authorizedEvents(group);
            requireFormerKey(compromised, recorded);
            return append(
                    group, authorization, List.of(KeyRetirement.compromiseEvents(compromised, since, recorded)), false);
        }
    }

    private List<Long> append(
            LocalVoterGroup group,
            KeyChangeAuthorization authorization,
            List<List<KeyEvent>> records,
            boolean policyRequired) {
        List<Long> entries = new ArrayList<>();
        for (List<KeyEvent> events : records) {
            entries.add(
                    append(group, events, (term, conflictIndex) -> entry(authorization, events, term, conflictIndex)));
        }
        KeyHistory receipts = new KeyHistory(entries.stream()
                .map(index -> awaitWitnessedReceipt(group, index, policyRequired))
                .toList());
        group.keyCoordinator()
                .ifPresentOrElse(
                        coordinator -> coordinator.publish(receipts),
                        () -> files.writeHistory(files.history().merge(receipts)));
        return List.copyOf(entries);
    }

    private static long append(LocalVoterGroup group, List<KeyEvent> events, LogKeyCoordinator.EntryFactory entry) {
        return group.keyCoordinator()
                .map(coordinator -> coordinator.append(events, entry))
                .orElseGet(() -> appendLocally(group.ledger(), entry));
    }

    /** Appends with retries, since voters on a busy machine may briefly lose contact. Duplicates add no leaf. */
    private static long appendLocally(Ledger ledger, LogKeyCoordinator.EntryFactory entry) {
        long deadline = System.nanoTime() + REQUIRED_STEP_TIMEOUT.toNanos();
        Optional<LedgerException> unknown = Optional.empty();
        while (true) {
            try {
                long term = ledger.writableTerm()
                        .orElseThrow(() -> new LedgerException.NoQuorum("the voters did not find a leader"));
                return ledger.append(entry.create(term, LogKeyCoordinator.NONE), term)
                        .index();
            } catch (LedgerException.NoQuorum | LedgerException.StaleTerm | LedgerException.UnknownOutcome failure) {
                if (failure instanceof LedgerException.UnknownOutcome) {
                    unknown = Optional.of(failure);
                }
                if (System.nanoTime() > deadline || Thread.currentThread().isInterrupted()) {
                    throw unknown.orElse(failure);
                }
                LockSupport.parkNanos(RETRY_DELAY.toNanos());
            }
        }
    }

    /**
     * Waits for a receipt that meets the witness policy. On timeout, returns the latest one unless the policy is
     * required.
     */
    private String awaitWitnessedReceipt(LocalVoterGroup group, long index, boolean policyRequired) {
        long deadline = System.nanoTime() + (policyRequired ? REQUIRED_STEP_TIMEOUT : WITNESS_TIMEOUT).toNanos();
        while (true) {
            String receipt = group.bestEffortReceipt(index).text();
            if (files.policy().filter(policy -> !isMet(policy, receipt)).isEmpty()) {
                return receipt;
            }
            if (System.nanoTime() > deadline && policyRequired) {
                throw new LedgerException.Unavailable(
                        "The key was not changed: the witnesses required by witnesses.policy have not signed the entry"
                                + " that announces the new key, and cannot do so later under the old one. The old key is in"
                                + " use. Make sure they are reachable, then repeat the command.");
            }
            if (System.nanoTime() > deadline) {
                return receipt;
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
    }

    private static boolean isMet(WitnessPolicy policy, String receipt) {
        CheckpointNote checkpoint = ReceiptText.ofIssued(receipt).checkpoint();
        return policy.evaluate(checkpoint.note()).met();
    }
}
