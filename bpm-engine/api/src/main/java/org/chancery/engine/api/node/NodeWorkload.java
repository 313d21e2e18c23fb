package org.chancery.engine.api.node;

/**
 * A node's pending work, counted in its own database.
 *
 * @param openCases cases that have not ended
 * @param dueJobs timers and asynchronous jobs that are due and have retries left
 * @param incidents steps that have exhausted their retries and need an operator
 */
public record NodeWorkload(long openCases, long dueJobs, long incidents) {

    /** Returns the sum of both workloads. */
    public NodeWorkload plus(NodeWorkload other) {
        return new NodeWorkload(openCases + other.openCases, dueJobs + other.dueJobs, incidents + other.incidents);
    }
}
