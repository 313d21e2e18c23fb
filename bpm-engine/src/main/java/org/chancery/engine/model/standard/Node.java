package org.chancery.engine.model.standard;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** An activity, event or gateway with its connections. Compared by identity, since ids may be missing or duplicated. */
final class Node {

    private static final Set<String> SUB_PROCESSES = Set.of("subProcess", "transaction", "adHocSubProcess");
    private static final Set<String> TASKS = Set.of(
            "task",
            "userTask",
            "manualTask",
            "serviceTask",
            "sendTask",
            "receiveTask",
            "scriptTask",
            "businessRuleTask",
            "callActivity");
    private static final Set<String> EVENTS =
            Set.of("startEvent", "endEvent", "intermediateCatchEvent", "intermediateThrowEvent", "boundaryEvent");
    private static final Set<String> GATEWAYS =
            Set.of("exclusiveGateway", "inclusiveGateway", "parallelGateway", "eventBasedGateway", "complexGateway");
    private static final String DEFINITION = "EventDefinition";

    private final Element element;
    private final Scope scope;
    private final List<Element> definitions;
    private final List<Flow> incoming = new ArrayList<>();
    private final List<Flow> outgoing = new ArrayList<>();
    private final List<Node> boundary = new ArrayList<>();

    Node(Element element, Scope scope) {
        this.element = element;
        this.scope = scope;
        this.definitions = Bpmn.children(element)
                .flatMap(at -> Bpmn.is(at, "eventDefinitionRef")
                        ? scope.file().find(at.getTextContent()).stream()
                        : Stream.of(at))
                .filter(at -> at.getLocalName().endsWith(DEFINITION))
                .toList();
    }

    static boolean isFlowNode(Element at) {
        return Bpmn.MODEL.equals(at.getNamespaceURI())
                && Stream.of(TASKS, SUB_PROCESSES, EVENTS, GATEWAYS).anyMatch(kind -> kind.contains(at.getLocalName()));
    }

    /** Returns the trigger type of an event definition, e.g. {@code timer}. */
    static String trigger(Element definition) {
        return definition.getLocalName().replace(DEFINITION, "");
    }

    Element element() {
        return element;
    }

    Scope scope() {
        return scope;
    }

    String id() {
        return attribute("id");
    }

    String kind() {
        return element.getLocalName();
    }

    /** Returns the attribute's value, or an empty string. */
    String attribute(String name) {
        return element.getAttribute(name).strip();
    }

    /** Returns whether a boolean attribute is present and true according to XML Schema. */
    boolean says(String name) {
        return attribute(name).equals("true") || attribute(name).equals("1");
    }

    boolean is(String kind) {
        return kind().equals(kind);
    }

    boolean isActivity() {
        return TASKS.contains(kind()) || isSubProcess();
    }

    boolean isSubProcess() {
        return SUB_PROCESSES.contains(kind());
    }

    boolean isEventSubProcess() {
        return isSubProcess() && says("triggeredByEvent");
    }

    boolean isCompensationHandler() {
        return isActivity() && says("isForCompensation");
    }

    boolean isEvent() {
        return EVENTS.contains(kind());
    }

    boolean isGateway() {
        return GATEWAYS.contains(kind());
    }

    boolean isThrowing() {
        return is("endEvent") || is("intermediateThrowEvent");
    }

    /** Applies to boundary events and the start events of event subprocesses. */
    boolean interrupts() {
        String name = is("boundaryEvent") ? "cancelActivity" : "isInterrupting";
        return attribute(name).isEmpty() || says(name);
    }

    List<Element> definitions() {
        return definitions;
    }

    /** @param trigger e.g. {@code timer} */
    Optional<Element> definition(String trigger) {
        return definitions.stream().filter(at -> trigger(at).equals(trigger)).findFirst();
    }

    boolean has(String trigger) {
        return definition(trigger).isPresent();
    }

    Stream<Element> children(String name) {
        return Bpmn.children(element).filter(at -> Bpmn.is(at, name));
    }

    List<Flow> incoming() {
        return incoming;
    }

    List<Flow> outgoing() {
        return outgoing;
    }

    Stream<Node> targets() {
        return outgoing.stream().flatMap(flow -> flow.target().stream());
    }

    /** Returns the attached events. */
    List<Node> boundary() {
        return boundary;
    }

    /** Returns the activity that this boundary event is attached to, if it is in the same scope. */
    Optional<Node> host() {
        return is("boundaryEvent") ? scope.node(attribute("attachedToRef")) : Optional.empty();
    }
}
