package org.chancery.engine.model.standard;

import java.util.Optional;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/**
 * A sequence flow (§8.4.13).
 *
 * @param source empty unless it is a node in the flow's own scope; likewise the target
 */
record Flow(Element element, Optional<Node> source, Optional<Node> target) {

    String id() {
        return element.getAttribute("id");
    }

    Optional<Element> condition() {
        return Bpmn.children(element)
                .filter(at -> Bpmn.is(at, "conditionExpression"))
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
