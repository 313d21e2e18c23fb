package org.chancery.engine;

import java.util.List;
import java.util.Map;

/** What differs between two editions of a service. For any thread. */
public interface Comparisons {

    /** Writes nothing; the gravest first. For those who may read {@link Drafts}. */
    List<Change> between(Actor actor, ModelFiles before, ModelFiles after);

    /** The gravest first. */
    enum Severity {
        BREAKS_RUNNING_CASES,
        CHANGES_OUTCOMES,
        COSMETIC
    }

    /**
     * @param element id of the element, rule or field; empty for the file as a whole
     * @param code key of its sentence in the message bundle
     * @param details values for that sentence
     */
    record Change(String file, String element, Severity severity, String code, Map<String, Object> details) {}
}
