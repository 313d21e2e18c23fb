package org.chancery.ledger.witness;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.ledger.ConformanceStatement;
import org.chancery.ledger.verify.SignedNote;

/**
 * The resources that a witness publishes for each log, by path:
 *
 * <ul>
 *   <li>{@code /<origin hash>/checkpoint}: the latest cosigned checkpoint
 *   <li>{@code /<origin hash>/lawfulness}: the latest conformance statement
 *   <li>{@code /<origin hash>/lawfulness/<sha256 in hex>}: that statement's findings
 *   <li>{@code /<origin hash>/certificates/<sha256 of a case's pseudonym in hex>}: the certificate of an ended case
 * </ul>
 */
record WitnessResources(Witness witness) {

    private static final Pattern CHECKPOINT = Pattern.compile("/([0-9a-f]{64})/checkpoint");
    private static final Pattern STATEMENT = Pattern.compile("/([0-9a-f]{64})/lawfulness(?:/([0-9a-f]{64}))?");
    private static final Pattern CERTIFICATE = Pattern.compile("/([0-9a-f]{64})/certificates/([0-9a-f]{64})");

    /** Returns the path of a resource for a log. */
    static String pathFor(String origin, String suffix) {
        return "/" + Witness.originHash(origin) + suffix;
    }

    /** Returns whether the path refers to a certificate, which needs a disk read. */
    static boolean isCertificate(String path) {
        return CERTIFICATE.matcher(path).matches();
    }

    Optional<String> read(String path) {
        Matcher checkpoint = CHECKPOINT.matcher(path);
        if (checkpoint.matches()) {
            return witness.latestCheckpointByHash(checkpoint.group(1)).map(SignedNote::render);
        }
        Matcher statementPath = STATEMENT.matcher(path);
        if (statementPath.matches()) {
            Optional<ConformanceStatement> latest = witness.latestStatementByHash(statementPath.group(1));
            String digest = statementPath.group(2);
            return digest == null
                    ? latest.map(ConformanceStatement::note)
                    : latest.filter(statement ->
                                    statement.findingsDigest().hex().equals(digest))
                            .map(ConformanceStatement::findingsText);
        }
        Matcher certificate = CERTIFICATE.matcher(path);
        return certificate.matches()
                ? witness.certificateByHash(certificate.group(1), certificate.group(2))
                        .map(one -> one.note().render())
                : Optional.empty();
    }
}
