package org.chancery.features.attestations.dossier;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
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
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.cert.X509CertificateHolder;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.conformance.ModuleChecker;
import org.chancery.engine.spi.conformance.RecordEventReader;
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
 * @param authorities those that may certify seals and time stamp authorities
 * @param policy the ledger's keys and witnesses, from a source other than the dossier
 */
public record DossierVerifier(List<X509CertificateHolder> authorities, WitnessPolicy policy) {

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
        KEY_BLOCKED,
        RECEIPT,
        NOT_IN_LEDGER
    }

    public record Finding(String file, Problem problem) {}

    /** @param seal empty if the container's own signature is wrong */
    public record Result(Optional<CadesSignature> seal, int files, List<Finding> findings) {}

    public Result verify(Path container) {
        SortedMap<String, byte[]> files;
        SortedMap<String, String> digests;
        CadesSignature seal;
        try {
            files = AsicContainer.unzip(container);
            byte[] manifest = Objects.requireNonNullElse(files.remove(AsicContainer.MANIFEST), new byte[0]);
            seal = CadesSignature.verify(
                    Objects.requireNonNullElse(files.remove(AsicContainer.SIGNATURE), new byte[0]), manifest);
            digests = AsicContainer.parseManifest(manifest);
        } catch (IOException unreadable) {
            return new Result(
                    Optional.empty(),
                    0,
                    List.of(new Finding(container.getFileName().toString(), Problem.NOT_A_DOSSIER)));
        } catch (GeneralSecurityException wrong) {
            return new Result(Optional.empty(), 0, List.of(new Finding(AsicContainer.SIGNATURE, Problem.SIGNATURE)));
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
        if (findings.isEmpty()) {
            checkContent(files, findings);
        }
        return new Result(Optional.of(seal), files.size(), findings);
    }

    /** The office could have sealed anything, so the content must also match the ledger. */
    private void checkContent(SortedMap<String, byte[]> files, List<Finding> findings) {
        List<ModuleChecker.Event> events = new ArrayList<>();
        ReceiptVerifier receipts = new ReceiptVerifier(
                policy.logs().stream().map(WitnessPolicy.Log::key).toList(), policy);
        try {
            receipts = receipts.withHistory(KeyHistory.parse(text(files, Dossier.KEY_HISTORY)));
        } catch (MalformedTextException e) {
            findings.add(new Finding(Dossier.KEY_HISTORY, Problem.RECEIPT));
        }
        for (String path : files.keySet().stream()
                .filter(name -> name.startsWith(Dossier.RECEIPTS))
                .toList()) {
            if (receipts.verify(files.get(path)) instanceof ReceiptVerdict.Valid valid) {
                events.addAll(RecordEventReader.INSTANCE.read(
                        valid.index(), valid.record().getBytes(StandardCharsets.UTF_8)));
            } else {
                findings.add(new Finding(path, Problem.RECEIPT));
            }
        }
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
                    .or(() -> checkAuthority(stamp.authority(), stamp.time()));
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
        Instant time = seal.timeStamp().time();
        return checkAuthority(seal.signer(), time)
                .or(() -> checkAuthority(seal.timeStamp().authority(), time));
    }

    private Optional<Problem> checkAuthority(Signer signer, Instant time) {
        return require(signer.isCertifiedBy(authorities, time), Problem.UNKNOWN_AUTHORITY);
    }
}
