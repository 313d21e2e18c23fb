package org.chancery.engine.model;

import java.util.Optional;
import org.chancery.engine.model.dom.BpmnDom;
import org.w3c.dom.Element;

/** Reads the key of the form that an element references. */
final class FormReference {

    private FormReference() {}

    static Optional<String> of(Element element) {
        return BpmnDom.extension(element, "formRef").map(String::strip);
    }
}
