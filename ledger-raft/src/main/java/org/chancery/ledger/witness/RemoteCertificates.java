package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.verify.CaseCertificateNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Fetches one case's certificate from a remote witness. It is accepted only if it is signed with the trusted key,
 * matches this log's history, refers to this case's entries and agrees with the witness's own conformance statement.
 */
final class RemoteCertificates {

    /** Enough for a case with several hundred findings. */
    static final int MAX_BYTES = 256 * 1024;

    private final String origin;
    private final OtherWitness witness;

    RemoteCertificates(String origin, OtherWitness witness) {
        this.origin = origin;
        this.witness = witness;
    }

    /**
     * Fetches and validates a case's certificate; empty if the witness has none.
     *
     * @param last index of the case's last entry, as known locally
     * @param known the witness's previous certificate
     * @param own the case's range according to a local witness
     * @param said the witness's latest conformance statement
     * @throws Trouble if the response is rejected; {@link Trouble.Refused} if it is nevertheless validly signed and not
     *     older than the previous one
     * @throws IOException if the witness is unreachable, which affects all cases
     */
    Optional<CaseCertificateNote> of(
            String caseName,
            long last,
            List<VerifierKey> keys,
            Optional<CaseCertificateNote> known,
            Optional<Course> own,
            Lawfulness said,
            ShownLog shown)
            throws Trouble, IOException {
        Optional<byte[]> answer =
                find(PublishedFiles.about(origin, "/certificates/" + CertificateFiles.hash(caseName)));
        if (answer.isEmpty()) {
            return Optional.empty();
        }
        CaseCertificateNote certificate = parse(answer.get());
        requireSignedBy(keys, certificate);
        if (!certificate.origin().equals(origin) || !certificate.caseName().equals(caseName)) {
            throw new Trouble("it returned a certificate of another case");
        }
        if (known.filter(before -> certificate.at().isBefore(before.at())).isPresent()) {
            throw new Trouble("it returned an older certificate of the case than before");
        }
        try {
            requireCounts(certificate, last, own, said, shown);
        } catch (Trouble e) {
            throw new Trouble.Refused(certificate, e.getMessage());
        }
        return Optional.of(certificate);
    }

    private static void requireCounts(
            CaseCertificateNote certificate, long last, Optional<Course> own, Lawfulness said, ShownLog shown)
            throws Trouble {
        shown.requireHistory(certificate.head());
        requireEntries(certificate, shown.log());
        if (own.isPresent()) {
            own.get().requireSame(certificate);
        }
        if (certificate.head().size() > last && certificate.last() < last) {
            throw new Trouble("it leaves out the case's last entry, " + (last + 1));
        }
        if (certificate.contradictsItself()) {
            throw new Trouble("its verdict allows certification, but its own findings do not");
        }
        requireStated(certificate, said, shown.log());
    }

    /** Treats an unusable response as a failure of this case only. */
    private Optional<byte[]> find(String path) throws Trouble, IOException {
        try {
            return witness.read(path, MAX_BYTES);
        } catch (Web.BadAnswer e) {
            throw new Trouble("its certificate cannot be fetched: " + e.getMessage());
        }
    }

    private static CaseCertificateNote parse(byte[] answer) throws Trouble {
        try {
            CaseCertificateNote read = CaseCertificateNote.parse(new String(answer, StandardCharsets.UTF_8));
            if (Arrays.equals(read.note().render().getBytes(StandardCharsets.UTF_8), answer)) {
                return read;
            }
        } catch (MalformedTextException e) {
            // handled like a non-canonical certificate
        }
        throw new Trouble("its response is not a certificate");
    }

    private static void requireSignedBy(List<VerifierKey> keys, CaseCertificateNote certificate) throws Trouble {
        if (keys.stream().noneMatch(certificate::signedBy)) {
            boolean claimed = certificate.note().signatures().stream()
                    .anyMatch(line -> keys.stream().anyMatch(key -> key.made(line)));
            throw new Trouble(
                    claimed
                            ? "its certificate's signature is invalid"
                            : "its certificate is signed by "
                                    + certificate.note().signatures().getFirst().name()
                                    + ", not by the key that is trusted for it");
        }
    }

    /** Checks that the stated first and last entries belong to the case. */
    private static void requireEntries(CaseCertificateNote certificate, LogView log) throws Trouble {
        OptionalLong first = certificate.first();
        if (first.isEmpty()
                || first.getAsLong() > certificate.last()
                || certificate.last() >= certificate.head().size()) {
            throw new Trouble("it certifies entries that its tree does not hold");
        }
        for (long leaf : new long[] {first.getAsLong(), certificate.last()}) {
            if (!certificate.isAbout(log.entries(leaf, leaf + 1).getFirst())) {
                throw new Trouble("it names entry " + (leaf + 1) + ", which is not of this case");
            }
        }
    }

    /**
     * Checks the certificate against the witness's statement, which is never ahead of it because certificates are
     * signed first. An unchecked finding names only an entry, so it counts against this case only if the entry concerns
     * no other.
     */
    private static void requireStated(CaseCertificateNote certificate, Lawfulness said, LogView log) throws Trouble {
        if (!certificate.verdict().seals()) {
            return;
        }
        Map<Long, Long> certified = certificate.findings().stream()
                .filter(place -> place.kind().equals(CaseCertificateNote.DEVIATIONS))
                .collect(Collectors.groupingBy(CaseCertificateNote.Place::leaf, Collectors.counting()));
        for (Judgement found : said.findings()) {
            boolean leftOut = found instanceof Judgement.Deviation one
                    && one.caseId().equals(certificate.caseName())
                    && one.leaf() <= certificate.last()
                    && certified.merge(one.leaf(), -1L, Long::sum) < 0;
            if (leftOut) {
                throw new Trouble("its verdict allows certification, but its own statement lists a deviation that"
                        + " the certificate leaves out");
            }
            if (found instanceof Judgement.NotJudged one && isOf(certificate, one.leaf(), log)) {
                throw new Trouble("its verdict allows certification, but by its own statement it could not check"
                        + " entry " + (one.leaf() + 1));
            }
        }
    }

    private static boolean isOf(CaseCertificateNote certificate, long leaf, LogView log) {
        return certificate.first().orElse(Long.MAX_VALUE) <= leaf
                && leaf <= certificate.last()
                && certificate.isOnlyAbout(log.entries(leaf, leaf + 1).getFirst());
    }

    /**
     * A case's position in the log, as certified by a local witness.
     *
     * @param last index of its last entry
     * @param about its first entry and model; see {@link CaseCertificateNote#about}
     */
    record Course(long last, Object about) {

        static Course of(CaseCertificateNote certificate) {
            return new Course(certificate.last(), certificate.about());
        }

        /** Witnesses that checked the same entries must agree on the case's start, model and end. */
        void requireSame(CaseCertificateNote certificate) throws Trouble {
            boolean hides = certificate.head().size() > last && certificate.last() < last;
            if (hides || !certificate.about().equals(about)) {
                throw new Trouble("it certifies other entries, or another model, than this log has for the case");
            }
        }
    }
}
