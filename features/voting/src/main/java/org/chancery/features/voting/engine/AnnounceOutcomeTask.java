package org.chancery.features.voting.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.ElectionService.Reporting;
import org.chancery.features.voting.engine.ElectionRepository.StoredElection;

/**
 * Shows what the counts mean on the election's pages, in the words of the pack's text {@code option.VARIABLE.VALUE}.
 * A value without such a text is not shown, so the step cannot publish anything that the release did not contain.
 *
 * @param outcome the name of a variable
 */
record AnnounceOutcomeTask(String outcome) implements TemplateTask {

    private static final Property OUTCOME = Property.required("electionOutcome", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "announceOutcome",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(OUTCOME),
            task -> new AnnounceOutcomeTask(task.get(OUTCOME)));

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        StoredElection election = CreateElectionTask.resume(context, Phase.DECIDED);
        String key = "option." + outcome + "." + context.read(outcome);
        Map<String, String> texts = new HashMap<>();
        for (String language : NotificationService.LANGUAGES) {
            texts.compute(
                    language,
                    (_, _) -> context.shard()
                            .replica()
                            .models()
                            .texts(context.definitionId(), language)
                            .get(key));
        }
        new ElectionRepository(context.connection())
                .setReporting(
                        election, new Reporting(election.terms().reporting().keepsFewUnopened(), texts));
    }

    @Override
    public Set<String> inputs() {
        return Set.of(outcome);
    }

    @Override
    public boolean hasLastingEffect() {
        return true;
    }
}
