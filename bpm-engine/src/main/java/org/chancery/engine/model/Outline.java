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
 * What has to be known of a process before somebody changes a case of it by hand.
 *
 * @param steps its flow nodes by id, in file order
 * @param steering every word of its conditions, timers, assignments and properties, and of the decisions deployed with
 *     it: more than the variables that they read, never less
 * @param apart ids of the steps that have to be another person's than some other step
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

    /** What a step is to somebody who would pass it. */
    public enum Kind {
        START,
        END,
        BOUNDARY,
        /** A person's task, or work for which a person answers under four eyes. */
        TASK,
        CALL,
        TIMER,
        /** Work of the engine or of a worker, or a wait for a message. */
        WORK,
        RULE,
        /** A gateway that waits for nobody. */
        CHOICE,
        /** A gateway that waits for all that comes. */
        PARALLEL,
        SUBPROCESS,
        LINK
    }

    /**
     * @param tag its name in BPMN, e.g. {@code userTask}
     * @param parent id of the process or subprocess around it
     * @param tie the host of a boundary event, the name of a link; else empty
     * @param many whether it has several instances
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

    /** A condition may wait for what somebody decides elsewhere in the case: it is passed no more than a rule. */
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
