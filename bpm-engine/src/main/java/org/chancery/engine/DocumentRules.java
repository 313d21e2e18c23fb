package org.chancery.engine;

import java.util.Optional;
import java.util.Set;

/**
 * Which documents a node takes in, and how much of all papers; alike on all nodes of a cluster.
 *
 * @param largest bytes of one document, up to {@link #LARGEST}
 * @param perCase how many the applicant, and each organisation, may ever add to one case, withdrawn ones included: the
 *     ledger keeps them all
 * @param scanner without one documents are kept unscanned, and each says so
 */
public record DocumentRules(
        int largest, int perCase, Set<Papers.Type> types, Optional<VirusScanner> scanner, Allowance allowance) {

    /** What fits, in base64, into one question of a node to the leader. */
    public static final int LARGEST = 5 * 1024 * 1024;

    public static final DocumentRules USUAL =
            new DocumentRules(LARGEST, 50, Set.of(Papers.Type.values()), Optional.empty(), Allowance.USUAL);

    /** @throws IllegalArgumentException if no document could be taken, or one that cannot reach the leader */
    public DocumentRules {
        types = Set.copyOf(types);
        if (largest < 1 || largest > LARGEST || perCase < 1 || types.isEmpty()) {
            throw new IllegalArgumentException("the document policy needs a maximum size of 1 to " + LARGEST
                    + " bytes, a per-case limit of at least 1, and at least one type");
        }
    }
}
