package org.chancery.features.city.twin;

import java.util.List;

/**
 * The response to {@code POST entityOperations/import}.
 *
 * @param outcomes one for each processed entity, in order; the caller must send any others again
 * @param capacity how many entities could be added to the city before this request
 * @param centre longitude and latitude of a place in the city; empty if it has none yet
 */
public record ImportBatchResult(List<EntityOutcome> outcomes, int capacity, List<Double> centre) {

    public enum Change {
        CREATED,
        UPDATED,
        UNCHANGED,
        REJECTED
    }

    /**
     * @param error the reason for a rejection, in English
     * @param unknownLinks the entities that it refers to and that do not exist yet
     */
    public record EntityOutcome(Change change, String error, List<String> unknownLinks) {}

    /** The error for an entity whose type no domain declares. */
    public static final String UNKNOWN_TYPE = "No domain declares this type.";
}
