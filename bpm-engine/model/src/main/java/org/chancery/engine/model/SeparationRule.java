package org.chancery.engine.model;

import static org.chancery.engine.model.ModelRule.finding;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.spi.template.TemplateProperties;
import org.w3c.dom.Element;

/**
 * Requires separation-of-duties and correction notice declarations to be enforceable. A typo would silently disable
 * them.
 */
public final class SeparationRule implements ModelRule {

    /**
     * Extension property of a step: the steps that a different person must perform, as {@code ID} or
     * {@code PROCESS/ID}.
     */
    public static final String SEPARATE_FROM = "separateFrom";

    /** Names the variable with the lot by which a task's assignee is drawn from its group. */
    public static final String DRAWN_BY = "drawnBy";

    /** Names the variable with the code of the part of its group that gets a task. */
    public static final String SUBGROUP_FROM = "subgroupFrom";

    /** Extension property of the task that issues a correction notice: the ids of the applicant's response tasks. */
    public static final String CORRECTION_NOTICE = "defectsNotice";

    private static final Set<String> TASKS = Set.of("userTask", "serviceTask", "sendTask");

    SeparationRule() {}

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        return files.processes().stream()
                .flatMap(file -> BpmnDom.children(file.root())
                        .flatMap(process -> BpmnDom.walk(process)
                                .filter(at -> BpmnDom.isExtension(at, "property"))
                                .flatMap(property -> check(file, process, property))));
    }

    private static Stream<Finding> check(ModelFile file, Element process, Element property) {
        String value = property.getAttribute("value");
        String code = switch (property.getAttribute("name")) {
            case SEPARATE_FROM ->
                isValid(process, property, SeparationRule::isStaffTask, SeparationRule::isStaffTask)
                        ? ""
                        : "model.separate-from";
            case CORRECTION_NOTICE ->
                isValid(process, property, SeparationRule::isTask, SeparationRule::isApplicantTask)
                        ? ""
                        : "model.correction-notice";
            case SUBGROUP_FROM ->
                value.matches(TemplateProperties.VARIABLE)
                                && find(process, BpmnDom.ownerId(property))
                                        .filter(task -> BpmnDom.is(task, "userTask") && isStaffTask(task))
                                        .isPresent()
                        ? ""
                        : "model.subgroup-from";
            default -> "";
        };
        return code.isEmpty() ? Stream.empty() : Stream.of(finding(file, property, code, Map.of("value", value)));
    }

    private static boolean isValid(
            Element process, Element property, Predicate<Element> validOwner, Predicate<Element> validTarget) {
        Set<String> ids = BpmnDom.parseNames(property.getAttribute("value"));
        return !ids.isEmpty()
                && find(process, BpmnDom.ownerId(property)).filter(validOwner).isPresent()
                && ids.stream()
                        .filter(id -> !CrossProcessSeparationCheck.isCrossProcessReference(property, id))
                        .allMatch(id -> find(process, id).filter(validTarget).isPresent());
    }

    static Optional<Element> find(Element process, String id) {
        return BpmnDom.walk(process)
                .filter(at -> id.equals(at.getAttribute("id")))
                .findFirst();
    }

    private static boolean isTask(Element element) {
        return TASKS.contains(element.getLocalName());
    }

    /** Returns whether an identified person performs the step for the office: a group's task or an external task. */
    static boolean isStaffTask(Element element) {
        return BpmnDom.is(element, "userTask")
                ? BpmnDom.extension(element, "candidateGroups").isPresent()
                : isTask(element) && BpmnDom.extension(element, "type").equals(Optional.of("external"));
    }

    private static boolean isApplicantTask(Element element) {
        return BpmnDom.is(element, "userTask")
                && BpmnDom.extension(element, "candidateGroups").isEmpty()
                && PartyRule.of(element).isEmpty();
    }
}
