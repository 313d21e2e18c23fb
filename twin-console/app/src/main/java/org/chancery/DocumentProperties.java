package org.chancery;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.UploadQuota;
import org.chancery.engine.api.document.VirusScanner;
import org.chancery.printing.FontSet;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Document settings, under {@code chancery.documents.*}. Keep them equal on all nodes. Withdrawn documents count towards
 * the limits. Files reach ClamAV unencrypted, so run it on loopback, with {@code AlertExceedsMax} and
 * {@code AlertEncrypted}. For another scanner, provide a {@link VirusScanner} bean.
 *
 * @param maxSize maximum size of a document; at most 5 MB
 * @param perCase total number of documents that the applicant, and each organisation, may add to a case
 * @param perApplicant maximum upload volume per applicant and shard in 365 days
 * @param draftsPerHour form draft saves per user; each started 4 KiB counts once
 * @param commentsPerHour comments and internal status changes per user
 * @param types allowed file types, detected by content; macros are rejected
 * @param clamd {@code host:port} of the ClamAV daemon; if empty and no other scanner exists, uploads are not scanned
 * @param scanTimeout timeout for scanning one document
 * @param fonts `.ttf` or `.ttc` files, separated by commas, for the characters that the bundled fonts lack; they are tried in order
 */
@ConfigurationProperties("chancery.documents")
record DocumentProperties(
        @DefaultValue("5MB") DataSize maxSize,
        @DefaultValue("50") int perCase,
        @DefaultValue("250MB") DataSize perApplicant,
        @DefaultValue("600") int draftsPerHour,
        @DefaultValue("120") int commentsPerHour,

        @DefaultValue({"PDF", "JPEG", "PNG", "OFD", "DOCX", "XLSX", "TXT"})
        Set<DocumentService.Type> types,

        @DefaultValue("") String clamd,
        @DefaultValue("20s") Duration scanTimeout,
        @DefaultValue List<Path> fonts) {

    /**
     * @param customScanner a custom scanner bean, which replaces the daemon
     * @param formerFont the setting {@code chancery.documentation.font} of release 1.0.0; may be empty
     */
    DocumentPolicy toRules(Optional<VirusScanner> customScanner, String formerFont) {
        List<Path> files = Stream.concat(
                        fonts.stream(),
                        Stream.of(formerFont).filter(file -> !file.isBlank()).map(Path::of))
                .toList();
        try {
            if (!files.isEmpty()) {
                new FontSet(files).findMissing("a");
            }
        } catch (UncheckedIOException e) {
            throw new StartupException(e.getMessage() + ". Nothing was started; correct chancery.documents.fonts.");
        }
        Optional<VirusScanner> scanner = customScanner.or(
                () -> clamd.isBlank() ? Optional.empty() : Optional.of(ClamAvScanner.of(clamd, scanTimeout)));
        UploadQuota quota = new UploadQuota(perApplicant.toBytes(), draftsPerHour, commentsPerHour);
        return new DocumentPolicy(
                Math.clamp(maxSize.toBytes(), 0, Integer.MAX_VALUE), perCase, types, scanner, quota, files);
    }
}
