package org.chancery.engine.model;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.EngineModule;
import org.chancery.engine.EngineModules;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/**
 * Requires that an ex officio process has no applicant. Witnesses trust the declaration and skip the check that no one
 * decides their own case.
 */
final class ExOfficioRule implements ModelRule {

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.walk(file.root())
                        .filter(element -> BpmnDom.is(element, "process") && ProcessMetadata.declaresExOfficio(element))
                        .flatMap(BpmnDom::walk)
                        .filter(ExOfficioRule::hasApplicant)
                        .map(element -> ModelRule.finding(file, element, "model.ex-officio", Map.of())));
    }

    private static boolean hasApplicant(Element element) {
        return BpmnDom.is(element, "process")
                        && EngineModules.collect(EngineModule::followUpProcesses)
                                .contains(element.getAttribute("id"))
                || BpmnDom.is(element, "startEvent")
                        && BpmnDom.formKey(element).isPresent()
                || BpmnDom.extension(element, "assignee")
                        .map(String::strip)
                        .equals(Optional.of(TaskAssignmentRule.APPLICANT));
    }
}
