package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.template.TaskTemplates;
import org.w3c.dom.Element;

/** Requires {@code waitsFor} to be on a step that stays open, and to name the applicant or a party. */
final class WaitsForRule implements ModelRule.ElementRule {

    /** Extension property of a step: who must do something outside the portal before it can end. */
    static final String WAITS_FOR = "waitsFor";

    @Override
    public Stream<Finding> check(ParsedDeployment files, ModelFile file, Element step) {
        return BpmnDom.property(step, WAITS_FOR).stream()
                .filter(person -> !staysOpen(step) || !isParticipant(file, person))
                .map(person -> finding(file, step, "model.waits-for", Map.of("value", person)));
    }

    private static boolean staysOpen(Element step) {
        return BpmnDom.is(step, "userTask")
                ? BpmnDom.extension(step, "candidateGroups").isPresent()
                : BpmnDom.is(step, "serviceTask")
                        && (BpmnDom.extension(step, "topic").isPresent()
                                || BpmnDom.extension(step, "delegateExpression")
                                        .flatMap(TaskTemplates::findWaiting)
                                        .isPresent());
    }

    private static boolean isParticipant(ModelFile file, String person) {
        return person.equals(FormField.APPLICANT)
                || BpmnDom.walk(file.root()).anyMatch(task -> PartyRule.of(task).equals(Optional.of(person)));
    }
}
