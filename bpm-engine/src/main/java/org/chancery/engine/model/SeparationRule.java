package org.chancery.engine.model;

import static org.chancery.engine.model.Rule.finding;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.gate.PublicFacts;
import org.w3c.dom.Element;

/**
 * Requires separation-of-duties and correction notice declarations to be enforceable. A typo would silently disable
 * them.
 */
public final class SeparationRule implements Rule {

    /**
     * Extension property of a step: the steps that a different person must perform, as {@code ID} or
     * {@code PROCESS/ID}.
     */
    public static final String SEPARATE_FROM = "separateFrom";

    /** Extension property of the task that issues a correction notice: the ids of the applicant's response tasks. */
    public static final String DEFECTS_NOTICE = "defectsNotice";

    private static final Set<String> TASKS = Set.of("userTask", "serviceTask", "sendTask");

    SeparationRule() {}

    @Override
    public Stream<Finding> check(Files files) {
        return files.processes().stream()
                .flatMap(file -> Bpmn.children(file.root())
                        .flatMap(process -> Bpmn.all(process)
                                .filter(at -> Bpmn.isExtension(at, "property"))
                                .flatMap(property -> check(file, process, property))));
    }

    private static Stream<Finding> check(ModelFile file, Element process, Element property) {
        String value = property.getAttribute("value");
        String code = switch (property.getAttribute("name")) {
            case SEPARATE_FROM ->
                fits(process, property, SeparationRule::isOfficial, SeparationRule::isOfficial)
                        ? ""
                        : "model.separate-from";
            case DEFECTS_NOTICE ->
                fits(process, property, SeparationRule::isTask, SeparationRule::isApplicants)
                        ? ""
                        : "model.defects-notice";
            default -> "";
        };
        return code.isEmpty() ? Stream.empty() : Stream.of(finding(file, property, code, Map.of("value", value)));
    }

    private static boolean fits(
            Element process, Element property, Predicate<Element> holder, Predicate<Element> named) {
        Set<String> ids = PublicFacts.names(property.getAttribute("value"));
        return !ids.isEmpty()
                && find(process, Bpmn.holderOf(property)).filter(holder).isPresent()
                && ids.stream()
                        .filter(id -> !SeparationAcross.answersFor(property, id))
                        .allMatch(id -> find(process, id).filter(named).isPresent());
    }

    static Optional<Element> find(Element process, String id) {
        return Bpmn.all(process).filter(at -> id.equals(at.getAttribute("id"))).findFirst();
    }

    private static boolean isTask(Element element) {
        return TASKS.contains(element.getLocalName());
    }

    /** Returns whether an identified person performs the step for the office: a group's task or an external task. */
    static boolean isOfficial(Element element) {
        return Bpmn.is(element, "userTask")
                ? !isApplicants(element)
                : isTask(element) && Bpmn.extension(element, "type").equals(Optional.of("external"));
    }

    private static boolean isApplicants(Element element) {
        return Bpmn.is(element, "userTask")
                && Bpmn.extension(element, "candidateGroups").isEmpty();
    }
}
