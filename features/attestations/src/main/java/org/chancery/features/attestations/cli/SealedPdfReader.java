package org.chancery.features.attestations.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SignatureException;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.features.attestations.sealing.PdfSeal;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.SealedFileReader;

/** Lets {@code chancery verify} read a sealed PDF. */
public final class SealedPdfReader implements SealedFileReader {

    /** A longer file was not issued, and is not valid whatever follows. */
    private static final int MAX_BYTES = 2 * PrintService.MAX_FILE_BYTES;

    @Override
    public Optional<Verdict> read(Path file, CliTerminal terminal) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_BYTES);
        }
        if (!new String(content, 0, Math.min(content.length, 5), StandardCharsets.ISO_8859_1).equals("%PDF-")) {
            return Optional.empty();
        }
        try {
            if (content.length == MAX_BYTES) {
                throw new SignatureException("the file is too large");
            }
            PdfSeal seal = PdfSeal.verify(content);
            return Optional.of(new Verdict(
                    terminal.engineMessage(
                            "sealed.valid",
                            Map.of("seal", seal.signature().signer().name())),
                    Optional.of(seal.receipt())));
        } catch (GeneralSecurityException changed) {
            return Optional.of(new Verdict(terminal.engineMessage("sealed.not-valid", Map.of()), Optional.empty()));
        }
    }
}
