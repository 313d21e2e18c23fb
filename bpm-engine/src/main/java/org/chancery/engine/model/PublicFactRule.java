package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.Map;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.gate.PublicFacts;

/** Forbids declaring personal fields or reserved variables, such as the applicant, as public facts. */
final class PublicFactRule implements Rule {

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.all(file.root())
                        .filter(at -> Bpmn.isExtension(at, "property")
                                && PublicFacts.PROPERTY.equals(at.getAttribute("name")))
                        .flatMap(at -> PublicFacts.names(at.getAttribute("value")).stream()
                                .filter(name -> FormSchema.RESERVED.contains(name)
                                        || files.personal().contains(name))
                                .sorted()
                                .map(name -> finding(file, at, "model.public-fact", Map.of("fact", name)))));
    }
}
