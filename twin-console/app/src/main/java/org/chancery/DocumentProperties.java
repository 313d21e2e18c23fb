package org.chancery;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.UploadQuota;
import org.chancery.engine.api.document.VirusScanner;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Upload settings, under {@code chancery.documents.*}. Keep them equal on all nodes. Withdrawn documents count towards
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
 */
@ConfigurationProperties("chancery.documents")
record DocumentProperties(
        @DefaultValue("5MB") DataSize maxSize,
        @DefaultValue("50") int perCase,
        @DefaultValue("250MB") DataSize perApplicant,
        @DefaultValue("600") int draftsPerHour,
        @DefaultValue("120") int commentsPerHour,

        @DefaultValue({"PDF", "JPEG", "PNG", "OFD", "DOCX", "XLSX"})
        Set<DocumentService.Type> types,

        @DefaultValue("") String clamd,
        @DefaultValue("20s") Duration scanTimeout) {

    /** @param customScanner a custom scanner bean, which replaces the daemon */
    DocumentPolicy toRules(Optional<VirusScanner> customScanner) {
        Optional<VirusScanner> scanner = customScanner.or(
                () -> clamd.isBlank() ? Optional.empty() : Optional.of(ClamAvScanner.of(clamd, scanTimeout)));
        UploadQuota quota = new UploadQuota(perApplicant.toBytes(), draftsPerHour, commentsPerHour);
        return new DocumentPolicy(Math.clamp(maxSize.toBytes(), 0, Integer.MAX_VALUE), perCase, types, scanner, quota);
    }
}
