package org.chancery.features.attestations.engine;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.features.attestations.EndorsementService;
import org.chancery.features.attestations.token.Endorsement;
import org.chancery.features.attestations.token.Refusal;

/** Counts each peer once for each step. */
record DefaultEndorsementService(AttestationContext context) implements EndorsementService {

    @Override
    public void add(String token) {
        Endorsement endorsement = Endorsement.verify(token, context.registers()::findRegistered, context.now());
        context.module().transactions().runWithRetry(connection -> {
            PendingStepRepository steps = new PendingStepRepository(connection);
            Map<WaitingStep, Progress> waiting = new LinkedHashMap<>();
            steps.findByCommitment(endorsement.commitment()).stream()
                    .filter(step -> !step.blocked())
                    .forEach(step -> steps.find(step.executionId(), Progress.class)
                            .filter(progress -> progress.purpose().equals(endorsement.purpose()))
                            .ifPresent(progress -> waiting.put(step, progress)));
            if (waiting.isEmpty()) {
                throw new EngineException.NotFound("step", "");
            }
            waiting.values().removeIf(progress -> !progress.peers().contains(endorsement.peer()));
            Refusal.UNAUTHORISED_ISSUER.unless(!waiting.isEmpty());
            waiting.values().removeIf(progress -> !endorsement.isFreshFor(Instant.ofEpochMilli(progress.requested())));
            Refusal.REPLAYED.unless(!waiting.isEmpty());
            waiting.values().removeIf(progress -> !progress.endorsed().add(endorsement.peer()));
            Refusal.DUPLICATE.unless(!waiting.isEmpty());
            waiting.forEach((step, progress) -> advance(steps, step, progress, token));
            return endorsement;
        });
    }

    private static void advance(PendingStepRepository steps, WaitingStep step, Progress progress, String token) {
        CaseEventRecorder events = new CaseEventRecorder(steps.connection(), step.rootId());
        events.add(events.newTransition("endorsement-added")
                .with("step", progress.element())
                .with("endorsement", token));
        if (progress.endorsed().size() < progress.needed()) {
            steps.update(step.executionId(), progress);
        } else {
            steps.delete(step.executionId());
            step.complete();
        }
    }

    @Override
    public List<Progress> list(Actor actor, String caseNumber) {
        return context.run(connection -> {
            PendingStepRepository steps = new PendingStepRepository(connection);
            List<Progress> open = steps.findEndorsementSteps(caseNumber).stream()
                    .flatMap(step -> steps.find(step.executionId(), Progress.class).stream())
                    .toList();
            if (!open.isEmpty()) {
                context.module().cases().summary(actor, caseNumber);
            }
            return open;
        });
    }
}
