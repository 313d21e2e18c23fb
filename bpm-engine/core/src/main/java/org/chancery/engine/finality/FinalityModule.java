package org.chancery.engine.finality;

import java.sql.Connection;
import java.util.List;
import org.chancery.audit.FinalityProver;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.persistence.CaseLeafRepository;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.spi.scenario.SentenceWording;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.engine.spi.template.TemplateTask;

/** Provides {@code ${awaitFinality}}, a step that waits until the case's latest record is final. */
public final class FinalityModule implements ServiceExtension, TemplateExtension, ScenarioExtension {

    private static final TaskTemplate TEMPLATE = new TaskTemplate(
            "awaitFinality", TemplateDescriptor.Shape.SERVICE_TASK, List.of(), task -> new AwaitFinalityTask(), true);

    private static final List<Sentence> SENTENCES = List.of(new Sentence(
            new SentenceWording("the witnesses confirm the case", "见证方确认办件"),
            true,
            (line, scenario) -> confirm(scenario)));

    private record AwaitFinalityTask() implements TemplateTask {

        @Override
        public void run(Context context) {
            // The step only waits.
        }
    }

    @Override
    public String id() {
        return "finality";
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return List.of(TEMPLATE);
    }

    @Override
    public List<Sentence> sentences() {
        return SENTENCES;
    }

    @Override
    public void register(ModuleContext c) {
        c.leaderTasks().add(() -> completeFinalSteps(c));
    }

    private static void completeFinalSteps(ModuleContext c) {
        List<WaitingStep> steps = c.transactions().run(connection -> WaitingStep.findAll(connection, TEMPLATE.name()));
        if (steps.isEmpty()) {
            return;
        }
        FinalityProver prover = new FinalityProver(c.ledger());
        for (WaitingStep step : steps) {
            try {
                c.transactions().run(connection -> completeIfFinal(connection, prover, step));
            } catch (EngineException.NotPermitted | EngineException.InvalidInput | EngineException.Failed e) {
                c.transactions().run(connection -> {
                    step.fail(e.code()); // a step after it has failed, and no user would see that
                    return step;
                });
            }
        }
    }

    private static boolean completeIfFinal(Connection connection, FinalityProver prover, WaitingStep step) {
        CaseLeafRepository leaves = new CaseLeafRepository(connection);
        boolean isFinal = !step.blocked()
                && prover.isFinal(leaves.pseudonym(step.rootId()).orElseThrow(), leaves.findByCase(step.caseNumber()));
        if (isFinal) {
            step.complete();
        }
        return isFinal;
    }

    /** Stands in for the witnesses, of which a sandbox has none. */
    private static void confirm(ScenarioContext scenario) {
        String number = scenario.caseNumber();
        scenario.transactions().runWithRetry(connection -> {
            WaitingStep.findAll(connection, TEMPLATE.name()).stream()
                    .filter(step -> step.caseNumber().equals(number))
                    .forEach(WaitingStep::complete);
            return number;
        });
    }
}
