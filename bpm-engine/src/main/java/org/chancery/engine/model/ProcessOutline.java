package org.chancery.engine.model;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.gate.PublicFacts;
import org.chancery.engine.model.dom.BpmnDom;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * The facts about a process that are needed to validate a manual change to one of its cases.
 *
 * @param steps the flow nodes by id, in file order
 * @param controlTerms all words in its conditions, timers, assignments, properties and co-deployed decisions; a
 *     superset of the variables they read
 * @param separatedSteps the ids of the steps that are subject to separation of duties
 */
public record ProcessOutline(Map<String, Step> steps, Set<String> controlTerms, Set<String> separatedSteps) {

    private static final Pattern WORD = Pattern.compile("(?U)\\w+");
    private static final Set<String> NON_CONTROL_PROPERTIES =
            Set.of(ProcessMetadata.WORKER_INPUTS, ProcessMetadata.WORKER_RESULTS, "inboxColumns");
    private static final Set<String> CONTROL_ELEMENTS = Set.of(
            "conditionExpression",
            "condition",
            "completionCondition",
            "loopCardinality",
            "timeDate",
            "timeDuration",
            "timeCycle",
            "outputParameter",
            "formalExpression");
    private static final Set<String> CONTROL_ATTRIBUTES = Set.of(
            "assignee",
            "candidateGroups",
            "candidateUsers",
            "dueDate",
            "collection",
            "calledElement",
            "decisionRef",
            "source",
            "sourceExpression");

    /** Classifies a step for the purpose of skipping it. */
    public enum Kind {
        START,
        END,
        BOUNDARY,
        /** A user task, or an external task that is subject to the four-eyes principle. */
        TASK,
        CALL,
        TIMER,
        /** An automated task or a wait for a message. */
        WORK,
        RULE,
        /** A gateway that does not synchronise. */
        CHOICE,
        /** A gateway that waits for its incoming branches. */
        PARALLEL,
        SUBPROCESS,
        LINK
    }

    /**
     * @param tag the XML element name, e.g. {@code userTask}
     * @param parent the id of the enclosing process or subprocess
     * @param reference the host of a boundary event or the name of a link; otherwise empty
     * @param multiInstance whether it is a multi-instance activity
     */
    public record Step(String id, String tag, Kind kind, String parent, String reference, boolean multiInstance) {}

    /** @param decisions the DMN files of its deployment */
    static ProcessOutline of(ModelFile file, String processKey, Collection<ModelFile> decisions) {
        Element process = BpmnDom.walk(file.root())
                .filter(element -> BpmnDom.is(element, "process") && processKey.equals(element.getAttribute("id")))
                .findFirst()
                .orElseThrow();
        Map<String, Step> steps = new LinkedHashMap<>();
        Set<String> separatedSteps = separatedSteps(process);
        BpmnDom.walk(process)
                .forEach(element -> classify(element)
                        .map(kind ->
                                toStep(element, separatedSteps.contains(element.getAttribute("id")) ? Kind.TASK : kind))
                        .ifPresent(step -> steps.put(step.id(), step)));
        Set<String> controlTerms = new HashSet<>();
        Stream.concat(
                        BpmnDom.walk(process).flatMap(ProcessOutline::controlTerms),
                        decisions.stream()
                                .flatMap(decision -> BpmnDom.walk(decision.root()))
                                .filter(element -> "text".equals(element.getLocalName()))
                                .map(Element::getTextContent))
                .flatMap(text -> WORD.matcher(text).results().map(MatchResult::group))
                .forEach(controlTerms::add);
        return new ProcessOutline(steps, controlTerms, separatedSteps);
    }

    private static Set<String> separatedSteps(Element process) {
        Set<String> separatedSteps = new HashSet<>();
        BpmnDom.walk(process)
                .filter(element -> BpmnDom.isExtension(element, "property"))
                .filter(element -> SeparationRule.SEPARATE_FROM.equals(element.getAttribute("name")))
                .forEach(element -> {
                    separatedSteps.add(BpmnDom.ownerId(element));
                    PublicFacts.parseNames(element.getAttribute("value")).stream()
                            .filter(name -> !CrossProcessSeparationCheck.isCrossProcessReference(element, name))
                            .forEach(separatedSteps::add);
                });
        return separatedSteps;
    }

    private static Step toStep(Element element, Kind kind) {
        String reference = child(element, "linkEventDefinition")
                .map(link -> link.getAttribute("name"))
                .orElse(element.getAttribute("attachedToRef"));
        return new Step(
                element.getAttribute("id"),
                element.getLocalName(),
                kind,
                ((Element) element.getParentNode()).getAttribute("id"),
                reference,
                child(element, "multiInstanceLoopCharacteristics").isPresent());
    }

    private static Optional<Kind> classify(Element element) {
        if (!BpmnDom.MODEL.equals(element.getNamespaceURI())) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (element.getLocalName()) {
                    case "startEvent" -> Kind.START;
                    case "endEvent" -> Kind.END;
                    case "boundaryEvent" -> Kind.BOUNDARY;
                    case "userTask" -> Kind.TASK;
                    case "callActivity" -> Kind.CALL;
                    case "businessRuleTask" -> Kind.RULE;
                    case "task", "serviceTask", "sendTask", "receiveTask", "scriptTask", "manualTask" -> Kind.WORK;
                    case "exclusiveGateway", "eventBasedGateway" -> Kind.CHOICE;
                    case "parallelGateway", "inclusiveGateway" -> Kind.PARALLEL;
                    case "subProcess", "transaction" -> Kind.SUBPROCESS;
                    case "intermediateCatchEvent", "intermediateThrowEvent" -> classifyEvent(element);
                    default -> null;
                });
    }

    /** A conditional event may wait for a decision elsewhere in the case, so it is treated like a rule task. */
    private static Kind classifyEvent(Element element) {
        if (child(element, "timerEventDefinition").isPresent()) {
            return Kind.TIMER;
        }
        if (child(element, "conditionalEventDefinition").isPresent()) {
            return Kind.RULE;
        }
        return child(element, "linkEventDefinition").isPresent() ? Kind.LINK : Kind.WORK;
    }

    private static Optional<Element> child(Element element, String name) {
        return BpmnDom.children(element)
                .filter(child -> BpmnDom.is(child, name))
                .findFirst();
    }

    private static Stream<String> controlTerms(Element element) {
        if (BpmnDom.isExtension(element, "property")) {
            return NON_CONTROL_PROPERTIES.contains(element.getAttribute("name"))
                    ? Stream.empty()
                    : Stream.of(element.getAttribute("value"));
        }
        return CONTROL_ELEMENTS.contains(element.getLocalName())
                ? Stream.of(element.getTextContent())
                : BpmnDom.attributes(element)
                        .filter(attribute -> CONTROL_ATTRIBUTES.contains(attribute.getLocalName()))
                        .map(Node::getNodeValue);
    }
}
