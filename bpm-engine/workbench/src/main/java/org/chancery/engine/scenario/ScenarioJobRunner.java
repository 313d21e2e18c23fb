package org.chancery.engine.scenario;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.chancery.engine.spi.scenario.ScenarioStepException;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.operaton.bpm.engine.ManagementService;
import org.operaton.bpm.engine.runtime.Job;

/** Runs jobs and background tasks synchronously, in place of a node's job executor and scheduler. */
record ScenarioJobRunner(ScenarioEnvironment environment) {

    /**
     * Advances the clock from timer to timer, so that timers started on the way get the right time and can fire too.
     */
    void advanceTo(Instant end) {
        for (Optional<Instant> due = nextDueTime(); due.filter(end::isAfter).isPresent(); due = nextDueTime()) {
            Instant after = due.orElseThrow().plusSeconds(1);
            if (after.isAfter(environment.clock().instant())) {
                environment.setClock().accept(after.isAfter(end) ? end : after);
            }
            runUntilIdle();
        }
        environment.setClock().accept(end);
        runUntilIdle();
    }

    /** Runs until nothing is due at the current time. */
    void runUntilIdle() {
        do {
            while (findDueJob().isPresent()) {
                environment.withRetry().accept(() -> findDueJob().ifPresent(this::run));
            }
            environment.backgroundTasks().run();
        } while (findDueJob().isPresent());
    }

    /** Returns the due time of the next job. */
    Optional<Instant> nextDueTime() {
        return findEarliestJob().map(this::dueAt);
    }

    private Optional<Job> findDueJob() {
        return findEarliestJob()
                .filter(job -> !dueAt(job).isAfter(environment.clock().instant()));
    }

    private Optional<Job> findEarliestJob() {
        return environment.engine().getManagementService().createJobQuery().active().withRetriesLeft().list().stream()
                .min(Comparator.comparing(this::dueAt).thenComparing(Job::getId)); // ids increase in creation order
    }

    private Instant dueAt(Job job) {
        return job.getDuedate() == null
                ? environment.clock().instant()
                : job.getDuedate().toInstant();
    }

    private void run(Job job) {
        ManagementService jobs = environment.engine().getManagementService();
        try {
            jobs.executeJob(job.getId());
        } catch (RuntimeException e) {
            Optional<String> step = Optional.ofNullable(job.getJobDefinitionId())
                    .map(id ->
                            jobs.createJobDefinitionQuery().jobDefinitionId(id).singleResult())
                    .map(definition -> definition.getActivityId());
            throw CommitRejectedException.findReason(e)
                    .map(RuntimeException.class::cast)
                    .orElseGet(() -> ScenarioStepException.causedBy(e, "scenario.job-failed", "step", step));
        }
    }
}
