package org.chancery;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Allowance;
import org.chancery.engine.DocumentRules;
import org.chancery.engine.Papers;
import org.chancery.engine.VirusScanner;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Which documents a node takes in, under {@code chancery.documents.*}; alike on all nodes of a cluster.
 *
 * @param largest of one document; 5 MB at most
 * @param perCase how many the applicant, and each organisation, may ever add to one case
 * @param perApplicant how much an applicant may hand in within a year
 * @param draftsPerHour of one person, see {@link Allowance}
 * @param commentsPerHour of one person
 * @param clamd {@code host:port} of ClamAV's daemon; if empty, and there is no other scanner, nothing is scanned
 * @param scanPatience how long the daemon may take for one document
 */
@ConfigurationProperties("chancery.documents")
record DocumentProperties(
        @DefaultValue("5MB") DataSize largest,
        @DefaultValue("50") int perCase,
        @DefaultValue("250MB") DataSize perApplicant,
        @DefaultValue("600") int draftsPerHour,
        @DefaultValue("120") int commentsPerHour,

        @DefaultValue({"PDF", "JPEG", "PNG", "OFD", "DOCX", "XLSX"})
        Set<Papers.Type> types,

        @DefaultValue("") String clamd,
        @DefaultValue("20s") Duration scanPatience) {

    /** @param own a scanner that the installation brings as a bean; it stands in for the daemon */
    DocumentRules rules(Optional<VirusScanner> own) {
        Optional<VirusScanner> scanner =
                own.or(() -> clamd.isBlank() ? Optional.empty() : Optional.of(Clamd.at(clamd, scanPatience)));
        Allowance allowance = new Allowance(perApplicant.toBytes(), draftsPerHour, commentsPerHour);
        return new DocumentRules(
                Math.clamp(largest.toBytes(), 0, Integer.MAX_VALUE), perCase, types, scanner, allowance);
    }
}
