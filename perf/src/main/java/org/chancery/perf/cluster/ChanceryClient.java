package org.chancery.perf.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.RetryingClient;

/**
 * Calls Chancery's services. Each case has its own applicant.
 *
 * @param worker completes the external task of the case with this number
 */
record ChanceryClient(Engine engine, Actor clerk, Consumer<String> worker) implements BenchModel.Client {

    /** Load may cause a leader change in a cluster. */
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));

    static Actor clerk(int number) {
        return new Actor("p-clerk-" + number, BenchModel.GROUP, Set.of(Actor.Role.CLERK), Set.of(BenchModel.GROUP));
    }

    @Override
    public String start(String process, long serial, Map<String, Object> variables) {
        Actor applicant = new Actor("p-applicant-" + serial, "public", Set.of(Actor.Role.APPLICANT), Set.of());
        return RETRY.call(() -> engine.cases().start(applicant, process, variables, "bench-" + serial));
    }

    @Override
    public List<String> findTasks(String caseId) {
        return RETRY.call(() -> engine.tasks().inbox(clerk, caseId)).stream()
                .map(UserTaskService.Task::id)
                .toList();
    }

    @Override
    public void claim(String task) {
        RETRY.run(() -> engine.tasks().claim(clerk, task));
    }

    @Override
    public void complete(String task, Map<String, Object> variables) {
        RETRY.complete(engine.tasks(), clerk, task, variables);
    }

    @Override
    public void work(String caseId) {
        worker.accept(caseId);
    }
}
