package org.chancery.engine;

import java.util.List;

/** Plays scenarios in an engine that is thrown away; the office's ledger and cases know nothing of it. */
public interface Scenarios {

    /** Plays each {@code .scenario} among the files against the others. For those who may read {@link Drafts}. */
    Report run(Actor actor, ModelFiles files);

    /** @param results in the order of file names */
    record Report(List<Result> results) {}

    record Result(String file, boolean passed) {}
}
