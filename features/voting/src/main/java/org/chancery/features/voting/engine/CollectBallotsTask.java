package org.chancery.features.voting.engine;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.engine.ElectionRepository.StoredElection;

/**
 * Opens online voting for everyone on the roll, and waits until it has closed.
 *
 * @param period the name of a variable with a duration, which runs from when the credentials have been published
 */
record CollectBallotsTask(String period) implements TemplateTask {

    private static final Duration MIN_PERIOD = Duration.ofMinutes(1);
    private static final Duration MAX_PERIOD = Duration.ofDays(60);
    private static final Property PERIOD = Property.required("votingPeriod", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "collectBallots",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(PERIOD),
            task -> new CollectBallotsTask(task.get(PERIOD)),
            true);

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        StoredElection election = CreateElectionTask.resume(context, Phase.READY, Phase.OPENING, Phase.OPEN);
        if (election.phase() == Phase.READY) {
            Duration length = parse(context.read(period))
                    .filter(value -> value.compareTo(MIN_PERIOD) >= 0 && value.compareTo(MAX_PERIOD) <= 0)
                    .orElseThrow(() ->
                            context.error("invalid", new EngineException.NotPermitted("election.period", Map.of())));
            ElectionRepository elections = new ElectionRepository(context.connection());
            elections.setVotingPeriod(election.id(), length);
            elections.setPhase(election.id(), Phase.OPENING);
        }
    }

    private static Optional<Duration> parse(Object value) {
        try {
            return Optional.of(Duration.parse(String.valueOf(value)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    @Override
    public Set<String> inputs() {
        return Set.of(period);
    }

    @Override
    public boolean throwsErrors() {
        return true;
    }

    @Override
    public boolean hasLastingEffect() {
        return true;
    }
}
