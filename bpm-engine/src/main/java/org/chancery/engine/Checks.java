package org.chancery.engine;

import java.util.List;
import org.chancery.engine.EngineException.ModelRefused.Finding;

/** What a deployment would say of files, without deploying them. For any thread. */
public interface Checks {

    /** Writes nothing. For those who may read {@link Drafts}. */
    Verdict of(Actor actor, ModelFiles files);

    /**
     * @param errors each of them keeps the files from being put in force
     * @param warnings are to be looked at, and keep nothing
     */
    record Verdict(List<Finding> errors, List<Finding> warnings) {}
}
