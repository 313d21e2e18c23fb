package org.chancery.engine;

import java.util.Optional;

/** Holds changed files against cases of the past. Nothing is written. */
public interface Backtests {

    /** The last backtest of just these files that ran to its end at this node. */
    Optional<Summary> finished(Actor actor, ModelFiles files);

    /**
     * @param cases how many were tried
     * @param changed for how many something differs
     * @param better how many applicants would have fared better, and {@code worse}
     * @param undecided of how many it cannot be told
     */
    record Summary(int cases, int changed, int better, int worse, int undecided) {}
}
