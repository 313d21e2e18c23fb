package org.chancery.engine.lab;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.scenario.DriverScenarioContext;
import org.chancery.engine.scenario.ScenarioDriver;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioStepException;
import org.chancery.engine.spi.scenario.SentenceWording;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;

/** Provides {@code ${gradeLab}} and {@code .lab} files. The workbench, which owns the sandboxes, runs the grader. */
public final class LabsModule implements TemplateExtension, DeploymentExtension, ScenarioExtension {

    private static final List<Sentence> SENTENCES = List.of(new Sentence(
            new SentenceWording("the lab is graded", "实操评分完成"),
            true,
            (line, run) -> grade(line, ((DriverScenarioContext) run).driver())));

    @Override
    public String id() {
        return "labs";
    }

    @Override
    public Set<String> declarationSuffixes() {
        return Set.of(Lab.SUFFIX);
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return List.of(GradeLabTask.TEMPLATE);
    }

    @Override
    public List<Sentence> sentences() {
        return SENTENCES;
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        List<Finding> findings = new ArrayList<>();
        Map<String, String> labs = pack.files().filterBySuffix(Lab.SUFFIX);
        labs.forEach((file, text) -> {
            try {
                Lab.parse(text);
            } catch (EngineException.NotPermitted invalid) {
                findings.add(new Finding(file, "", invalid.code(), invalid.details()));
            }
        });
        for (Task task : pack.tasks()) {
            if (task.template() instanceof GradeLabTask grade && !labs.containsKey(grade.lab() + Lab.SUFFIX)) {
                findings.add(new Finding(task.file(), task.element(), "lab.unknown", Map.of("name", grade.lab())));
            }
        }
        return findings;
    }

    /** Stands in for the grader, because a sandbox has no drafts. The value {@code solved} lists the exercises. */
    private static void grade(ScenarioLine line, ScenarioDriver driver) {
        String number = driver.currentCase().number();
        List<String> solved = Stream.of(line.textValue("solved").split("[ ,]+"))
                .filter(name -> !name.isEmpty())
                .toList();
        DeploymentResourceCache files =
                new DeploymentResourceCache(driver.environment().engine().getRepositoryService());
        boolean graded = driver.environment().transactions().runWithRetry(connection -> {
            List<LabSubmission> waiting = WaitingStep.findAll(connection, GradeLabTask.TEMPLATE.name()).stream()
                    .filter(step -> step.caseNumber().equals(number))
                    .flatMap(step -> LabSubmission.find(connection, files, step.executionId()).stream())
                    .toList();
            waiting.forEach(submission -> submission.complete(solved, "scenario"));
            return !waiting.isEmpty();
        });
        if (!graded) {
            throw new ScenarioStepException("scenario.no-lab");
        }
    }
}
