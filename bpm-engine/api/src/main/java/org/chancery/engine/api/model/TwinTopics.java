package org.chancery.engine.api.model;

/** The external task topics that are reserved for a digital twin, whether or not one is installed. */
public final class TwinTopics {

    /** Prefix of the twin's topics. External workers cannot fetch them. */
    public static final String PREFIX = "twin-";

    /**
     * Topic of the step that reads from the twin, in any service. Its single {@code workerInputs} entry is the variable
     * that holds an entity id, and {@code workerResults} lists the attributes.
     */
    public static final String READ = "twin-read";

    private TwinTopics() {}
}
