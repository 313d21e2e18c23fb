package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.spi.form.FormField;
import org.w3c.dom.Element;

/** Requires a party's task to have a valid party name, no other performer, its own form, and an applicant to invite. */
public final class PartyRule implements ModelRule.ElementRule {

    /** Extension property of a user task: the name of the party that performs it. */
    public static final String PARTY = "party";

    /** A party's name is also its data subject in forms. */
    private static final Set<String> RESERVED = Set.of(FormField.APPLICANT, FormField.EACH, FormField.NOTES);

    PartyRule() {}

    @Override
    public Stream<Finding> check(ParsedDeployment files, ModelFile file, Element property) {
        if (!BpmnDom.isProperty(property, PARTY)) {
            return Stream.empty();
        }
        String party = property.getAttribute("value");
        return findProblem(files, BpmnDom.owner(property).orElse(file.root()), party).stream()
                .map(code -> finding(file, property, code, Map.of("party", party)));
    }

    private static Optional<String> findProblem(ParsedDeployment files, Element task, String party) {
        if (!BpmnDom.is(task, "userTask") || !party.matches("[a-z][A-Za-z0-9]{0,31}") || RESERVED.contains(party)) {
            return Optional.of("model.party");
        }
        if (!of(task).equals(Optional.of(party))
                || Stream.of("assignee", "candidateUsers", "candidateGroups")
                        .anyMatch(name -> BpmnDom.extension(task, name).isPresent())) {
            return Optional.of("model.party-assigned");
        }
        Element process = task;
        while (!BpmnDom.is(process, "process") && process.getParentNode() instanceof Element parent) {
            process = parent;
        }
        String key = process.getAttribute("id");
        if (BpmnDom.children(process)
                        .noneMatch(start -> BpmnDom.is(start, "startEvent")
                                && BpmnDom.formKey(start).isPresent())
                || elements(files.processes())
                        .anyMatch(call -> call.getAttribute("calledElement").equals(key))) {
            return Optional.of("model.party-process");
        }
        Optional<String> form = BpmnDom.formKey(task);
        return elements(files.processes())
                .filter(other -> form.isPresent()
                        && BpmnDom.formKey(other).equals(form)
                        && !of(other).equals(Optional.of(party)))
                .findAny()
                .map(other -> "model.party-form");
    }

    static Optional<String> of(Element task) {
        return BpmnDom.property(task, PARTY);
    }

    /** Returns the party of each form that a party's task uses, by form key. */
    static Map<String, String> formParties(Stream<Element> elements) {
        Map<String, String> parties = new HashMap<>();
        elements.forEach(task ->
                BpmnDom.formKey(task).ifPresent(form -> of(task).ifPresent(party -> parties.put(form, party))));
        return parties;
    }

    static Stream<Element> elements(List<ModelFile> files) {
        return files.stream().flatMap(file -> BpmnDom.walk(file.root()));
    }
}
