package org.chancery.ledger.raft.consortium;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.ByzantineQuorum;
import org.chancery.ledger.EntryValidator;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MemberRoster;
import org.chancery.ledger.RejectedEntry;
import org.chancery.ledger.TextSanitizer;
import org.chancery.ledger.Violation;
import org.chancery.ledger.Violation.Rule;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.consensus.EntryFilter;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.verify.SignedRoster;

/**
 * Validates the main ledger's entries on one voter, from the first roster on. It checks rosters itself, and passes all
 * other entries to the application's {@link EntryValidator}.
 *
 * <p>Each voter excludes a leader only for an invalid entry that it has received from that leader itself. Voters exchange
 * no accusations, so a false one cannot remove anybody. Thread-safe.
 */
public final class ConsortiumFilter implements EntryFilter, AutoCloseable {

    /** The most leaves that a validator replays after a restart or a violation. */
    private static final int SAVE_INTERVAL = 1_000;

    private static final int MAX_DETAIL_LENGTH = 500;
    private static final Duration SIBLING_TIMEOUT = Duration.ofSeconds(1);

    private static final String CONFIRMED_FORK = "confirmed-fork.txt";

    private final String origin;
    private final LogStore store;
    private final GroupCipher cipher;
    private final Path stateDirectory;
    private final Path confirmedFork;
    private final RejectedEntryStore rejected;
    private final ProposerLog proposers = new ProposerLog();

    /** The leaves of the current Raft entry that are accepted but not yet stored. */
    private final List<Leaf> accepted = new ArrayList<>();

    private volatile Optional<MemberRoster> roster = Optional.empty();
    private volatile List<MemberRoster> rosters = List.of();
    private Optional<EntryValidator> validator = Optional.empty();
    private volatile Supplier<Optional<LogStore>> sibling = Optional::empty;
    private long nextSave;
    private boolean closed;

    public ConsortiumFilter(String origin, LogStore store, GroupCipher cipher, VoterDirectory directory, Clock clock) {
        this.origin = origin;
        this.store = store;
        this.cipher = cipher;
        this.stateDirectory = directory.validatorState();
        this.confirmedFork = directory.rejectedEntries().resolve(CONFIRMED_FORK);
        this.rejected = new RejectedEntryStore(directory.rejectedEntries(), clock);
        for (int number = 1; store.find(RosterRecord.id(number)).isPresent(); number++) {
            Leaf leaf =
                    store.leaf(store.find(RosterRecord.id(number)).orElseThrow().index());
            RosterRecord.parse(leaf).ifPresent(this::activate);
        }
    }

    /**
     * Makes this voter accept what another voter of this process has, because the same code would decide the same.
     *
     * @param store returns that voter's store while it runs
     */
    public void setSibling(Supplier<Optional<LogStore>> store) {
        sibling = store;
    }

    public Optional<MemberRoster> roster() {
        return roster;
    }

    /** See {@link Consortium#rosters}. */
    public List<MemberRoster> rosters() {
        return rosters;
    }

    private void activate(SignedRoster signed) {
        rosters = Stream.concat(rosters.stream(), Stream.of(signed.roster())).toList();
        roster = Optional.of(signed.roster());
    }

    @Override
    public boolean isActive() {
        return roster.isPresent();
    }

    /** Returns whether more than one organisation is enrolled. */
    public boolean isShared() {
        return roster.filter(MemberRoster::isShared).isPresent();
    }

    /** Returns whether a subject key may be erased, as far as this voter has read the ledger. */
    public synchronized boolean isErasable(String subjectId) {
        return !isShared() || currentValidator().isErasable(subjectId);
    }

    /** Keeps an entry that another voter has where this one has a different one. It excludes no leader. */
    public void addFork(Leaf other, String detail) {
        rejected.add(other, Optional.empty(), sanitize(new Violation(Rule.FORK, detail)));
    }

    /** Notes on disk that this voter stops, because so many logs differ from its own that one of them is honest. */
    public void confirmFork(String reason) {
        DataFiles.writeDurably(confirmedFork, reason + "\n");
    }

    /** Returns whether a voter has ever stopped for a fork, since its history was last set aside. */
    public static boolean hasConfirmedFork(VoterDirectory directory) {
        return Files.exists(directory.rejectedEntries().resolve(CONFIRMED_FORK));
    }

    /** See {@link Consortium#rejectedEntries}. */
    public List<RejectedEntry> rejectedEntries() {
        return rejected.entries();
    }

    /**
     * Returns the leaders of the latest invalid entries, but no more than the roster tolerates. If more are blamed, some
     * are honest, and excluding them all could leave no leader. A violation of the rules on events counts last, because
     * an earlier leader's lie can make an honest one commit it.
     */
    public Set<String> excludedLeaders() {
        return rejected.entries().stream()
                .sorted(Comparator.comparing(entry -> entry.violation().rule() == Rule.EVENTS))
                .flatMap(entry -> entry.leader().stream())
                .filter(voter ->
                        roster.flatMap(known -> known.findByNode(voter)).isPresent())
                .distinct()
                .limit(ByzantineQuorum.toleratedLiars(
                        roster.map(known -> known.members().size()).orElse(0)))
                .collect(Collectors.toUnmodifiableSet());
    }

    ProposerLog proposers() {
        return proposers;
    }

    /** Returns whether this release can validate entries under the roster. */
    static boolean isSupported(MemberRoster roster) {
        return findFactory(roster).isPresent();
    }

    private static Optional<EntryValidator.Factory> findFactory(MemberRoster roster) {
        return ServiceLoader.load(EntryValidator.Factory.class, ConsortiumFilter.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(factory -> factory.supports(roster.rules()))
                .findFirst();
    }

    /**
     * Checks an entry that this voter is about to propose; see {@link EntryValidator#precheck}. A sole organisation has nobody who could frame it.
     *
     * @throws LedgerException.Invalid if it must not be proposed
     */
    public void precheck(LedgerEntry entry, long term) {
        if (!isActive()) {
            return;
        }
        Optional<Violation> violation;
        synchronized (this) {
            Leaf candidate = new Leaf(store.size(), term, entry.id(), entry.publicPart(), entry.privatePart());
            violation = RosterRecord.isReserved(entry.id())
                    ? Optional.of(new Violation(Rule.ROSTER, "its id is reserved for a roster"))
                    : isShared() ? currentValidator().precheck(candidate) : Optional.empty();
        }
        if (violation.isPresent()) {
            throw new LedgerException.Invalid(sanitize(violation.get()));
        }
    }

    @Override
    public Optional<Rejection> findFirstInvalid(List<LedgerEntry> records, long term, ByteString raftEntry) {
        return findFirstInvalid(records, term, () -> proposers.find(term, raftEntry));
    }

    @Override
    public boolean acceptsCopy(Leaf leaf, String leader) {
        LedgerEntry entry = new LedgerEntry(leaf.id(), leaf.publicPart(), leaf.privatePart());
        return findFirstInvalid(List.of(entry), leaf.term(), () -> Optional.of(leader))
                .isEmpty();
    }

    private synchronized Optional<Rejection> findFirstInvalid(
            List<LedgerEntry> records, long term, Supplier<Optional<String>> leader) {
        if (!isActive() && records.stream().noneMatch(entry -> RosterRecord.isReserved(entry.id()))) {
            return Optional.empty();
        }
        try {
            for (int position = 0; position < records.size(); position++) {
                LedgerEntry entry = records.get(position);
                Leaf candidate = new Leaf(
                        store.size() + accepted.size(), term, entry.id(), entry.publicPart(), entry.privatePart());
                Optional<Violation> violation = admit(candidate).map(ConsortiumFilter::sanitize);
                if (violation.isPresent()) {
                    rejected.add(
                            candidate,
                            leader.get().filter(voter -> isAnswerable(voter, violation.get())),
                            violation.get());
                    return Optional.of(new Rejection(position, violation.get()));
                }
            }
            return Optional.empty();
        } finally {
            accepted.clear();
        }
    }

    /** A leader cannot check everything before it proposes an entry that another organisation has executed. */
    private boolean isAnswerable(String leader, Violation violation) {
        return violation.executor().isEmpty()
                || violation
                        .executor()
                        .equals(roster.flatMap(known -> known.findByNode(leader))
                                .map(MemberRoster.Member::name));
    }

    /** Validates a leaf, and adds it to {@link #accepted} unless it is invalid or a duplicate. */
    private Optional<Violation> admit(Leaf candidate) {
        if (candidate.publicPart().length > Ledger.MAX_PUBLIC_BYTES
                || candidate.privatePart().length > Ledger.MAX_PRIVATE_BYTES) {
            return Optional.of(new Violation(Rule.FORMAT, "it is too large"));
        }
        if (store.find(candidate.id()).isPresent()
                || accepted.stream().anyMatch(leaf -> leaf.id().equals(candidate.id()))) {
            return Optional.empty();
        }
        Optional<Violation> violation = RosterRecord.isReserved(candidate.id())
                ? changeRoster(candidate)
                : roster.filter(_ -> !isAcceptedBySibling(candidate))
                        .flatMap(_ -> currentValidator().validate(candidate));
        if (violation.isEmpty()) {
            accepted.add(candidate);
        }
        return violation;
    }

    private boolean isAcceptedBySibling(Leaf candidate) {
        long deadline = System.nanoTime() + SIBLING_TIMEOUT.toNanos();
        try {
            for (Optional<LogStore> other = sibling.get(); other.isPresent(); other = sibling.get()) {
                if (other.get().size() > candidate.index() || System.nanoTime() - deadline > 0) {
                    return other.get()
                            .find(candidate.id())
                            .filter(leaf -> leaf.index() == candidate.index())
                            .isPresent();
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
            }
        } catch (LedgerException stopping) {
            // This voter decides by itself.
        }
        return false;
    }

    private Optional<Violation> changeRoster(Leaf candidate) {
        Optional<SignedRoster> signed = RosterRecord.parse(candidate);
        Optional<String> problem = signed.isEmpty()
                ? Optional.of("it is not a roster's record")
                : signed.get().findProblem(origin, roster);
        if (problem.isEmpty()) {
            activate(signed.orElseThrow());
            closeValidator(); // the rules may have changed
        }
        return problem.map(detail -> new Violation(Rule.ROSTER, detail));
    }

    /** Returns the validator, after it has caught up with all accepted leaves. */
    private EntryValidator currentValidator() {
        EntryValidator current = validator.orElseGet(this::openValidator);
        while (true) {
            if (current.size() >= nextSave && current.size() <= store.size()) {
                store.sync();
                current.save();
                nextSave = current.size() + SAVE_INTERVAL;
            }
            Optional<Leaf> next = findLeaf(current.size());
            if (next.isEmpty()) {
                return current;
            }
            current.replay(next.get());
        }
    }

    private EntryValidator openValidator() {
        if (closed) {
            throw new LedgerException.Unavailable("This voter is stopped");
        }
        MemberRoster inForce = roster.orElseThrow();
        EntryValidator.Factory factory = findFactory(inForce)
                .orElseThrow(() -> new LedgerException.Unavailable("The roster has activated version " + inForce.rules()
                        + " of the rules, which this release does not have. Nothing is lost: upgrade this node"));
        DataFiles.createOwnerOnly(stateDirectory);
        validator = Optional.of(factory.open(stateDirectory, inForce, cipher, this::findLeaf));
        nextSave = validator.get().size() + SAVE_INTERVAL;
        return validator.get();
    }

    private Optional<Leaf> findLeaf(long index) {
        return index < store.size()
                ? Optional.of(store.leaf(index))
                : accepted.stream().filter(leaf -> leaf.index() == index).findFirst();
    }

    /** A detail can quote text that the liar has chosen. */
    private static Violation sanitize(Violation violation) {
        String detail =
                violation.detail().substring(0, Math.min(violation.detail().length(), MAX_DETAIL_LENGTH));
        return new Violation(violation.rule(), TextSanitizer.sanitize(detail).replace('\n', ' '), violation.executor());
    }

    private void closeValidator() {
        validator.ifPresent(EntryValidator::close);
        validator = Optional.empty();
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeValidator();
    }
}
