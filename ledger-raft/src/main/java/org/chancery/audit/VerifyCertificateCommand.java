package org.chancery.audit;

import java.io.PrintStream;
import java.time.ZoneId;
import org.chancery.audit.CaseCertificateVerifier.Certificate;
import org.chancery.audit.CaseCertificateVerifier.Outcome;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.audit.attestation.CertificationPolicy;
import org.chancery.audit.conformance.CertificationStatus;
import org.chancery.ledger.TextSanitizer;
import org.chancery.ledger.verify.FormatError;

/**
 * Implements {@code verify} for a certificate file: prints the signing witnesses, their verdicts and whether the case
 * is certified. Only a file that certifies the case is valid; an authentic one that does not is reported as such.
 */
final class VerifyCertificateCommand {

    private final VerifierMessages messages;
    private final PrintStream out;
    private final ZoneId zone;

    VerifyCertificateCommand(VerifierMessages messages, PrintStream out, ZoneId zone) {
        this.messages = messages;
        this.out = out;
        this.zone = zone;
    }

    /**
     * @param model the case's model, for element names; optional
     * @return whether the file is authentic and certifies its case
     */
    boolean check(byte[] file, CertificationPolicy policy, ModelElementNames model) {
        return switch (new CaseCertificateVerifier(policy).verify(file)) {
            case Outcome.Genuine genuine -> printResult(genuine, model);
            case Outcome.Altered(String signer) -> printRejection("certificate.altered", signer);
            case Outcome.UnknownSigner(String name) -> printRejection("certificate.unknown", name);
            case Outcome.Mixed() -> printRejection("certificate.mixed");
            case Outcome.Malformed(int line, FormatError error) ->
                printRejection("malformed", line, messages.format("flaw." + error));
        };
    }

    private boolean printRejection(String key, Object... values) {
        out.println(messages.format(key, values));
        return false;
    }

    private boolean printResult(Outcome.Genuine genuine, ModelElementNames model) {
        CaseCertificateNote first = genuine.certificates().getFirst().note();
        CertificationStatus status = genuine.status();
        out.println(status.since()
                .map(since -> messages.format("certificate.sealed", messages.formatTime(since, zone)))
                .orElseGet(() -> messages.format(
                        "certificate.open",
                        status.signatures().stream().filter(status::isCounted).count(),
                        status.required())));
        out.println(
                messages.format("certificate.case", first.caseName(), first.model(), first.origin(), genuine.last()));
        for (Certificate one : genuine.certificates()) {
            out.println("  "
                    + messages.format(
                            "certificate.by",
                            one.witness(),
                            messages.format("certificate." + one.note().verdict()),
                            one.note().head().size(),
                            messages.formatTime(one.note().at(), zone)));
        }
        printFindings(genuine, model);
        return status.isCertified();
    }

    /** Prints the findings. Element names are used only if the model's hash matches. */
    private void printFindings(Outcome.Genuine genuine, ModelElementNames model) {
        boolean same = genuine.certificates().stream()
                .allMatch(one -> one.note().modelHash().equals(model.sha256()));
        if (model != ModelElementNames.NONE && !same) {
            out.println("  " + messages.format("certificate.other-model"));
        }
        CertificationFindingFormatter formatter =
                new CertificationFindingFormatter(messages, same ? model : ModelElementNames.NONE, zone);
        genuine.certificates().stream()
                .flatMap(one -> one.note().findings().stream())
                .distinct()
                .forEach(finding -> out.println("  "
                        + messages.format(
                                "certificate.finding." + finding.kind(),
                                finding.leaf(),
                                TextSanitizer.sanitize(formatter.format(finding).replace('\n', ' ')))));
    }
}
