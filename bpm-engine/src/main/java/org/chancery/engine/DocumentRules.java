package org.chancery.engine;

import java.util.Optional;
import java.util.Set;

/**
 * The document types, sizes and quotas that a node accepts. Must be the same on all nodes of a cluster.
 *
 * @param largest maximum size of one document in bytes, up to {@link #LARGEST}
 * @param perCase the number of documents that the applicant and each organisation may add to one case, including
 *     withdrawn ones, because the ledger retains them all
 * @param scanner if empty, documents are stored and marked as unscanned
 */
public record DocumentRules(
        int largest, int perCase, Set<Papers.Type> types, Optional<VirusScanner> scanner, Allowance allowance) {

    /** The largest document that fits, base64-encoded, in one request to the leader. */
    public static final int LARGEST = 5 * 1024 * 1024;

    public static final DocumentRules USUAL =
            new DocumentRules(LARGEST, 50, Set.of(Papers.Type.values()), Optional.empty(), Allowance.USUAL);

    /**
     * @throws IllegalArgumentException if the policy allows no documents, or ones too large to forward to the leader
     */
    public DocumentRules {
        types = Set.copyOf(types);
        if (largest < 1 || largest > LARGEST || perCase < 1 || types.isEmpty()) {
            throw new IllegalArgumentException("the document policy needs a maximum size of 1 to " + LARGEST
                    + " bytes, a per-case limit of at least 1, and at least one type");
        }
    }
}
