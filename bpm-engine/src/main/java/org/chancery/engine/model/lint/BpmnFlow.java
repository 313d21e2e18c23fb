package org.chancery.engine.model.lint;

import java.util.Optional;
import org.chancery.engine.model.dom.BpmnDom;
import org.w3c.dom.Element;

/**
 * A sequence flow (§8.4.13).
 *
 * @param source empty unless it is a node in the flow's own scope; likewise the target
 */
record BpmnFlow(Element element, Optional<BpmnNode> source, Optional<BpmnNode> target) {

    String id() {
        return element.getAttribute("id");
    }

    Optional<Element> condition() {
        return BpmnDom.children(element)
                .filter(at -> BpmnDom.is(at, "conditionExpression"))
                .findFirst();
    }

    boolean isConditional() {
        return condition().isPresent();
    }

    boolean isDefault() {
        return !id().isEmpty()
                && source.filter(node -> node.attribute("default").equals(id())).isPresent();
    }
}
