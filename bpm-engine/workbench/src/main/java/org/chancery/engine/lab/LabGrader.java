package org.chancery.engine.lab;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.api.model.ModelRevisionRef.DraftRevision;
import org.chancery.engine.draft.DraftRepository;
import org.chancery.engine.draft.DraftRevisionRepository;
import org.chancery.engine.module.EngineComponents;
import org.chancery.engine.scenario.DefaultScenarioService;
import org.chancery.engine.spi.cases.WaitingStep;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Grades waiting labs on the leader. It has a thread of its own, because a grade takes seconds, and uses one sandbox at
 * a time. A new leader grades again whatever is still waiting.
 */
public final class LabGrader implements Runnable, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LabGrader.class);

    private final EngineComponents context;
    private final DefaultScenarioService scenarios;
    private Optional<Thread> worker = Optional.empty();
    private volatile boolean closed;

    public LabGrader(EngineComponents context, DefaultScenarioService scenarios) {
        this.context = context;
        this.scenarios = scenarios;
    }

    @Override
    public synchronized void run() {
        if (closed || worker.filter(Thread::isAlive).isPresent()) {
            return;
        }
        List<WaitingStep> steps =
                context.transactions().run(connection -> WaitingStep.findAll(connection, GradeLabTask.TEMPLATE.name()));
        if (steps.stream().anyMatch(step -> !step.blocked())) {
            worker = Optional.of(DaemonThreads.named("lab-grader").start(() -> gradeAll(steps)));
        }
    }

    private void gradeAll(List<WaitingStep> steps) {
        try {
            steps.forEach(step -> find(step).ifPresent(this::gradeOrFail));
        } catch (EngineException e) {
            LOG.info("Grading will be retried: {}", e.toString());
        }
    }

    private Optional<LabSubmission> find(WaitingStep step) {
        return closed ? Optional.empty() : context.transactions().run(connection -> find(connection, step));
    }

    private Optional<LabSubmission> find(Connection connection, WaitingStep step) {
        return LabSubmission.find(connection, context.models().files(), step.executionId());
    }

    private void gradeOrFail(LabSubmission submission) {
        try {
            grade(submission);
        } catch (EngineException.NotPermitted | EngineException.InvalidInput | EngineException.Failed e) {
            if (e.code().equals("scenario.busy")) {
                throw e;
            }
            // The sandbox or a later step has failed, and no user would see that.
            changeIfCurrent(submission, current -> current.step().fail(e.code()));
        }
    }

    private void grade(LabSubmission submission) {
        Lab lab = submission.lab();
        Optional<DraftRevision> revision =
                readMain(main -> new DraftRepository(main).findOwnWork(submission.learner(), lab.service()));
        List<String> solved = revision.map(found -> readMain(main -> new DraftRevisionRepository(main).files(found)))
                .map(draft -> scenarios.findSolved(draft, lab.exercises()))
                .orElse(List.of());
        changeIfCurrent(
                submission,
                current -> current.complete(
                        solved, revision.map(DraftRevision::text).orElse("")));
    }

    private <T> T readMain(Function<Connection, T> query) {
        return context.shard().isMain()
                ? context.transactions().run(query)
                : context.shard().replicas().main().read(query);
    }

    /** Does nothing if the step has meanwhile ended, or was migrated to another lab. */
    private void changeIfCurrent(LabSubmission submission, Consumer<LabSubmission> change) {
        if (!closed) {
            context.transactions().runWithRetry(connection -> {
                find(connection, submission.step()).filter(submission::equals).ifPresent(change);
                return submission;
            });
        }
    }

    /** Discards the grade in progress. The thread is not interrupted, because that would close H2's file. */
    @Override
    public void close() {
        closed = true;
    }
}
