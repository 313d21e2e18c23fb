package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.dmnanalysis.DecisionTableChecker;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** The rules for decision tables and the tasks that call them. */
final class DecisionRules {

    private DecisionRules() {}

    /** Reports the selected findings of the {@linkplain DecisionTableChecker decision table analysis}. */
    static ModelRule analyseTables(Function<ModelCheckService.Result, List<Finding>> selector) {
        return files -> {
            DecisionTableChecker checker = new DecisionTableChecker();
            return files.decisions().stream()
                    .flatMap(file -> selector.apply(checker.check(file.name(), file.root())).stream());
        };
    }

    /**
     * Warns about decisions bound to the latest version (Camunda Modeler's default), which changes the rules for running
     * cases.
     */
    static Stream<Finding> checkBinding(ParsedDeployment files, ModelFile file, Element element) {
        String binding = BpmnDom.extension(element, "decisionRefBinding").orElse("latest");
        return BpmnDom.extension(element, "decisionRef").isPresent() && binding.equals("latest")
                ? Stream.of(finding(file, element, "model.latest-decision", Map.of()))
                : Stream.empty();
    }
}
