package org.chancery.features.attestations.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ResourceBundle;
import org.bouncycastle.cert.X509CertificateHolder;
import org.chancery.features.attestations.dossier.DossierVerifier;
import org.chancery.features.attestations.pki.CadesSignature;
import org.chancery.features.attestations.pki.Signer;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.WitnessPolicy;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.CommandExtension;
import org.chancery.terminal.CommandFailedException;
import org.chancery.terminal.ExitCodes;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code chancery dossier verify}. */
@Command(name = "dossier", description = "Work with the dossier of a case.")
public final class DossierCommand implements CommandExtension {

    @Spec
    private CommandSpec spec;

    @Override
    public CommandLine createCommand(CliTerminal terminal) {
        return new CommandLine(this);
    }

    @Command(name = "verify", description = "Verify a dossier's seal, signatures and receipts, offline.")
    int verify(
            @Parameters(paramLabel = "FILE", description = "The `.asice` file.") Path file,
            @Option(
                            names = "--authorities",
                            paramLabel = "FILE",
                            required = true,
                            description = "The authorities that you trust to certify seals, in PEM.")
                    Path authorities,
            @Option(
                            names = "--time-authorities",
                            paramLabel = "FILE",
                            description = "The authorities that you trust to certify time stamps, in PEM."
                                    + " Default: the office's built-in authority, if it is in `--authorities`.")
                    Optional<Path> timeAuthorities,
            @Option(
                            names = "--office-seal",
                            paramLabel = "FILE",
                            description = "The certificate of the office's seal, in PEM. Only for a dossier of"
                                    + " version 1.0.0 that the built-in authority has not certified.")
                    Optional<Path> officeSeal,
            @Option(
                            names = "--policy",
                            paramLabel = "FILE",
                            required = true,
                            description = "The ledger's keys and witnesses.")
                    Path policy)
            throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailedException(text("dossier.no-file", file));
        }
        DossierVerifier.Result result = new DossierVerifier(
                        readCertificates(authorities),
                        timeAuthorities.isPresent() ? readCertificates(timeAuthorities.get()) : List.of(),
                        officeSeal.isPresent() ? readCertificates(officeSeal.get()) : List.of(),
                        readPolicy(policy))
                .verify(file);
        PrintWriter out = spec.commandLine().getOut();
        if (result.findings().isEmpty()) {
            CadesSignature seal = result.seal().orElseThrow();
            out.println(text(
                    result.status().isPresent() ? "dossier.passed" : "dossier.passed-old",
                    result.content().size(),
                    seal.signer().name(),
                    seal.timeStamp().time(),
                    seal.timeStamp().authority().name()));
            out.println(result.status()
                    .map(status -> text("dossier.status", status.status(), status.asOf()))
                    .orElseGet(() -> text("dossier.old-warning")));
            return ExitCodes.OK;
        }
        out.println(text("dossier.failed"));
        result.findings()
                .forEach(finding -> out.println(finding.file().replaceAll("\\p{C}", "?") + ": "
                        + text("dossier.problem." + finding.problem())));
        return ExitCodes.NEGATIVE;
    }

    private static List<X509CertificateHolder> readCertificates(Path file) throws IOException {
        List<X509CertificateHolder> certificates = Signer.readCertificates(file);
        if (certificates.isEmpty()) {
            throw new CommandFailedException(text("dossier.no-authorities", file));
        }
        return certificates;
    }

    private static WitnessPolicy readPolicy(Path file) throws IOException {
        try {
            return WitnessPolicy.parse(Files.readString(file));
        } catch (MalformedTextException e) {
            throw new CommandFailedException(text("dossier.no-policy", file));
        }
    }

    private static String text(String key, Object... arguments) {
        Locale locale = Locale.getDefault().getLanguage().equals("zh") ? Locale.SIMPLIFIED_CHINESE : Locale.ENGLISH;
        return MessageFormat.format(
                ResourceBundle.getBundle("org.chancery.features.attestations.messages", locale)
                        .getString(key),
                arguments);
    }
}
