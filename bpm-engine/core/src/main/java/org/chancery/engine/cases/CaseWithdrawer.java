package org.chancery.engine.cases;

import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.operaton.bpm.engine.RuntimeService;

/**
 * Withdraws an application by cancelling its process; the {@link CaseLifecycleListener} then closes the case. Requires a
 * transaction.
 */
record CaseWithdrawer(RuntimeService runtime, DeploymentResourceCache files) {

    private static final String HAS_EFFECT = "case.withdrawal-has-effect";

    boolean canWithdraw(Connection connection, Actor actor, CaseEntity file) {
        return findObstacle(connection, actor, file).isEmpty() && !hasLastingEffect(connection, file);
    }

    void withdraw(Connection connection, Actor actor, String number) {
        CaseRepository cases = new CaseRepository(connection);
        cases.lock(number);
        CaseEntity file = cases.findByNumber(number).orElseThrow();
        findObstacle(connection, actor, file).ifPresent(obstacle -> {
            throw obstacle;
        });
        CaseEventRecorder events = new CaseEventRecorder(connection, file.rootId());
        events.add(events.newTransition("application-withdrawn"));
        boolean skipListenersAndMappings = true;
        runtime.deleteProcessInstance(
                file.rootId(), "withdrawn", skipListenersAndMappings, true, skipListenersAndMappings, false);
        // Checked last: a step that commits later changes an execution that was just read, which is a conflict.
        if (hasLastingEffect(connection, file)) {
            throw new NotPermitted(HAS_EFFECT, Map.of());
        }
    }

    private Optional<EngineException> findObstacle(Connection connection, Actor actor, CaseEntity file) {
        if (!actor.personId().equals(file.applicant())) {
            return refuse("case.withdrawal-applicant-only");
        }
        if (file.endedAt().isPresent()) {
            return Optional.of(new EngineException.AlreadyDone("case.withdrawal-ended", Map.of()));
        }
        if (files.process(file.definitionId()).startForm().isEmpty()
                || OpeningAllowance.find(connection, file.number()).generation() > 0) {
            return refuse("case.withdrawal-no-application");
        }
        if (file.status() != Status.OPEN && file.status() != Status.SUPPLEMENT_ASKED) {
            return refuse(HAS_EFFECT);
        }
        long suspended = runtime.createProcessInstanceQuery()
                .processInstanceId(file.rootId())
                .suspended()
                .count();
        return suspended > 0 ? refuse("case.suspended") : Optional.empty();
    }

    /** A cancelled template has done nothing, but a worker whose task timed out may have acted. */
    private boolean hasLastingEffect(Connection connection, CaseEntity file) {
        return CaseHistoryService.findReachedSteps(connection, file.rootId()).stream()
                .anyMatch(reached -> Optional.ofNullable(
                                files.process(reached.definitionId()).steps().get(reached.element()))
                        .filter(step -> step.lasting()
                                && !(reached.cancelled() && step.template().isPresent()))
                        .isPresent());
    }

    private static Optional<EngineException> refuse(String code) {
        return Optional.of(new NotPermitted(code, Map.of()));
    }
}
