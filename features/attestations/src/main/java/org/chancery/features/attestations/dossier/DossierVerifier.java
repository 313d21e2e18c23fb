package org.chancery.features.attestations.dossier;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.cert.X509CertificateHolder;
import org.chancery.audit.CaseProofVerifier;
import org.chancery.audit.CaseProofVerifier.ProvenStatus;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.conformance.ModuleChecker;
import org.chancery.engine.spi.conformance.RecordEventReader;
import org.chancery.features.attestations.pki.BuiltInSeals;
import org.chancery.features.attestations.pki.CadesSignature;
import org.chancery.features.attestations.pki.Signer;
import org.chancery.features.attestations.pki.TimeStamp;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.verify.KeyHistory;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.ReceiptVerifier;
import org.chancery.ledger.verify.WitnessPolicy;

/**
 * Verifies a dossier offline. It does not ask whether a certificate has been revoked.
 *
 * @param authorities those that may certify seals
 * @param timeAuthorities those that may certify time stamps; if empty, only an office's built-in authority may
 * @param officeSeals the office's own certificates, for a dossier of 1.0.0, whose seal the ledger does not record
 * @param policy the ledger's keys and witnesses, from a source other than the dossier
 */
public record DossierVerifier(
        List<X509CertificateHolder> authorities,
        List<X509CertificateHolder> timeAuthorities,
        List<X509CertificateHolder> officeSeals,
        WitnessPolicy policy) {

    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(10);

    private static final Pattern DOCUMENT =
            Pattern.compile("(?<text>documents/\\d+-(?<name>[\\w-]+)\\.txt)(\\.(?<signer>[\\w-]+)\\.(json|tst|p7s))?");

    /** Each has the text {@code dossier.problem.NAME}. */
    public enum Problem {
        NOT_A_DOSSIER,
        CHANGED,
        MISSING,
        ADDED,
        SIGNATURE,
        UNKNOWN_AUTHORITY,
        UNKNOWN_TIME_AUTHORITY,
        KEY_USAGE,
        UNRECORDED_SEAL,
        BACKDATED,
        KEY_BLOCKED,
        RECEIPT,
        NOT_IN_LEDGER,
        NOT_EXPORTED,
        STATUS
    }

    public record Finding(String file, Problem problem) {}

    /**
     * @param seal empty if the container's own signature is wrong
     * @param content the sealed files by path; trust them only if there are no findings
     * @param status the case's, at the export. Empty without findings only for a dossier of version 1.0.0, which shows
     *     neither that it is complete nor that the ledger vouches for its report.
     */
    public record Result(
            Optional<CadesSignature> seal,
            SortedMap<String, byte[]> content,
            Optional<ProvenStatus> status,
            List<Finding> findings) {

        private static Result unsealed(String file, Problem problem) {
            return new Result(Optional.empty(), new TreeMap<>(), Optional.empty(), List.of(new Finding(file, problem)));
        }
    }

    /** @throws IllegalArgumentException if the text is not a witness policy */
    public static DossierVerifier withPolicyText(
            List<X509CertificateHolder> authorities,
            List<X509CertificateHolder> timeAuthorities,
            List<X509CertificateHolder> officeSeals,
            String policy) {
        try {
            return new DossierVerifier(authorities, timeAuthorities, officeSeals, WitnessPolicy.parse(policy));
        } catch (MalformedTextException e) {
            throw new IllegalArgumentException("not a witness policy", e);
        }
    }

    public Result verify(Path container) {
        return verify(container, 2 * AsicContainer.MAX_BYTES);
    }

    /** @param maxBytes the limit on the unpacked files, which are held in memory */
    public Result verify(Path container, int maxBytes) {
        SortedMap<String, byte[]> files;
        SortedMap<String, String> digests;
        CadesSignature seal;
        try {
            files = AsicContainer.unzip(container, maxBytes);
            byte[] manifest = Objects.requireNonNullElse(files.remove(AsicContainer.MANIFEST), new byte[0]);
            seal = CadesSignature.verify(
                    Objects.requireNonNullElse(files.remove(AsicContainer.SIGNATURE), new byte[0]), manifest);
            digests = AsicContainer.parseManifest(manifest);
        } catch (IOException unreadable) {
            return Result.unsealed(container.getFileName().toString(), Problem.NOT_A_DOSSIER);
        } catch (GeneralSecurityException wrong) {
            return Result.unsealed(AsicContainer.SIGNATURE, Problem.SIGNATURE);
        }
        List<Finding> findings = new ArrayList<>();
        checkAuthorities(seal).ifPresent(problem -> findings.add(new Finding(AsicContainer.SIGNATURE, problem)));
        digests.keySet().stream()
                .filter(path -> !files.containsKey(path))
                .forEach(path -> findings.add(new Finding(path, Problem.MISSING)));
        files.forEach((path, content) -> {
            if (!AsicContainer.digest(content).equals(digests.get(path))) {
                findings.add(new Finding(path, digests.containsKey(path) ? Problem.CHANGED : Problem.ADDED));
            }
        });
        Optional<ProvenStatus> status = findings.isEmpty() ? checkContent(files, seal, findings) : Optional.empty();
        return new Result(Optional.of(seal), files, status, findings);
    }

    /** The office could have sealed anything, so the content must also match the ledger. */
    private Optional<ProvenStatus> checkContent(
            SortedMap<String, byte[]> files, CadesSignature seal, List<Finding> findings) {
        List<ReceiptVerdict.Valid> records = new ArrayList<>();
        List<ModuleChecker.Event> events = new ArrayList<>();
        ReceiptVerifier receipts = new ReceiptVerifier(
                policy.logs().stream().map(WitnessPolicy.Log::key).toList(), policy);
        try {
            receipts = receipts.withHistory(KeyHistory.parse(text(files, Dossier.KEY_HISTORY)));
        } catch (MalformedTextException e) {
            findings.add(new Finding(Dossier.KEY_HISTORY, Problem.RECEIPT));
        }
        for (String path : files.keySet().stream()
                .filter(name -> name.startsWith(Dossier.RECEIPTS) || name.equals(Dossier.EXPORT))
                .toList()) {
            if (receipts.verify(files.get(path)) instanceof ReceiptVerdict.Valid valid) {
                records.add(valid);
                events.addAll(RecordEventReader.INSTANCE.read(
                        valid.index(), valid.record().getBytes(StandardCharsets.UTF_8)));
            } else {
                findings.add(new Finding(path, Problem.RECEIPT));
            }
        }
        checkExport(files, seal.signer(), events).ifPresent(findings::add);
        // A record can concern several cases, so the dossier's case is the one with the earliest event.
        events.removeIf(event -> event.caseName().isEmpty());
        Optional<String> caseName = events.stream()
                .min(Comparator.comparingLong(ModuleChecker.Event::leaf))
                .map(ModuleChecker.Event::caseName);
        if (caseName.isEmpty()) {
            findings.add(new Finding(Dossier.RECEIPTS, Problem.MISSING));
        }
        Predicate<Map<String, String>> recorded = expected -> events.stream()
                .anyMatch(event -> caseName.get().equals(event.caseName())
                        && expected.entrySet().stream()
                                .allMatch(member -> member.getValue().equals(event.text(member.getKey()))));
        files.keySet().forEach(path -> {
            try {
                checkFile(files, path, recorded).ifPresent(problem -> findings.add(new Finding(path, problem)));
            } catch (GeneralSecurityException | RuntimeException damaged) {
                findings.add(new Finding(path, Problem.SIGNATURE));
            }
        });
        Optional<ProvenStatus> status = Optional.ofNullable(files.get(Dossier.STATUS))
                .flatMap(new CaseProofVerifier(receipts)::verifyStatus)
                .filter(proven -> caseName.equals(Optional.of(proven.subject())) && isLastStatus(proven, events));
        if (status.isEmpty() && (files.containsKey(Dossier.EXPORT) || files.containsKey(Dossier.STATUS))) {
            findings.add(new Finding(Dossier.STATUS, Problem.STATUS));
        }
        status.map(ProvenStatus::root).ifPresent(records::add);
        Stream<Instant> signed = records.stream()
                .flatMap(record ->
                        Stream.concat(Stream.of(record.asOf()), record.witnesses().signed().values().stream()));
        if (Stream.concat(signed, events.stream().map(ModuleChecker.Event::recorded))
                .anyMatch(seal.timeStamp().time().plus(MAX_CLOCK_SKEW)::isBefore)) {
            findings.add(new Finding(AsicContainer.SIGNATURE, Problem.BACKDATED));
        }
        return status.filter(_ -> files.containsKey(Dossier.EXPORT));
    }

    /**
     * An authority certifies many seals, so the ledger must record this one, with these files. A forger can leave that
     * record out and claim version 1.0.0, so a dossier without it needs other evidence that the seal is the office's.
     */
    private Optional<Finding> checkExport(Map<String, byte[]> files, Signer signer, List<ModuleChecker.Event> events) {
        if (!files.containsKey(Dossier.EXPORT)) {
            boolean known = officeSeals.isEmpty()
                    ? authorities.size() == 1 && BuiltInSeals.isAuthority(authorities.getFirst())
                    : officeSeals.contains(signer.certificate());
            return require(known, Problem.UNRECORDED_SEAL)
                    .map(problem -> new Finding(AsicContainer.SIGNATURE, problem));
        }
        String certificate = Signer.fingerprint(signer.certificate());
        String content = Dossier.digest(files);
        boolean recorded = events.stream()
                .anyMatch(event -> event.type().equals(Dossier.EVENT)
                        && event.text("certificate").equals(certificate)
                        && event.text("content").equals(content));
        return require(recorded, Problem.NOT_EXPORTED).map(problem -> new Finding(Dossier.EXPORT, problem));
    }

    /** Returns whether the receipts end with the proven status, so that none with a later outcome was left out. */
    private static boolean isLastStatus(ProvenStatus proven, List<ModuleChecker.Event> events) {
        Optional<ModuleChecker.Event> last = events.stream()
                .filter(event ->
                        event.type().equals("status") && event.caseName().equals(proven.subject()))
                .max(Comparator.comparingLong(ModuleChecker.Event::leaf).thenComparingInt(ModuleChecker.Event::number));
        return last.map(event -> event.leaf() >= proven.index()
                        && event.members().get("facts") instanceof Map<?, ?> facts
                        && proven.status().equals(facts.get("status")))
                .orElse(proven.index() < 0);
    }

    /** @param recorded tests whether one event of the case has all these members */
    private Optional<Problem> checkFile(Map<String, byte[]> files, String path, Predicate<Map<String, String>> recorded)
            throws GeneralSecurityException {
        if (path.startsWith(Dossier.ATTACHMENTS) && !path.endsWith(Dossier.SALT)) {
            byte[] commitment = Sha256.hmac(HexFormat.of().parseHex(text(files, path + Dossier.SALT)), files.get(path));
            return require(
                    recorded.test(Map.of(
                            "type",
                            "attached",
                            "document",
                            Base64.getUrlEncoder().withoutPadding().encodeToString(commitment))),
                    Problem.NOT_IN_LEDGER);
        }
        Matcher name = DOCUMENT.matcher(path);
        if (!name.matches()) {
            return require(!path.startsWith(Dossier.DOCUMENTS), Problem.NOT_IN_LEDGER);
        }
        byte[] text = files.get(name.group("text"));
        String signer = name.group("signer");
        Map<String, String> event = new HashMap<>(
                Map.of("type", "document-prepared", "document", name.group("name"), "hash", Sha256.base64Url(text)));
        Optional<Problem> problem = Optional.empty();
        if (path.endsWith(Dossier.SEAL)) {
            CadesSignature seal = CadesSignature.verify(files.get(path), text);
            problem = checkAuthorities(seal);
            event.putAll(
                    Map.of("type", "document-sealed", "seal", signer, "signature", Sha256.base64Url(seal.value())));
        } else if (signer != null) { // the signature and its time stamp are checked together
            String base = name.group("text") + "." + signer;
            Dossier.PasskeyFile file = JsonCodec.read(text(files, base + Dossier.PASSKEY), Dossier.PasskeyFile.class);
            file.signature().verify(text);
            TimeStamp stamp = TimeStamp.verify(
                    files.get(base + Dossier.TIME_STAMP), file.signature().signature());
            problem = require(
                            file.blockedFrom().isEmpty() || stamp.time().isBefore(Instant.parse(file.blockedFrom())),
                            Problem.KEY_BLOCKED)
                    .or(() -> checkTimeAuthority(stamp));
            event.putAll(Map.of(
                    "type",
                    "document-signed",
                    "signer",
                    signer,
                    "signature",
                    Sha256.base64Url(file.signature().signature())));
        }
        return problem.or(() -> require(recorded.test(event), Problem.NOT_IN_LEDGER));
    }

    private static Optional<Problem> require(boolean condition, Problem otherwise) {
        return condition ? Optional.empty() : Optional.of(otherwise);
    }

    private static String text(Map<String, byte[]> files, String path) {
        return new String(files.getOrDefault(path, new byte[0]), StandardCharsets.UTF_8);
    }

    private Optional<Problem> checkAuthorities(CadesSignature seal) {
        return require(seal.signer().isCertifiedBy(authorities, seal.timeStamp().time()), Problem.UNKNOWN_AUTHORITY)
                .or(() -> require(Signer.maySeal(seal.signer().certificate()), Problem.KEY_USAGE))
                .or(() -> checkTimeAuthority(seal.timeStamp()));
    }

    private Optional<Problem> checkTimeAuthority(TimeStamp stamp) {
        List<X509CertificateHolder> anchors = timeAuthorities.isEmpty()
                ? authorities.stream().filter(BuiltInSeals::isAuthority).toList()
                : timeAuthorities;
        return require(stamp.authority().isCertifiedBy(anchors, stamp.time()), Problem.UNKNOWN_TIME_AUTHORITY);
    }
}
