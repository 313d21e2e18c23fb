package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.gate.PublicFacts;
import org.chancery.engine.model.graph.BpmnDom;

/** Forbids declaring personal fields or reserved variables, such as the applicant, as public facts. */
final class PublicFactRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .filter(element -> BpmnDom.isProperty(element, PublicFacts.PROPERTY))
                        .flatMap(element -> PublicFacts.parseNames(element.getAttribute("value")).stream()
                                .filter(name -> FormSchema.RESERVED.contains(name)
                                        || files.personalFields().contains(name))
                                .sorted()
                                .map(name -> finding(file, element, "model.public-fact", Map.of("fact", name)))));
    }
}
