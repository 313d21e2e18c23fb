package org.chancery.audit.attestation;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.FormatError;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.SiblingLogs;
import org.chancery.ledger.verify.SignedNote;
import org.chancery.ledger.verify.VerifierKey;

/**
 * Specifies which witnesses, and how many, must attest a case's conformance before it is certified. Each directive
 * except {@code judge} appears once; empty lines and lines starting with {@code #} are ignored.
 *
 * <pre>
 * log    chancery.example/main                                    the log's origin
 * judge  court  court.example/witness/lawfulness+1a2b3c4d+AZ…     a local name and the witness's conformance key
 * judge  audit  audit.example/witness/lawfulness+0badcafe+AX…
 * needed 2                                                        the number required
 * </pre>
 * Keys with the same key name belong to one witness that has rotated its key; its latest certificate under any of them
 * counts.
 *
 * @param origin the log's name
 * @param witnessKeys keys by local name, in file order
 * @param required from 1 to the number of witnesses
 */
public record CertificationPolicy(String origin, Map<String, VerifierKey> witnessKeys, int required) {

    /** @throws IllegalArgumentException if the required number is below 1 or exceeds the number of witnesses */
    public CertificationPolicy {
        witnessKeys = Collections.unmodifiableMap(new LinkedHashMap<>(witnessKeys));
        if (required < 1 || required > countWitnesses(witnessKeys)) {
            throw new IllegalArgumentException(required + " of " + countWitnesses(witnessKeys));
        }
    }

    /** Reads a policy file. */
    public static CertificationPolicy parse(String file) throws MalformedTextException {
        Map<String, VerifierKey> witnessKeys = new LinkedHashMap<>();
        Optional<String> origin = Optional.empty();
        OptionalLong required = OptionalLong.empty();
        int number = 0;
        for (String line : file.split("\n", -1)) {
            number++;
            String[] tokens = line.strip().split("[ \t]+");
            if (tokens[0].isEmpty() || tokens[0].startsWith("#")) {
                continue;
            }
            switch (tokens[0] + " " + tokens.length) {
                case "log 2" -> {
                    require(origin.isEmpty() && SignedNote.isKeyName(tokens[1]), number, FormatError.BAD_POLICY_LINE);
                    origin = Optional.of(tokens[1]);
                }
                case "judge 3" -> addWitnessKey(witnessKeys, tokens, number);
                case "needed 2" -> {
                    require(required.isEmpty(), number, FormatError.BAD_POLICY_LINE);
                    required = CanonicalParser.number(tokens[1]);
                    require(required.isPresent(), number, FormatError.BAD_POLICY_LINE);
                }
                default -> throw new MalformedTextException(number, FormatError.BAD_POLICY_LINE);
            }
        }
        long all = countWitnesses(witnessKeys);
        require(origin.isPresent(), number, FormatError.BAD_POLICY_LINE);
        require(
                required.isPresent() && required.getAsLong() >= 1 && required.getAsLong() <= all,
                number,
                FormatError.NO_POLICY_QUORUM);
        return new CertificationPolicy(origin.get(), witnessKeys, (int) required.getAsLong());
    }

    private static long countWitnesses(Map<String, VerifierKey> witnessKeys) {
        return witnessKeys.values().stream().map(VerifierKey::name).distinct().count();
    }

    /** Two names for one key would let one signer count twice. */
    private static void addWitnessKey(Map<String, VerifierKey> witnessKeys, String[] tokens, int number)
            throws MalformedTextException {
        VerifierKey key;
        try {
            key = VerifierKey.parse(tokens[2]);
        } catch (MalformedTextException e) {
            throw e.withLineOffset(number - 1);
        }
        boolean known =
                witnessKeys.values().stream().anyMatch(other -> Arrays.equals(other.publicKey(), key.publicKey()));
        require(!known && witnessKeys.putIfAbsent(tokens[1], key) == null, number, FormatError.BAD_POLICY_NAME);
    }

    private static void require(boolean condition, int line, FormatError error) throws MalformedTextException {
        if (!condition) {
            throw new MalformedTextException(line, error);
        }
    }

    /** Returns this policy applied to a shard of its log; unchanged for any other log. */
    public CertificationPolicy forLog(String log) {
        return SiblingLogs.isSameOrSibling(origin, log) ? new CertificationPolicy(log, witnessKeys, required) : this;
    }

    /** Returns the policy file's content. */
    public String text() {
        StringBuilder text = new StringBuilder("log ").append(origin).append('\n');
        witnessKeys.forEach((name, key) -> text.append("judge ")
                .append(name)
                .append(' ')
                .append(key.text())
                .append('\n'));
        return text.append("needed ").append(required).append('\n').toString();
    }

    /** Returns the local name of the policy witness that signed this certificate for the log, if any. */
    public Optional<String> signer(CaseCertificateNote certificate) {
        return witnessKeys.entrySet().stream()
                .filter(entry -> certificate.origin().equals(origin) && certificate.isSignedBy(entry.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Returns each witness's latest certificate that covers the case's last entry, by local name. Certificates that end
     * the case earlier, or whose verdict contradicts their findings, are ignored.
     *
     * @param lastLeaf index of the case's last entry
     */
    public Map<String, CaseCertificateNote> latestCertificates(
            String caseName, long lastLeaf, List<CaseCertificateNote> certificates) {
        Map<String, CaseCertificateNote> latest = new LinkedHashMap<>();
        certificates.stream()
                .filter(one -> one.caseName().equals(caseName) && one.head().size() > lastLeaf)
                .filter(one -> one.last() >= lastLeaf && !one.isInconsistent())
                .sorted(Comparator.comparing(CaseCertificateNote::at))
                .forEach(one -> signer(one).ifPresent(name -> {
                    findSameWitness(name, latest).ifPresent(latest::remove);
                    latest.put(name, one);
                }));
        return latest;
    }

    /** Finds the name under which the same witness appears in the map. */
    private Optional<String> findSameWitness(String name, Map<String, CaseCertificateNote> latest) {
        String witness = witnessKeys.get(name).name();
        return latest.keySet().stream()
                .filter(other -> witnessKeys.get(other).name().equals(witness))
                .findFirst();
    }

    /** Evaluates the certificates; see {@link #latestCertificates}. */
    public CertificationStatus evaluate(String caseName, long lastLeaf, List<CaseCertificateNote> certificates) {
        return evaluate(caseName, lastLeaf, certificates, List.of());
    }

    /**
     * Evaluates the certificates; see {@link #latestCertificates}.
     *
     * @param rejected signed certificates that do not count. A later one retracts its witness's accepted certificate,
     *     and one that reports a deviation still vetoes.
     */
    public CertificationStatus evaluate(
            String caseName,
            long lastLeaf,
            List<CaseCertificateNote> certificates,
            List<CaseCertificateNote> rejected) {
        Map<String, CaseCertificateNote> latest = latestCertificates(caseName, lastLeaf, certificates);
        Map<String, CaseCertificateNote> retractions = retractions(caseName, latest, rejected);
        CertificationStatus status = new CertificationStatus(
                required,
                signatures(latest),
                signatures(retractions),
                witnessKeys.keySet().stream()
                        .filter(name -> findSameWitness(name, latest).isEmpty())
                        .toList(),
                Map.of(),
                Optional.empty(),
                Optional.empty());
        return status.isDisputed() // a witness that saw a deviation cannot be outvoted
                ? status
                : status.withSince(status.signatures().stream()
                        .filter(status::isCounted)
                        .map(CertificationStatus.Signature::at)
                        .sorted()
                        .skip(required - 1L)
                        .findFirst());
    }

    /** Returns the certificates on which {@link #evaluate} bases its result. */
    public List<CaseCertificateNote> countedCertificates(
            String caseName,
            long lastLeaf,
            List<CaseCertificateNote> certificates,
            List<CaseCertificateNote> rejected) {
        Map<String, CaseCertificateNote> latest = latestCertificates(caseName, lastLeaf, certificates);
        Map<String, CaseCertificateNote> retractions = retractions(caseName, latest, rejected);
        return latest.entrySet().stream()
                .filter(one ->
                        !one.getValue().verdict().allowsCertification() || !retractions.containsKey(one.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns each witness's latest rejected certificate, if it is newer than its accepted one. */
    private Map<String, CaseCertificateNote> retractions(
            String caseName, Map<String, CaseCertificateNote> latest, List<CaseCertificateNote> rejected) {
        Map<String, CaseCertificateNote> newer = new LinkedHashMap<>();
        rejected.stream()
                .filter(one -> one.caseName().equals(caseName))
                .sorted(Comparator.comparing(CaseCertificateNote::at))
                .forEach(one -> signer(one)
                        .map(name -> findSameWitness(name, latest).orElse(name))
                        .filter(name -> Optional.ofNullable(latest.get(name))
                                .filter(known -> !one.at().isAfter(known.at()))
                                .isEmpty())
                        .ifPresent(name -> newer.put(name, one)));
        return newer;
    }

    private List<CertificationStatus.Signature> signatures(Map<String, CaseCertificateNote> certificates) {
        return witnessKeys.keySet().stream()
                .filter(certificates::containsKey)
                .map(name -> signature(name, certificates.get(name)))
                .toList();
    }

    private static CertificationStatus.Signature signature(String name, CaseCertificateNote one) {
        return new CertificationStatus.Signature(name, one.at(), one.head().size(), one.verdict());
    }
}
