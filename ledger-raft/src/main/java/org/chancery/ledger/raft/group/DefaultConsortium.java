package org.chancery.ledger.raft.group;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.Consortium;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.MemberSignature;
import org.chancery.ledger.RejectedEntry;
import org.chancery.ledger.log.KeystoreSecret;
import org.chancery.ledger.raft.consortium.ConsortiumFilter;
import org.chancery.ledger.raft.consortium.RosterFile;
import org.chancery.ledger.raft.consortium.RosterRecord;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.SignedRoster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One voter's view of the consortium. It prechecks the voter's appends, and records a new roster from the data directory
 * when the voter leads. It survives voter restarts.
 */
final class DefaultConsortium implements Consortium {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultConsortium.class);
    private static final int SECRET_BYTES = 32;

    private final VoterSlot slot;
    private final LocalVoterGroup group;

    /** Keeps a roster from overtaking an entry that was prechecked under the one before. */
    private final ReadWriteLock rosterLock = new ReentrantReadWriteLock();

    /** Answers while the voter is stopped, so that a command fails as it would without a consortium. */
    private volatile List<MemberRoster> lastRosters = List.of();

    private volatile String lastProblem = "";
    private byte[] secret = new byte[0];

    DefaultConsortium(VoterSlot slot, LocalVoterGroup group) {
        this.slot = slot;
        this.group = group;
    }

    private ConsortiumFilter filter() {
        return slot.requireRunning().consortium();
    }

    @Override
    public Optional<MemberRoster> roster() {
        return rosters().reversed().stream().findFirst();
    }

    @Override
    public List<MemberRoster> rosters() {
        slot.running().ifPresent(voter -> lastRosters = voter.consortium().rosters());
        return lastRosters;
    }

    @Override
    public String node() {
        return slot.id();
    }

    @Override
    public MemberSignature sign(MemberSignature.Claims claims) {
        return group.memberKey(slot.id()).sign(slot.id(), claims);
    }

    @Override
    public synchronized byte[] secret() {
        if (secret.length == 0) {
            secret = loadOrCreateSecret(slot.directory().memberSecret());
        }
        return secret.clone();
    }

    private static byte[] loadOrCreateSecret(Path file) {
        try {
            if (DataFiles.read(file).isEmpty()) {
                byte[] random = new byte[SECRET_BYTES];
                new SecureRandom().nextBytes(random);
                String created = HexFormat.of().formatHex(random);
                DataFiles.writeDurably(file, KeystoreSecret.wrapPassword(file, created));
            }
            char[] stored =
                    KeystoreSecret.unwrapPassword(file, DataFiles.read(file).orElseThrow());
            return HexFormat.of().parseHex(new String(stored));
        } catch (IOException | IllegalArgumentException e) {
            throw new LedgerException.Unavailable(file + " cannot be used. Copy it from a backup of this node", e);
        }
    }

    @Override
    public List<RejectedEntry> rejectedEntries() {
        return slot.running().map(voter -> voter.consortium().rejectedEntries()).orElse(List.of());
    }

    @Override
    public Set<String> excludedLeaders() {
        return slot.running().map(voter -> voter.consortium().excludedLeaders()).orElse(Set.of());
    }

    /** Runs an append, unless one of its entries fails the precheck. */
    <T> T appendChecked(List<LedgerEntry> entries, long term, Supplier<T> append) {
        rosterLock.readLock().lock();
        try {
            entries.forEach(entry -> filter().precheck(entry, term));
            return append.get();
        } finally {
            rosterLock.readLock().unlock();
        }
    }

    /** Records the roster in the data directory, if it is new and this voter leads. A problem is logged once. */
    void recordNewRoster(LedgerNodeConfig config, MainLedger ledger, Clock clock) {
        RosterFile file = RosterFile.in(config.data());
        try {
            Optional<Long> term = Files.exists(file.file()) ? ledger.writableTerm() : Optional.empty();
            if (term.isEmpty() || ledger.head().size() == 0) {
                return;
            }
            SignedRoster signed = file.read();
            if (signed.roster().number() > roster().map(MemberRoster::number).orElse(0)) {
                findProblem(signed, config)
                        .ifPresentOrElse(
                                problem -> report(file.file() + " was not recorded: " + problem),
                                () -> append(
                                        RosterRecord.create(signed, slot.id(), term.get(), clock.instant()),
                                        term.get(),
                                        ledger));
            }
        } catch (LedgerException e) {
            report(e.getMessage());
        }
    }

    /** Gives up the lead while the roster lacks this node's key, because it could not sign for its organisation. */
    void leaveLeadIfUnlisted(MainLedger ledger) {
        String key = MemberKey.rosterKey(group.memberKey(slot.id()).certificate());
        try {
            if (roster().filter(inForce -> inForce.members().stream()
                            .noneMatch(member -> key.equals(member.nodeKeys().get(slot.id()))))
                    .isPresent()) {
                report("The roster does not list this node's key. Change it (docs/how-to/share-a-ledger.md)");
                ledger.writableTerm().flatMap(_ -> ledger.messaging()).ifPresent(ClusterMessaging::transferLeadership);
            }
        } catch (LedgerException e) {
            report(e.getMessage());
        }
    }

    private Optional<String> findProblem(SignedRoster signed, LedgerNodeConfig config) {
        if (signed.roster().isShared()
                && !slot.requireRunning().sideLedgers().shards().isEmpty()) {
            return Optional.of("the records of shards are not validated, so a ledger with shards cannot be shared");
        }
        if (signed.roster().isShared()
                && !filter().isShared()
                && !slot.requireRunning()
                        .sideLedgers()
                        .tracker()
                        .pendingAnchors()
                        .isEmpty()) {
            return Optional.of("a shared ledger has no city twin and no elections. Stop them, and wait for a minute");
        }
        return signed.findProblem(config.origin(), roster())
                .or(() -> RosterFile.findMismatch(signed.roster(), config.data()));
    }

    private void append(LedgerEntry entry, long term, MainLedger ledger) {
        rosterLock.writeLock().lock();
        try {
            AppendResult leaf = ledger.appendUnchecked(entry, term);
            slot.dispatcher().forwardToListener(ledger.leaf(leaf.index()));
            LOG.info("A new roster is in force from entry {} on", leaf.index());
        } finally {
            rosterLock.writeLock().unlock();
        }
    }

    private void report(String problem) {
        if (!problem.equals(lastProblem)) {
            lastProblem = problem;
            LOG.warn(problem);
        }
    }
}
