package org.chancery.audit.witness;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.log.DiskIo;
import org.chancery.ledger.log.FileSigningKey;
import org.chancery.ledger.witness.Witness;
import org.chancery.ledger.witness.WitnessExtension;

/**
 * One witness's conformance statements and case certificates. Thread-safe. It publishes them for each log:
 *
 * <ul>
 *   <li>{@code /<origin hash>/lawfulness}: the latest conformance statement
 *   <li>{@code /<origin hash>/lawfulness/<sha256 in hex>}: that statement's findings
 *   <li>{@code /<origin hash>/certificates/<sha256 of a case's pseudonym in hex>}: the certificate of an ended case
 * </ul>
 */
public final class ConformanceWitness implements WitnessExtension.Attestor {

    /** Role and name suffix of the key that signs conformance statements. */
    static final String CONFORMANCE_ROLE = "lawfulness";

    private static final Pattern STATEMENT = Pattern.compile("/([0-9a-f]{64})/lawfulness(?:/([0-9a-f]{64}))?");
    private static final Pattern CERTIFICATE = Pattern.compile("/([0-9a-f]{64})/certificates/([0-9a-f]{64})");

    private final Witness witness;
    private final FileSigningKey key;
    private final DiskIo disk;
    private final Clock clock;
    private final Map<String, ConformanceAttestor> attestors = new ConcurrentHashMap<>();

    ConformanceWitness(Witness witness, FileSigningKey key, DiskIo disk, Clock clock) {
        this.witness = witness;
        this.key = key;
        this.disk = disk;
        this.clock = clock;
    }

    public static ConformanceWitness of(Witness witness) {
        return (ConformanceWitness) witness.attestor();
    }

    /**
     * Creates the attestor for a log. It resumes from the saved checker state, or else starts at the first entry.
     *
     * @param checkers creates a checker for each full replay
     */
    public ConformanceAttestor createAttestor(String origin, Supplier<ConformanceChecker> checkers) {
        ConformanceAttestor attestor = new ConformanceAttestor(
                origin,
                key,
                witness.key().name(),
                checkers,
                statementStore(origin),
                certificateDirectory(origin),
                new CheckerSnapshotStore(witness.logDirectory(origin).resolve("judge"), disk, key, origin),
                clock);
        attestors.put(origin, attestor);
        return attestor;
    }

    private ConformanceStatementStore statementStore(String origin) {
        return new ConformanceStatementStore(witness.logDirectory(origin), disk);
    }

    private Path certificateDirectory(String origin) {
        return witness.logDirectory(origin).resolve("certificates");
    }

    /**
     * Finds its certificate for a case.
     *
     * @param log lower-case hex SHA-256 of the log's origin
     * @param caseHash the same hash of the case's pseudonym
     */
    private Optional<CaseCertificateNote> certificateByHash(String log, String caseHash) {
        return witness.findOrigin(log).flatMap(origin -> {
            ConformanceAttestor attestor = attestors.get(origin);
            if (attestor != null) {
                return attestor.certificates().findByHash(caseHash);
            }
            try (CaseCertificateIssuer stored = new CaseCertificateIssuer(certificateDirectory(origin), key, clock)) {
                return stored.findByHash(caseHash);
            }
        });
    }

    /** Returns its latest conformance statement for the log, if any. */
    Optional<ConformanceStatement> latestStatement(String origin) {
        ConformanceAttestor attestor = attestors.get(origin);
        return attestor == null ? statementStore(origin).load(origin, key.verifierKey()) : attestor.latestStatement();
    }

    /** As {@link #latestStatement}, by the lower-case hex SHA-256 of the origin. */
    private Optional<ConformanceStatement> latestStatementByHash(String hash) {
        return witness.findOrigin(hash).flatMap(this::latestStatement);
    }

    /** Each request for a certificate reads the disk. */
    @Override
    public boolean isRateLimited(String path) {
        return CERTIFICATE.matcher(path).matches();
    }

    @Override
    public Optional<String> read(String path) {
        Matcher statementPath = STATEMENT.matcher(path);
        if (statementPath.matches()) {
            Optional<ConformanceStatement> latest = latestStatementByHash(statementPath.group(1));
            String digest = statementPath.group(2);
            return digest == null
                    ? latest.map(ConformanceStatement::note)
                    : latest.filter(statement ->
                                    statement.findingsDigest().hex().equals(digest))
                            .map(ConformanceStatement::findingsText);
        }
        Matcher certificate = CERTIFICATE.matcher(path);
        return certificate.matches()
                ? certificateByHash(certificate.group(1), certificate.group(2))
                        .map(one -> one.note().render())
                : Optional.empty();
    }
}
