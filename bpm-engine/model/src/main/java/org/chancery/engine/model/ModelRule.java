package org.chancery.engine.model;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** A validation rule for the files of a deployment. */
interface ModelRule {

    Stream<Finding> check(ParsedDeployment files);

    /** A rule for one element of a BPMN file. */
    interface ElementRule extends ModelRule {

        Stream<Finding> check(ParsedDeployment files, ModelFile file, Element element);

        @Override
        default Stream<Finding> check(ParsedDeployment files) {
            return files.processes().stream()
                    .flatMap(file -> BpmnDom.walk(file.root()).flatMap(element -> check(files, file, element)));
        }
    }

    /** Applies a rule to every element of every BPMN file. */
    static ModelRule eachElement(ElementRule rule) {
        return rule;
    }

    static Finding finding(ModelFile file, Element element, String code, Map<String, Object> details) {
        return new Finding(file.name(), BpmnDom.idOf(element), code, details);
    }
}
