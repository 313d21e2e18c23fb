package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** Requires a stored decision result to be a single value. Lists and maps would need Java serialisation. */
final class DecisionResultRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .filter(DecisionResultRule::storesNonScalarResult)
                        .map(element -> finding(file, element, "model.decision-result", Map.of())));
    }

    private static boolean storesNonScalarResult(Element element) {
        return BpmnDom.extension(element, "decisionRef").isPresent()
                && BpmnDom.extension(element, "resultVariable").isPresent()
                && !BpmnDom.extension(element, "mapDecisionResult").orElse("").equals("singleEntry");
    }
}
