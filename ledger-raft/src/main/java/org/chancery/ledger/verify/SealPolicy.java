package org.chancery.ledger.verify;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.chancery.ledger.Sealing;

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
 * @param judges keys by local name, in file order
 * @param needed from 1 to the number of witnesses
 */
public record SealPolicy(String origin, Map<String, VerifierKey> judges, int needed) {

    /** @throws IllegalArgumentException if the required number is below 1 or exceeds the number of witnesses */
    public SealPolicy {
        judges = Collections.unmodifiableMap(new LinkedHashMap<>(judges));
        if (needed < 1 || needed > witnesses(judges)) {
            throw new IllegalArgumentException(needed + " of " + witnesses(judges));
        }
    }

    /** Reads a policy file. */
    public static SealPolicy parse(String file) throws MalformedTextException {
        Map<String, VerifierKey> judges = new LinkedHashMap<>();
        Optional<String> origin = Optional.empty();
        OptionalLong needed = OptionalLong.empty();
        int number = 0;
        for (String line : file.split("\n", -1)) {
            number++;
            String[] words = line.strip().split("[ \t]+");
            if (words[0].isEmpty() || words[0].startsWith("#")) {
                continue;
            }
            switch (words[0] + " " + words.length) {
                case "log 2" -> {
                    require(origin.isEmpty() && SignedNote.isKeyName(words[1]), number, Flaw.BAD_POLICY_LINE);
                    origin = Optional.of(words[1]);
                }
                case "judge 3" -> judge(judges, words, number);
                case "needed 2" -> {
                    require(needed.isEmpty(), number, Flaw.BAD_POLICY_LINE);
                    needed = Canonical.number(words[1]);
                    require(needed.isPresent(), number, Flaw.BAD_POLICY_LINE);
                }
                default -> throw new MalformedTextException(number, Flaw.BAD_POLICY_LINE);
            }
        }
        long all = witnesses(judges);
        require(origin.isPresent(), number, Flaw.BAD_POLICY_LINE);
        require(
                needed.isPresent() && needed.getAsLong() >= 1 && needed.getAsLong() <= all,
                number,
                Flaw.NO_POLICY_QUORUM);
        return new SealPolicy(origin.get(), judges, (int) needed.getAsLong());
    }

    private static long witnesses(Map<String, VerifierKey> judges) {
        return judges.values().stream().map(VerifierKey::name).distinct().count();
    }

    /** Two names for one key would let one signer count twice. */
    private static void judge(Map<String, VerifierKey> judges, String[] words, int number)
            throws MalformedTextException {
        VerifierKey key;
        try {
            key = VerifierKey.parse(words[2]);
        } catch (MalformedTextException e) {
            throw e.after(number - 1);
        }
        boolean known = judges.values().stream().anyMatch(other -> Arrays.equals(other.publicKey(), key.publicKey()));
        require(!known && judges.putIfAbsent(words[1], key) == null, number, Flaw.BAD_POLICY_NAME);
    }

    private static void require(boolean right, int line, Flaw otherwise) throws MalformedTextException {
        if (!right) {
            throw new MalformedTextException(line, otherwise);
        }
    }

    /** Returns this policy applied to a shard of its log; unchanged for any other log. */
    public SealPolicy about(String log) {
        return Siblings.covers(origin, log) ? new SealPolicy(log, judges, needed) : this;
    }

    /** Returns the policy file's content. */
    public String text() {
        StringBuilder text = new StringBuilder("log ").append(origin).append('\n');
        judges.forEach((name, key) -> text.append("judge ")
                .append(name)
                .append(' ')
                .append(key.text())
                .append('\n'));
        return text.append("needed ").append(needed).append('\n').toString();
    }

    /** Returns the local name of the policy witness that signed this certificate for the log, if any. */
    public Optional<String> signer(CaseCertificateNote certificate) {
        return judges.entrySet().stream()
                .filter(judge -> certificate.origin().equals(origin) && certificate.signedBy(judge.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Returns each witness's latest certificate that covers the case's last entry, by local name. Certificates that end
     * the case earlier, or whose verdict contradicts their findings, are ignored.
     *
     * @param lastLeaf index of the case's last entry
     */
    public Map<String, CaseCertificateNote> standing(
            String caseName, long lastLeaf, List<CaseCertificateNote> certificates) {
        Map<String, CaseCertificateNote> standing = new LinkedHashMap<>();
        certificates.stream()
                .filter(one -> one.caseName().equals(caseName) && one.head().size() > lastLeaf)
                .filter(one -> one.last() >= lastLeaf && !one.contradictsItself())
                .sorted(Comparator.comparing(CaseCertificateNote::at))
                .forEach(one -> signer(one).ifPresent(name -> {
                    ofSameWitness(name, standing).ifPresent(standing::remove);
                    standing.put(name, one);
                }));
        return standing;
    }

    /** Finds the name under which the same witness appears in the map. */
    private Optional<String> ofSameWitness(String name, Map<String, CaseCertificateNote> standing) {
        String witness = judges.get(name).name();
        return standing.keySet().stream()
                .filter(other -> judges.get(other).name().equals(witness))
                .findFirst();
    }

    /** Evaluates the certificates; see {@link #standing}. */
    public Sealing on(String caseName, long lastLeaf, List<CaseCertificateNote> certificates) {
        return on(caseName, lastLeaf, certificates, List.of());
    }

    /**
     * Evaluates the certificates; see {@link #standing}.
     *
     * @param refused signed certificates that do not count. A later one retracts its witness's accepted certificate,
     *     and one that reports a deviation still vetoes.
     */
    public Sealing on(
            String caseName, long lastLeaf, List<CaseCertificateNote> certificates, List<CaseCertificateNote> refused) {
        Map<String, CaseCertificateNote> standing = standing(caseName, lastLeaf, certificates);
        Map<String, CaseCertificateNote> takenBack = takenBack(caseName, standing, refused);
        Sealing told = new Sealing(
                needed,
                signatures(standing),
                signatures(takenBack),
                judges.keySet().stream()
                        .filter(name -> ofSameWitness(name, standing).isEmpty())
                        .toList(),
                Map.of(),
                Optional.empty(),
                Optional.empty());
        return told.isDisputed() // a witness that saw a deviation cannot be outvoted
                ? told
                : told.since(told.signatures().stream()
                        .filter(told::counts)
                        .map(Sealing.Signature::at)
                        .sorted()
                        .skip(needed - 1L)
                        .findFirst());
    }

    /** Returns the certificates on which {@link #on} bases its result. */
    public List<CaseCertificateNote> counting(
            String caseName, long lastLeaf, List<CaseCertificateNote> certificates, List<CaseCertificateNote> refused) {
        Map<String, CaseCertificateNote> standing = standing(caseName, lastLeaf, certificates);
        Map<String, CaseCertificateNote> takenBack = takenBack(caseName, standing, refused);
        return standing.entrySet().stream()
                .filter(one -> !one.getValue().verdict().seals() || !takenBack.containsKey(one.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns each witness's latest rejected certificate, if it is newer than its accepted one. */
    private Map<String, CaseCertificateNote> takenBack(
            String caseName, Map<String, CaseCertificateNote> standing, List<CaseCertificateNote> refused) {
        Map<String, CaseCertificateNote> newer = new LinkedHashMap<>();
        refused.stream()
                .filter(one -> one.caseName().equals(caseName))
                .sorted(Comparator.comparing(CaseCertificateNote::at))
                .forEach(one -> signer(one)
                        .map(name -> ofSameWitness(name, standing).orElse(name))
                        .filter(name -> Optional.ofNullable(standing.get(name))
                                .filter(known -> !one.at().isAfter(known.at()))
                                .isEmpty())
                        .ifPresent(name -> newer.put(name, one)));
        return newer;
    }

    private List<Sealing.Signature> signatures(Map<String, CaseCertificateNote> certificates) {
        return judges.keySet().stream()
                .filter(certificates::containsKey)
                .map(name -> signature(name, certificates.get(name)))
                .toList();
    }

    private static Sealing.Signature signature(String name, CaseCertificateNote one) {
        return new Sealing.Signature(name, one.at(), one.head().size(), one.verdict());
    }
}
