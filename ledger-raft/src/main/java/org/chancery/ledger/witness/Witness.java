package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.Disk;
import org.chancery.ledger.log.FileDisk;
import org.chancery.ledger.log.FolderLock;
import org.chancery.ledger.log.SigningKey;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.Rfc6962;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.verify.WitnessKey;

/**
 * A witness: cosigns checkpoints of the logs it follows, but never two inconsistent ones (C2SP tlog-witness).
 *
 * <p><b>Durability.</b> {@link #add} persists a cosignature before returning it, so after a crash the witness knows
 * every cosignature it has issued.
 *
 * <p><b>Threading.</b> All methods are thread-safe.
 */
public final class Witness implements AutoCloseable {

    /** Role and name suffix of the key that signs conformance statements. */
    static final String LAWFULNESS = "lawfulness";

    private final Path folder;
    private final Disk disk;
    private final Clock clock;
    private final WitnessSigner signer;
    private final SigningKey opinion;
    private final Map<String, WitnessedLog> logs;
    private final Map<String, Jury> juries = new ConcurrentHashMap<>();
    private final Comparisons comparisons = new Comparisons();
    private final Map<String, Comparisons> ofShards = new ConcurrentSkipListMap<>();
    private final FolderLock lock;

    private Witness(
            Path folder,
            Disk disk,
            Clock clock,
            WitnessSigner signer,
            SigningKey opinion,
            Map<String, WitnessedLog> logs,
            FolderLock lock) {
        this.folder = folder;
        this.disk = disk;
        this.clock = clock;
        this.signer = signer;
        this.opinion = opinion;
        this.logs = logs;
        this.lock = lock;
    }

    /**
     * Opens a witness, creating its directory and keys on first use.
     *
     * @param folder its directory; see the package documentation
     * @param name the name in its cosignatures, e.g. {@code court.example/witness}
     * @param logs the keys of the logs to follow, each named after its log's origin; a log may have several
     * @throws LedgerException.Unavailable if the directory is unusable or already in use
     * @throws LedgerException.DamagedStore if its last cosigned checkpoint cannot be determined
     */
    public static Witness open(Path folder, String name, Collection<VerifierKey> logs, Clock clock) {
        return open(folder, name, logs, clock, new FileDisk(folder));
    }

    static Witness open(Path folder, String name, Collection<VerifierKey> logs, Clock clock, Disk disk) {
        try {
            Files.createDirectories(folder);
            FolderLock lock = FolderLock.take(folder);
            try {
                return open(folder, name, logs, clock, disk, lock);
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw new LedgerException.Unavailable("The witness in " + folder + " does not start: " + e.getMessage(), e);
        }
    }

    private static Witness open(
            Path folder, String name, Collection<VerifierKey> logs, Clock clock, Disk disk, FolderLock lock)
            throws IOException {
        if (!SignedNote.isKeyName(name)) {
            throw new IOException("'" + name + "' is not a valid key name: no spaces, no plus sign");
        }
        WitnessSigner signer = WitnessSigner.open(folder.resolve("keys").resolve("witness.p12"), name, clock);
        Files.writeString(folder.resolve("witness.vkey"), signer.publicKey().text() + "\n");
        SigningKey opinion = SigningKey.open(
                folder.resolve("keys").resolve(LAWFULNESS + ".p12"), LAWFULNESS, name + "/" + LAWFULNESS);
        Files.writeString(
                folder.resolve(LAWFULNESS + ".vkey"), verifierKey(opinion).text() + "\n");
        Map<String, List<VerifierKey>> byOrigin = logs.stream().collect(Collectors.groupingBy(VerifierKey::name));
        Map<String, WitnessedLog> witnessed = new ConcurrentSkipListMap<>();
        for (Map.Entry<String, List<VerifierKey>> log : byOrigin.entrySet()) {
            Path files = folder.resolve("logs").resolve(originHash(log.getKey()));
            witnessed.put(
                    log.getKey(),
                    new WitnessedLog(log.getKey(), log.getValue(), signer, new WitnessFiles(files, disk)));
        }
        return new Witness(folder, disk, clock, signer, opinion, witnessed, lock);
    }

    /** Replaces the keys trusted for their log. */
    void follow(List<VerifierKey> log) {
        Optional.ofNullable(logs.get(log.getFirst().name())).ifPresent(followed -> followed.signedWith(log));
    }

    /**
     * Starts following another log with these keys.
     *
     * @throws LedgerException as {@link #open}
     */
    synchronized void followAlso(List<VerifierKey> log) {
        String origin = log.getFirst().name();
        try {
            if (!logs.containsKey(origin)) {
                logs.put(origin, new WitnessedLog(origin, log, signer, new WitnessFiles(logFolder(origin), disk)));
            }
        } catch (IOException e) {
            throw new LedgerException.Unavailable(
                    "The witness in " + folder + " cannot follow " + origin + ": " + e.getMessage(), e);
        }
    }

    /** Returns the public key for its cosignatures. */
    public WitnessKey key() {
        return signer.publicKey();
    }

    /**
     * Handles a request for a cosignature.
     *
     * @param request body of {@code POST add-checkpoint}
     * @throws LedgerException.Unavailable if its directory is not writable; nothing was signed
     */
    public Answer add(byte[] request) {
        try {
            return add(AddCheckpoint.parse(request));
        } catch (MalformedTextException e) {
            return new Answer.Refused(Answer.Reason.MALFORMED);
        }
    }

    Answer add(AddCheckpoint request) {
        WitnessedLog log = logs.get(request.checkpoint().origin());
        return log == null ? new Answer.Refused(Answer.Reason.UNKNOWN_LOG) : log.add(request);
    }

    /** Checks a checkpoint's origin and signature, and returns the rejection reason, if any. */
    Optional<Answer.Reason> objection(String origin, SignedNote note) {
        WitnessedLog log = logs.get(origin);
        return log == null ? Optional.of(Answer.Reason.UNKNOWN_LOG) : log.objection(note);
    }

    /** Stores a signed checkpoint that the log could not prove consistent with the last cosigned one. */
    void keepInconsistent(String origin, SignedNote note) {
        Optional.ofNullable(logs.get(origin)).ifPresent(log -> log.keepInconsistent(note));
    }

    /** The last checkpoint of this log that it cosigned, with the cosignature; empty if there is none. */
    public Optional<SignedNote> newest(String origin) {
        return Optional.ofNullable(logs.get(origin)).flatMap(WitnessedLog::newest);
    }

    /** As {@link #newest}, by the lower-case hex SHA-256 of the origin, as C2SP tlog-witness serves it. */
    Optional<SignedNote> newestByHash(String hash) {
        return logs.values().stream()
                .filter(log -> originHash(log.origin()).equals(hash))
                .findFirst()
                .flatMap(WitnessedLog::newest);
    }

    /** Returns the public key for its conformance statements and case certificates. */
    public VerifierKey lawfulnessKey() {
        return verifierKey(opinion);
    }

    private static VerifierKey verifierKey(SigningKey key) {
        return new VerifierKey(key.name(), key.publicKey());
    }

    /**
     * Creates the attestor for a log. It resumes from the saved checker state, or else starts at the first entry.
     *
     * @param judges creates a checker for each full replay
     */
    public Jury jury(String origin, Supplier<Judge> judges) {
        Jury jury = new Jury(
                origin,
                opinion,
                key().name(),
                judges,
                files(origin),
                certificates(origin),
                new JudgeFolder(logFolder(origin).resolve("judge"), disk, opinion, origin),
                clock);
        juries.put(origin, jury);
        return jury;
    }

    private StatementFiles files(String origin) {
        return new StatementFiles(logFolder(origin), disk);
    }

    private Path certificates(String origin) {
        return logFolder(origin).resolve("certificates");
    }

    /**
     * Finds its certificate for a case.
     *
     * @param log lower-case hex SHA-256 of the log's origin
     * @param caseHash the same hash of the case's pseudonym
     */
    Optional<CaseCertificateNote> certificateByHash(String log, String caseHash) {
        return logs.keySet().stream()
                .filter(origin -> originHash(origin).equals(log))
                .findFirst()
                .flatMap(origin -> new CertificateFiles(certificates(origin)).byHash(caseHash))
                .filter(kept -> kept.signedBy(lawfulnessKey()));
    }

    private Path logFolder(String origin) {
        return folder.resolve("logs").resolve(originHash(origin));
    }

    /** Returns its latest conformance statement for the log, if any. */
    Optional<Lawfulness> lawfulness(String origin) {
        Jury jury = juries.get(origin);
        return jury == null ? files(origin).newest(origin, lawfulnessKey()) : jury.newest();
    }

    /** As {@link #lawfulness}, by the lower-case hex SHA-256 of the origin. */
    Optional<Lawfulness> lawfulnessByHash(String hash) {
        return logs.keySet().stream()
                .filter(origin -> originHash(origin).equals(hash))
                .findFirst()
                .flatMap(this::lawfulness);
    }

    /** Returns how often it saw this log sign two roots for one size. */
    int splitViews(String origin) {
        return Optional.ofNullable(logs.get(origin))
                .map(log -> log.splitViews().size())
                .orElse(0);
    }

    Collection<WitnessedLog> logs() {
        return logs.values();
    }

    /** Returns the peer comparison status of the main log. */
    Comparisons comparisons() {
        return comparisons;
    }

    /** Returns the peer comparison status of a shard. */
    Comparisons comparisons(String shard) {
        return ofShards.computeIfAbsent(shard, first -> new Comparisons());
    }

    /** The shards that it compares with peers. */
    List<String> comparedShards() {
        return List.copyOf(ofShards.keySet());
    }

    static String originHash(String origin) {
        return new Hash(Rfc6962.sha256(origin.getBytes(StandardCharsets.UTF_8))).hex();
    }

    /** Releases the directory lock. */
    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Cannot unlock the witness's directory", e);
        }
    }
}
