package org.chancery.engine.task;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.task.StandardActionService.Kind;
import org.chancery.engine.api.task.StandardActionService.State;
import org.chancery.engine.persistence.TaskRequestRepository;
import org.chancery.engine.persistence.TaskRequestRepository.TaskRequest;

/** Keeps a staff task open while it waits for the applicant's answer or for a further approval. */
final class TaskRequestGuard {
    private TaskRequestGuard() {}

    /** @param performers the user, and the person for whom they substitute */
    static void requireSettled(String taskId, List<String> performers) {
        List<TaskRequest> requests =
                new TaskRequestRepository(TaskAuthorizationSession.connection()).findByTask(taskId);
        Instant now = TaskAuthorizationSession.current().now();
        if (requests.stream().anyMatch(request -> request.awaitsApplicant(now))) {
            throw new NotPermitted("task.awaits-applicant", Map.of());
        }
        requests.reversed().stream()
                .filter(request -> request.kind() == Kind.APPROVAL && request.stored() != State.WITHDRAWN)
                .findFirst()
                .ifPresent(latest -> {
                    if (latest.stored() != State.APPROVED) {
                        throw new NotPermitted("task.awaits-approval", Map.of());
                    }
                    if (performers.contains(latest.to())) {
                        throw new NotPermitted("task.own-approval", Map.of());
                    }
                });
    }
}
