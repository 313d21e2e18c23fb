package org.chancery.features.attestations.engine;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.attestations.EndorsementService;
import org.chancery.features.attestations.token.TrustedIssuer;

/** Waits until enough of the named peers have endorsed a commitment. */
record AwaitEndorsementTask(String commitment, String purpose, Set<String> peers, int needed) implements TemplateTask {

    /** Up to 20 codes, with commas. */
    static final String NAMES = TemplateProperties.CODE + "( *, *" + TemplateProperties.CODE + "){0,19}";

    private static final Property PEERS = Property.required("endorsers", NAMES);
    private static final Property NEEDED = Property.required("endorsementsNeeded", "[1-9]\\d?");

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "awaitEndorsement",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(EndorseTask.COMMITMENT, EndorseTask.PURPOSE, PEERS, NEEDED),
            task -> {
                Set<String> peers = TrustedIssuer.split(task.get(PEERS));
                int needed = Integer.parseInt(task.get(NEEDED));
                task.require(NEEDED, needed <= peers.size());
                return new AwaitEndorsementTask(
                        task.get(EndorseTask.COMMITMENT), task.get(EndorseTask.PURPOSE), peers, needed);
            },
            true);

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        String value = EndorseTask.readCommitment(context, commitment);
        new PendingStepRepository(context.connection())
                .put(
                        context.executionId(),
                        context.caseNumber(),
                        value,
                        new EndorsementService.Progress(
                                context.elementId(),
                                purpose,
                                value,
                                context.now().toEpochMilli(),
                                new TreeSet<>(peers),
                                needed,
                                new TreeSet<>()));
        context.transitions()
                .add(context.transitions()
                        .newTransition("endorsement-requested")
                        .with("step", context.elementId())
                        .with("commitment", value));
    }

    @Override
    public Set<String> inputs() {
        return Set.of(commitment);
    }
}
