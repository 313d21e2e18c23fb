package org.chancery.engine.scenario;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.chancery.engine.gate.GateRefused;
import org.operaton.bpm.engine.ManagementService;
import org.operaton.bpm.engine.runtime.Job;

/** Runs jobs and background tasks synchronously, in place of a node's job executor and scheduler. */
record Jobs(Premises premises) {

    /**
     * Advances the clock from timer to timer, so that timers started on the way get the right time and can fire too.
     */
    void passTo(Instant end) {
        for (Optional<Instant> due = next(); due.filter(end::isAfter).isPresent(); due = next()) {
            Instant after = due.orElseThrow().plusSeconds(1);
            if (after.isAfter(premises.clock().instant())) {
                premises.move().accept(after.isAfter(end) ? end : after);
            }
            settle();
        }
        premises.move().accept(end);
        settle();
    }

    /** Runs until nothing is due at the current time. */
    void settle() {
        do {
            while (due().isPresent()) {
                premises.insisting().accept(() -> due().ifPresent(this::run));
            }
            premises.round().run();
        } while (due().isPresent());
    }

    /** Returns the due time of the next job. */
    Optional<Instant> next() {
        return first().map(this::dueAt);
    }

    private Optional<Job> due() {
        return first().filter(job -> !dueAt(job).isAfter(premises.clock().instant()));
    }

    private Optional<Job> first() {
        return premises.engine().getManagementService().createJobQuery().active().withRetriesLeft().list().stream()
                .min(Comparator.comparing(this::dueAt).thenComparing(Job::getId)); // ids increase in creation order
    }

    private Instant dueAt(Job job) {
        return job.getDuedate() == null
                ? premises.clock().instant()
                : job.getDuedate().toInstant();
    }

    private void run(Job job) {
        ManagementService jobs = premises.engine().getManagementService();
        try {
            jobs.executeJob(job.getId());
        } catch (RuntimeException e) {
            Optional<String> step = Optional.ofNullable(job.getJobDefinitionId())
                    .map(id ->
                            jobs.createJobDefinitionQuery().jobDefinitionId(id).singleResult())
                    .map(definition -> definition.getActivityId());
            throw GateRefused.reason(e)
                    .map(RuntimeException.class::cast)
                    .orElseGet(() -> Unmet.because(e, "scenario.job-failed", "step", step));
        }
    }
}
