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
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * The facts about a process that are needed to validate a manual change to one of its cases.
 *
 * @param steps the flow nodes by id, in file order
 * @param steering all words in its conditions, timers, assignments, properties and co-deployed decisions; a superset of
 *     the variables they read
 * @param apart the ids of the steps that are subject to separation of duties
 */
public record Outline(Map<String, Step> steps, Set<String> steering, Set<String> apart) {

    private static final Pattern WORD = Pattern.compile("(?U)\\w+");
    private static final Set<String> ONLY_SHOWING =
            Set.of(ProcessFile.WORKER_INPUTS, ProcessFile.WORKER_RESULTS, "inboxColumns");
    private static final Set<String> STEERING_TEXTS = Set.of(
            "conditionExpression",
            "condition",
            "completionCondition",
            "loopCardinality",
            "timeDate",
            "timeDuration",
            "timeCycle",
            "outputParameter",
            "formalExpression");
    private static final Set<String> STEERING_ATTRIBUTES = Set.of(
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
     * @param tie the host of a boundary event or the name of a link; otherwise empty
     * @param many whether it is a multi-instance activity
     */
    public record Step(String id, String tag, Kind kind, String parent, String tie, boolean many) {}

    /** @param decisions the DMN files of its deployment */
    static Outline of(ModelFile file, String processKey, Collection<ModelFile> decisions) {
        Element process = Bpmn.all(file.root())
                .filter(at -> Bpmn.is(at, "process") && processKey.equals(at.getAttribute("id")))
                .findFirst()
                .orElseThrow();
        Map<String, Step> steps = new LinkedHashMap<>();
        Set<String> apart = apart(process);
        Bpmn.all(process)
                .forEach(at -> kind(at).map(kind -> step(at, apart.contains(at.getAttribute("id")) ? Kind.TASK : kind))
                        .ifPresent(step -> steps.put(step.id(), step)));
        Set<String> steering = new HashSet<>();
        Stream.concat(
                        Bpmn.all(process).flatMap(Outline::steering),
                        decisions.stream()
                                .flatMap(decision -> Bpmn.all(decision.root()))
                                .filter(at -> "text".equals(at.getLocalName()))
                                .map(Element::getTextContent))
                .flatMap(text -> WORD.matcher(text).results().map(MatchResult::group))
                .forEach(steering::add);
        return new Outline(steps, steering, apart);
    }

    private static Set<String> apart(Element process) {
        Set<String> apart = new HashSet<>();
        Bpmn.all(process)
                .filter(at -> Bpmn.isExtension(at, "property"))
                .filter(at -> SeparationRule.SEPARATE_FROM.equals(at.getAttribute("name")))
                .forEach(at -> {
                    apart.add(Bpmn.holderOf(at));
                    PublicFacts.names(at.getAttribute("value")).stream()
                            .filter(name -> !SeparationAcross.answersFor(at, name))
                            .forEach(apart::add);
                });
        return apart;
    }

    private static Step step(Element at, Kind kind) {
        String tie = child(at, "linkEventDefinition")
                .map(link -> link.getAttribute("name"))
                .orElse(at.getAttribute("attachedToRef"));
        return new Step(
                at.getAttribute("id"),
                at.getLocalName(),
                kind,
                ((Element) at.getParentNode()).getAttribute("id"),
                tie,
                child(at, "multiInstanceLoopCharacteristics").isPresent());
    }

    private static Optional<Kind> kind(Element at) {
        if (!Bpmn.MODEL.equals(at.getNamespaceURI())) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (at.getLocalName()) {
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
                    case "intermediateCatchEvent", "intermediateThrowEvent" -> event(at);
                    default -> null;
                });
    }

    /** A conditional event may wait for a decision elsewhere in the case, so it is treated like a rule task. */
    private static Kind event(Element at) {
        if (child(at, "timerEventDefinition").isPresent()) {
            return Kind.TIMER;
        }
        if (child(at, "conditionalEventDefinition").isPresent()) {
            return Kind.RULE;
        }
        return child(at, "linkEventDefinition").isPresent() ? Kind.LINK : Kind.WORK;
    }

    private static Optional<Element> child(Element at, String name) {
        return Bpmn.children(at).filter(child -> Bpmn.is(child, name)).findFirst();
    }

    private static Stream<String> steering(Element at) {
        if (Bpmn.isExtension(at, "property")) {
            return ONLY_SHOWING.contains(at.getAttribute("name"))
                    ? Stream.empty()
                    : Stream.of(at.getAttribute("value"));
        }
        return STEERING_TEXTS.contains(at.getLocalName())
                ? Stream.of(at.getTextContent())
                : Bpmn.attributes(at)
                        .filter(attribute -> STEERING_ATTRIBUTES.contains(attribute.getLocalName()))
                        .map(Node::getNodeValue);
    }
}
