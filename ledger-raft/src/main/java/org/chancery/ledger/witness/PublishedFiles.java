package org.chancery.ledger.witness;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.ledger.Lawfulness;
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
record PublishedFiles(Witness witness) {

    private static final Pattern CHECKPOINT = Pattern.compile("/([0-9a-f]{64})/checkpoint");
    private static final Pattern LAWFULNESS = Pattern.compile("/([0-9a-f]{64})/lawfulness(?:/([0-9a-f]{64}))?");
    private static final Pattern CERTIFICATE = Pattern.compile("/([0-9a-f]{64})/certificates/([0-9a-f]{64})");

    /** Returns the path of a resource for a log. */
    static String about(String origin, String what) {
        return "/" + Witness.originHash(origin) + what;
    }

    /** Returns whether the path refers to a certificate, which needs a disk read. */
    static boolean isCertificate(String path) {
        return CERTIFICATE.matcher(path).matches();
    }

    Optional<String> read(String path) {
        Matcher checkpoint = CHECKPOINT.matcher(path);
        if (checkpoint.matches()) {
            return witness.newestByHash(checkpoint.group(1)).map(SignedNote::render);
        }
        Matcher lawfulness = LAWFULNESS.matcher(path);
        if (lawfulness.matches()) {
            Optional<Lawfulness> newest = witness.lawfulnessByHash(lawfulness.group(1));
            String digest = lawfulness.group(2);
            return digest == null
                    ? newest.map(Lawfulness::note)
                    : newest.filter(said -> said.findingsDigest().hex().equals(digest))
                            .map(Lawfulness::findingsText);
        }
        Matcher certificate = CERTIFICATE.matcher(path);
        return certificate.matches()
                ? witness.certificateByHash(certificate.group(1), certificate.group(2))
                        .map(one -> one.note().render())
                : Optional.empty();
    }
}
