package org.chancery.engine.model.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.model.dom.BpmnDom;
import org.w3c.dom.Element;

/** An activity, event or gateway with its connections. Compared by identity, since ids may be missing or duplicated. */
final class BpmnNode {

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
    private final BpmnScope scope;
    private final List<Element> definitions;
    private final List<BpmnFlow> incoming = new ArrayList<>();
    private final List<BpmnFlow> outgoing = new ArrayList<>();
    private final List<BpmnNode> boundaryEvents = new ArrayList<>();

    BpmnNode(Element element, BpmnScope scope) {
        this.element = element;
        this.scope = scope;
        this.definitions = BpmnDom.children(element)
                .flatMap(at -> BpmnDom.is(at, "eventDefinitionRef")
                        ? scope.file().find(at.getTextContent()).stream()
                        : Stream.of(at))
                .filter(at -> at.getLocalName().endsWith(DEFINITION))
                .toList();
    }

    static boolean isFlowNode(Element at) {
        return BpmnDom.MODEL.equals(at.getNamespaceURI())
                && Stream.of(TASKS, SUB_PROCESSES, EVENTS, GATEWAYS).anyMatch(kind -> kind.contains(at.getLocalName()));
    }

    /** Returns the trigger type of an event definition, e.g. {@code timer}. */
    static String trigger(Element definition) {
        return definition.getLocalName().replace(DEFINITION, "");
    }

    Element element() {
        return element;
    }

    BpmnScope scope() {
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
    boolean isTrue(String name) {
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
        return isSubProcess() && isTrue("triggeredByEvent");
    }

    boolean isCompensationHandler() {
        return isActivity() && isTrue("isForCompensation");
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
    boolean isInterrupting() {
        String name = is("boundaryEvent") ? "cancelActivity" : "isInterrupting";
        return attribute(name).isEmpty() || isTrue(name);
    }

    List<Element> definitions() {
        return definitions;
    }

    /** @param trigger e.g. {@code timer} */
    Optional<Element> definition(String trigger) {
        return definitions.stream().filter(at -> trigger(at).equals(trigger)).findFirst();
    }

    boolean hasTrigger(String trigger) {
        return definition(trigger).isPresent();
    }

    Stream<Element> children(String name) {
        return BpmnDom.children(element).filter(at -> BpmnDom.is(at, name));
    }

    List<BpmnFlow> incoming() {
        return incoming;
    }

    List<BpmnFlow> outgoing() {
        return outgoing;
    }

    Stream<BpmnNode> targets() {
        return outgoing.stream().flatMap(flow -> flow.target().stream());
    }

    /** Returns the attached events. */
    List<BpmnNode> boundaryEvents() {
        return boundaryEvents;
    }

    /** Returns the activity that this boundary event is attached to, if it is in the same scope. */
    Optional<BpmnNode> host() {
        return is("boundaryEvent") ? scope.node(attribute("attachedToRef")) : Optional.empty();
    }
}
