package org.chancery.engine.model.lint;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.model.dom.BpmnDom;
import org.w3c.dom.Element;

/** The direct children of a process or subprocess (§8.4.8), as a graph. */
final class BpmnScope {

    private final BpmnDefinitions file;
    private final Element element;
    private final Optional<BpmnNode> owner;
    private final List<BpmnNode> nodes = new ArrayList<>();
    private final Map<String, BpmnNode> byId = new HashMap<>();
    private final List<BpmnFlow> flows = new ArrayList<>();
    private final List<BpmnNode> starts;

    /** @param owner empty for a process */
    BpmnScope(BpmnDefinitions file, Element element, Optional<BpmnNode> owner) {
        this.file = file;
        this.element = element;
        this.owner = owner;
        BpmnDom.children(element).filter(BpmnNode::isFlowNode).forEach(at -> {
            BpmnNode node = new BpmnNode(at, this);
            nodes.add(node);
            byId.putIfAbsent(node.id(), node);
        });
        starts = nodesOfKind("startEvent").toList();
        BpmnDom.children(element).filter(at -> BpmnDom.is(at, "sequenceFlow")).forEach(this::connect);
        nodesOfKind("boundaryEvent")
                .forEach(event ->
                        event.host().ifPresent(host -> host.boundaryEvents().add(event)));
    }

    private void connect(Element at) {
        BpmnFlow flow = new BpmnFlow(at, node(at.getAttribute("sourceRef")), node(at.getAttribute("targetRef")));
        flows.add(flow);
        flow.source().ifPresent(source -> source.outgoing().add(flow));
        flow.target().ifPresent(target -> target.incoming().add(flow));
    }

    BpmnDefinitions file() {
        return file;
    }

    Element element() {
        return element;
    }

    /** Returns the subprocess as a node of its enclosing scope; empty for a process. */
    Optional<BpmnNode> owner() {
        return owner;
    }

    List<BpmnNode> nodes() {
        return nodes;
    }

    List<BpmnFlow> flows() {
        return flows;
    }

    /** @param kind the element's name, e.g. {@code startEvent} */
    Stream<BpmnNode> nodesOfKind(String kind) {
        return nodes.stream().filter(node -> node.is(kind));
    }

    boolean has(String kind) {
        return nodesOfKind(kind).findAny().isPresent();
    }

    /** Finds a node in this scope only. */
    Optional<BpmnNode> node(String reference) {
        return Optional.ofNullable(byId.get(BpmnDefinitions.localId(reference)));
    }

    boolean isEventSubProcess() {
        return owner.filter(BpmnNode::isEventSubProcess).isPresent();
    }

    /** Returns whether the scope has a plain or implicit start. */
    boolean canStartWithoutTrigger() {
        return starts.isEmpty()
                || starts.stream().anyMatch(start -> start.definitions().isEmpty());
    }

    boolean isAdHoc() {
        return BpmnDom.is(element, "adHocSubProcess");
    }

    /** Returns the start events of the event subprocesses directly in this scope. */
    Stream<BpmnNode> eventSubProcessStarts() {
        return nodes.stream()
                .filter(BpmnNode::isEventSubProcess)
                .flatMap(handler -> handler.children("startEvent"))
                .flatMap(start -> file.node(start.getAttribute("id")).stream());
    }
}
