package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.w3c.dom.Element;

/** Requires every user task to have a form and to be assigned to one department, the applicant or a party. */
final class TaskAssignmentRule implements ModelRule.ElementRule {

    static final String APPLICANT = "${applicant}";
    /** Standard BPMN performer elements (BPMN 2.0 §10.3.4), which would bypass the validated attributes. */
    private static final Set<String> PERFORMERS = Set.of("performer", "humanPerformer", "potentialOwner");

    static final Pattern GROUP = Pattern.compile("[a-z][a-z0-9-]*");

    @Override
    public Stream<Finding> check(ParsedDeployment files, ModelFile file, Element element) {
        if (BpmnDom.is(element, "userTask")) {
            return Stream.concat(checkAssignment(file, element), checkForm(file, element));
        }
        // match by local name only, as Operaton does
        return PERFORMERS.contains(element.getLocalName())
                ? Stream.of(finding(file, element, "model.performer", Map.of("kind", element.getLocalName())))
                : Stream.empty();
    }

    private static Stream<Finding> checkAssignment(ModelFile file, Element task) {
        Optional<String> groups = BpmnDom.extension(task, "candidateGroups");
        List<String> persons = Stream.of("assignee", "candidateUsers")
                .flatMap(name -> BpmnDom.extension(task, name).stream())
                .toList();
        List<Finding> others = persons.stream()
                .filter(person -> !person.strip().equals(APPLICANT))
                .map(person -> finding(file, task, "model.assignee", Map.of("assignee", person)))
                .toList();
        if (!others.isEmpty()) {
            return others.stream();
        }
        if (persons.isEmpty() && groups.isEmpty() && PartyRule.of(task).isEmpty()) {
            return Stream.of(finding(file, task, "model.no-group", Map.of()));
        }
        if (groups.isPresent() && !GROUP.matcher(groups.get().strip()).matches()) {
            return Stream.of(finding(file, task, "model.group", Map.of("group", groups.get())));
        }
        return Stream.empty();
    }

    private static Stream<Finding> checkForm(ModelFile file, Element task) {
        return BpmnDom.formKey(task).isEmpty()
                ? Stream.of(finding(file, task, "model.no-form", Map.of()))
                : Stream.empty();
    }
}
