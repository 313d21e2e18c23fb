package org.chancery.engine.model;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** Requires every sequence flow to have an id, which records use to identify the flows taken. */
final class FlowIdRequiredRule implements ModelRule.ElementRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files, ModelFile file, Element element) {
        return BpmnDom.is(element, "sequenceFlow") && element.getAttribute("id").isBlank()
                ? Stream.of(finding(file, element))
                : Stream.empty();
    }

    /** Reports the finding at the flow's source, since the flow has no id. */
    private static Finding finding(ModelFile file, Element flow) {
        String source = flow.getAttribute("sourceRef");
        return new Finding(
                file.name(),
                source,
                "model.flow-without-id",
                Map.of("source", source, "target", flow.getAttribute("targetRef")));
    }
}
