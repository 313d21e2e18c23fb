package org.chancery.engine.model.graph;

import java.util.Optional;
import org.w3c.dom.Element;

/**
 * A sequence flow (§8.4.13).
 *
 * @param source empty unless it is a node in the flow's own scope; likewise the target
 */
public record BpmnFlow(Element element, Optional<BpmnNode> source, Optional<BpmnNode> target) {

    public String id() {
        return element.getAttribute("id");
    }

    public Optional<Element> condition() {
        return BpmnDom.children(element, "conditionExpression").findFirst();
    }

    public boolean isConditional() {
        return condition().isPresent();
    }

    public boolean isDefault() {
        return !id().isEmpty()
                && source.filter(node -> node.attribute("default").equals(id())).isPresent();
    }
}
