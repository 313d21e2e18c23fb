package org.chancery.engine.model;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** A validation rule for the files of a deployment. */
interface ModelRule {

    Stream<Finding> check(ParsedDeployment files);

    static Finding finding(ModelFile file, Element element, String code, Map<String, Object> details) {
        return new Finding(file.name(), BpmnDom.idOf(element), code, details);
    }
}
