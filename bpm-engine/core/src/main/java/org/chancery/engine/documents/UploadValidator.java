package org.chancery.engine.documents;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.DocumentService.Type;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates an upload against the node's rules before anything is stored. Fails closed. */
record UploadValidator(DocumentPolicy rules) {

    private static final Logger LOG = LoggerFactory.getLogger(UploadValidator.class);

    /** @throws NotPermitted if the file is too large or its type is not allowed */
    Type requireAllowedType(String name, byte[] content) {
        if (content.length > rules.maxBytes()) {
            throw new NotPermitted("document.too-large", Map.of("most", rules.maxBytes() / 1024));
        }
        return UploadTypeDetector.detect(name, content)
                .filter(rules.types()::contains)
                .orElseThrow(() -> {
                    String allowed =
                            rules.types().stream().sorted().map(Type::name).collect(Collectors.joining(", "));
                    return new NotPermitted("document.wrong-type", Map.of("types", allowed));
                });
    }

    /**
     * @return whether a scanner is configured
     * @throws NotPermitted if the scanner finds malware or fails
     */
    boolean scan(String caseNumber, byte[] content) {
        if (rules.scanner().isEmpty()) {
            return false;
        }
        Optional<String> found;
        try {
            found = rules.scanner().get().scan(content);
        } catch (IOException | RuntimeException e) {
            LOG.warn("Rejected a document for case {} because it could not be scanned: {}", caseNumber, e.toString());
            throw new NotPermitted("document.not-scanned", Map.of());
        }
        if (found.isPresent()) {
            LOG.warn("Rejected a document for case {}: the scanner found {}", caseNumber, found.get());
            throw new NotPermitted("document.infected", Map.of("found", found.get()));
        }
        return true;
    }
}
