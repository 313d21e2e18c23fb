package org.chancery;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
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
 * @param perCase how many one case may ever have
 * @param clamd {@code host:port} of ClamAV's daemon; if empty, and there is no other scanner, nothing is scanned
 * @param scanPatience how long the daemon may take for one document
 */
@ConfigurationProperties("chancery.documents")
record DocumentProperties(
        @DefaultValue("5MB") DataSize largest,
        @DefaultValue("50") int perCase,

        @DefaultValue({"PDF", "JPEG", "PNG", "OFD", "DOCX", "XLSX"})
        Set<Papers.Type> types,

        @DefaultValue("") String clamd,
        @DefaultValue("20s") Duration scanPatience) {

    /** @param own a scanner that the installation brings as a bean; it stands in for the daemon */
    DocumentRules rules(Optional<VirusScanner> own) {
        Optional<VirusScanner> scanner =
                own.or(() -> clamd.isBlank() ? Optional.empty() : Optional.of(Clamd.at(clamd, scanPatience)));
        return new DocumentRules(Math.clamp(largest.toBytes(), 0, Integer.MAX_VALUE), perCase, types, scanner);
    }
}
