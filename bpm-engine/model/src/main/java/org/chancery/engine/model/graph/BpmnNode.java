package org.chancery.engine.model.graph;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** An activity, event or gateway with its connections. Compared by identity, since ids may be missing or duplicated. */
public final class BpmnNode {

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

    public static boolean isFlowNode(Element at) {
        return BpmnDom.MODEL.equals(at.getNamespaceURI())
                && Stream.of(TASKS, SUB_PROCESSES, EVENTS, GATEWAYS).anyMatch(kind -> kind.contains(at.getLocalName()));
    }

    /** Returns the trigger type of an event definition, e.g. {@code timer}. */
    public static String trigger(Element definition) {
        return definition.getLocalName().replace(DEFINITION, "");
    }

    public Element element() {
        return element;
    }

    public BpmnScope scope() {
        return scope;
    }

    public String id() {
        return attribute("id");
    }

    public String kind() {
        return element.getLocalName();
    }

    /** Returns the attribute's value, or an empty string. */
    public String attribute(String name) {
        return element.getAttribute(name).strip();
    }

    /** Returns whether a boolean attribute is present and true according to XML Schema. */
    public boolean isTrue(String name) {
        return attribute(name).equals("true") || attribute(name).equals("1");
    }

    public boolean is(String kind) {
        return kind().equals(kind);
    }

    public boolean isActivity() {
        return TASKS.contains(kind()) || isSubProcess();
    }

    public boolean isSubProcess() {
        return SUB_PROCESSES.contains(kind());
    }

    public boolean isEventSubProcess() {
        return isSubProcess() && isTrue("triggeredByEvent");
    }

    public boolean isCompensationHandler() {
        return isActivity() && isTrue("isForCompensation");
    }

    public boolean isEvent() {
        return EVENTS.contains(kind());
    }

    public boolean isGateway() {
        return GATEWAYS.contains(kind());
    }

    /** Returns whether this is a gateway that takes only one of its outgoing flows. */
    public boolean isExclusive() {
        return is("exclusiveGateway") || is("eventBasedGateway");
    }

    public boolean isMultiInstance() {
        return children("multiInstanceLoopCharacteristics").findAny().isPresent();
    }

    public boolean isThrowing() {
        return is("endEvent") || is("intermediateThrowEvent");
    }

    /** Applies to boundary events and the start events of event subprocesses. */
    public boolean isInterrupting() {
        String name = is("boundaryEvent") ? "cancelActivity" : "isInterrupting";
        return attribute(name).isEmpty() || isTrue(name);
    }

    public List<Element> definitions() {
        return definitions;
    }

    /** @param trigger e.g. {@code timer} */
    public Optional<Element> definition(String trigger) {
        return definitions.stream().filter(at -> trigger(at).equals(trigger)).findFirst();
    }

    public boolean hasTrigger(String trigger) {
        return definition(trigger).isPresent();
    }

    public Stream<Element> children(String name) {
        return BpmnDom.children(element, name);
    }

    public List<BpmnFlow> incoming() {
        return incoming;
    }

    public List<BpmnFlow> outgoing() {
        return outgoing;
    }

    public Stream<BpmnNode> targets() {
        return outgoing.stream().flatMap(flow -> flow.target().stream());
    }

    /** Returns where a token can go within the scope: along sequence flows, to boundary events and through a link. */
    public Stream<BpmnNode> successors() {
        return Stream.concat(Stream.concat(targets(), boundaryEvents.stream()), linkTarget().stream());
    }

    public Optional<String> linkName() {
        return definition("link").map(link -> link.getAttribute("name"));
    }

    /** Returns the catch event at which this link throw event continues. */
    public Optional<BpmnNode> linkTarget() {
        return linkName().filter(name -> isThrowing()).map(scope.linkTargets()::get);
    }

    /** Returns the attached events. */
    public List<BpmnNode> boundaryEvents() {
        return boundaryEvents;
    }

    /** Returns the activity that this boundary event is attached to, if it is in the same scope. */
    public Optional<BpmnNode> host() {
        return is("boundaryEvent") ? scope.node(attribute("attachedToRef")) : Optional.empty();
    }
}
