package org.chancery.engine.api.document;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The document types, sizes and quotas that a node accepts. Must be the same on all nodes of a cluster.
 *
 * @param maxBytes maximum size of one document in bytes, up to {@link #MAX_BYTES}
 * @param maxPerCase the number of documents that the applicant and each organisation may add to one case, including
 *     withdrawn ones, because the ledger retains them all
 * @param scanner if empty, documents are stored and marked as unscanned
 * @param fonts the office's own fonts for printed documents, tried in order after the bundled ones
 */
public record DocumentPolicy(
        int maxBytes,
        int maxPerCase,
        Set<DocumentService.Type> types,
        Optional<VirusScanner> scanner,
        UploadQuota quota,
        List<Path> fonts) {

    /** The largest document that fits, base64-encoded, in one request to the leader. */
    public static final int MAX_BYTES = 5 * 1024 * 1024;

    public static final DocumentPolicy DEFAULT = new DocumentPolicy(
            MAX_BYTES, 50, Set.of(DocumentService.Type.values()), Optional.empty(), UploadQuota.DEFAULT, List.of());

    /**
     * @throws IllegalArgumentException if the policy allows no documents, or ones too large to forward to the leader
     */
    public DocumentPolicy {
        types = Set.copyOf(types);
        fonts = List.copyOf(fonts);
        if (maxBytes < 1 || maxBytes > MAX_BYTES || maxPerCase < 1 || types.isEmpty()) {
            throw new IllegalArgumentException("the document policy needs a maximum size of 1 to " + MAX_BYTES
                    + " bytes, a per-case limit of at least 1, and at least one type");
        }
    }
}
