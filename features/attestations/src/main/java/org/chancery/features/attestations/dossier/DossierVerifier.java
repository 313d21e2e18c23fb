package org.chancery.features.attestations.dossier;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.bouncycastle.cert.X509CertificateHolder;
import org.chancery.engine.json.JsonCodec;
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
        StringBuilder records = new StringBuilder();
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
                records.append(valid.record());
            } else {
                findings.add(new Finding(path, Problem.RECEIPT));
            }
        }
        if (records.isEmpty()) {
            findings.add(new Finding(Dossier.RECEIPTS, Problem.MISSING));
        }
        Predicate<String> recorded = hash -> records.indexOf('"' + hash + '"') >= 0;
        files.keySet().forEach(path -> {
            try {
                checkFile(files, path, recorded).ifPresent(problem -> findings.add(new Finding(path, problem)));
            } catch (GeneralSecurityException | RuntimeException damaged) {
                findings.add(new Finding(path, Problem.SIGNATURE));
            }
        });
    }

    private Optional<Problem> checkFile(Map<String, byte[]> files, String path, Predicate<String> recorded)
            throws GeneralSecurityException {
        byte[] content = files.get(path);
        Optional<Problem> problem = Optional.empty();
        String hash;
        if (path.startsWith(Dossier.ATTACHMENTS) && !path.endsWith(Dossier.SALT)) {
            hash = Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(Sha256.hmac(HexFormat.of().parseHex(text(files, path + Dossier.SALT)), content));
        } else if (path.startsWith(Dossier.DOCUMENTS) && path.endsWith(Dossier.TEXT)) {
            hash = Sha256.base64Url(content);
        } else if (path.startsWith(Dossier.DOCUMENTS) && path.endsWith(Dossier.SEAL)) {
            CadesSignature seal = CadesSignature.verify(content, signedText(files, path));
            problem = checkAuthorities(seal);
            hash = Sha256.base64Url(seal.value());
        } else if (path.startsWith(Dossier.DOCUMENTS) && path.endsWith(Dossier.PASSKEY)) {
            Dossier.PasskeyFile file = JsonCodec.read(text(files, path), Dossier.PasskeyFile.class);
            file.signature().verify(signedText(files, path));
            TimeStamp stamp = TimeStamp.verify(
                    files.get(path.substring(0, path.length() - Dossier.PASSKEY.length()) + Dossier.TIME_STAMP),
                    file.signature().signature());
            boolean blocked =
                    !file.blockedFrom().isEmpty() && !stamp.time().isBefore(Instant.parse(file.blockedFrom()));
            problem = blocked ? Optional.of(Problem.KEY_BLOCKED) : checkAuthority(stamp.authority(), stamp.time());
            hash = Sha256.base64Url(file.signature().signature());
        } else {
            return Optional.empty();
        }
        return problem.or(() -> Optional.of(Problem.NOT_IN_LEDGER).filter(any -> !recorded.test(hash)));
    }

    private static byte[] signedText(Map<String, byte[]> files, String signature) {
        return files.get(signature.substring(0, signature.indexOf(Dossier.TEXT + ".")) + Dossier.TEXT);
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
        return Optional.of(Problem.UNKNOWN_AUTHORITY).filter(any -> !signer.isCertifiedBy(authorities, time));
    }
}
