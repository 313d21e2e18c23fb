package org.chancery.engine.model.standard;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.model.Bpmn;
import org.w3c.dom.Element;

/** The direct children of a process or subprocess (§8.4.8), as a graph. */
final class Scope {

    private final Definitions file;
    private final Element element;
    private final Optional<Node> holder;
    private final List<Node> nodes = new ArrayList<>();
    private final Map<String, Node> byId = new HashMap<>();
    private final List<Flow> flows = new ArrayList<>();
    private final List<Node> starts;

    /** @param holder empty for a process */
    Scope(Definitions file, Element element, Optional<Node> holder) {
        this.file = file;
        this.element = element;
        this.holder = holder;
        Bpmn.children(element).filter(Node::isFlowNode).forEach(at -> {
            Node node = new Node(at, this);
            nodes.add(node);
            byId.putIfAbsent(node.id(), node);
        });
        starts = all("startEvent").toList();
        Bpmn.children(element).filter(at -> Bpmn.is(at, "sequenceFlow")).forEach(this::connect);
        all("boundaryEvent")
                .forEach(event -> event.host().ifPresent(host -> host.boundary().add(event)));
    }

    private void connect(Element at) {
        Flow flow = new Flow(at, node(at.getAttribute("sourceRef")), node(at.getAttribute("targetRef")));
        flows.add(flow);
        flow.source().ifPresent(source -> source.outgoing().add(flow));
        flow.target().ifPresent(target -> target.incoming().add(flow));
    }

    Definitions file() {
        return file;
    }

    Element element() {
        return element;
    }

    /** Returns the subprocess as a node of its enclosing scope; empty for a process. */
    Optional<Node> holder() {
        return holder;
    }

    List<Node> nodes() {
        return nodes;
    }

    List<Flow> flows() {
        return flows;
    }

    /** @param kind the element's name, e.g. {@code startEvent} */
    Stream<Node> all(String kind) {
        return nodes.stream().filter(node -> node.is(kind));
    }

    boolean has(String kind) {
        return all(kind).findAny().isPresent();
    }

    /** Finds a node in this scope only. */
    Optional<Node> node(String reference) {
        return Optional.ofNullable(byId.get(Definitions.local(reference)));
    }

    boolean isEventSubProcess() {
        return holder.filter(Node::isEventSubProcess).isPresent();
    }

    /** Returns whether the scope has a plain or implicit start. */
    boolean beginsUnasked() {
        return starts.isEmpty()
                || starts.stream().anyMatch(start -> start.definitions().isEmpty());
    }

    boolean isAdHoc() {
        return Bpmn.is(element, "adHocSubProcess");
    }

    /** Returns the start events of the event subprocesses directly in this scope. */
    Stream<Node> handlers() {
        return nodes.stream()
                .filter(Node::isEventSubProcess)
                .flatMap(handler -> handler.children("startEvent"))
                .flatMap(start -> file.node(start.getAttribute("id")).stream());
    }
}
