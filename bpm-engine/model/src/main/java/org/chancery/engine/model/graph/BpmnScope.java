package org.chancery.engine.model.graph;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** The direct children of a process or subprocess (§8.4.8), as a graph. */
public final class BpmnScope {

    private final BpmnDefinitions file;
    private final Element element;
    private final Optional<BpmnNode> owner;
    private final List<BpmnNode> nodes = new ArrayList<>();
    private final Map<String, BpmnNode> byId = new HashMap<>();
    private final List<BpmnFlow> flows = new ArrayList<>();
    private final Map<String, BpmnNode> linkTargets = new LinkedHashMap<>();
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
        nodesOfKind("intermediateCatchEvent")
                .forEach(event -> event.linkName().ifPresent(name -> linkTargets.putIfAbsent(name, event)));
        BpmnDom.children(element, "sequenceFlow").forEach(this::connect);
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

    public BpmnDefinitions file() {
        return file;
    }

    public Element element() {
        return element;
    }

    /** Returns the subprocess as a node of its enclosing scope; empty for a process. */
    public Optional<BpmnNode> owner() {
        return owner;
    }

    public List<BpmnNode> nodes() {
        return nodes;
    }

    public List<BpmnFlow> flows() {
        return flows;
    }

    public List<BpmnNode> starts() {
        return starts;
    }

    /** Returns the first link catch event for each name. */
    public Map<String, BpmnNode> linkTargets() {
        return linkTargets;
    }

    /** Returns the nodes of this scope and its subprocesses, in document order. */
    public Stream<BpmnNode> allNodes() {
        return BpmnDom.walk(element).skip(1).flatMap(part -> file.nodeOf(part).stream());
    }

    /** Returns the matching nodes and all nodes from which one of them is reachable. */
    public Set<BpmnNode> leadingTo(Predicate<BpmnNode> goal) {
        Map<BpmnNode, List<BpmnNode>> previous = new HashMap<>();
        nodes.forEach(node -> previous.put(node, new ArrayList<>()));
        nodes.forEach(
                node -> node.successors().forEach(next -> previous.get(next).add(node)));
        return GraphSearch.reachable(nodes.stream().filter(goal), node -> previous.get(node).stream());
    }

    /** @param kind the element's name, e.g. {@code startEvent} */
    public Stream<BpmnNode> nodesOfKind(String kind) {
        return nodes.stream().filter(node -> node.is(kind));
    }

    public boolean has(String kind) {
        return nodesOfKind(kind).findAny().isPresent();
    }

    /** Finds a node in this scope only. */
    public Optional<BpmnNode> node(String reference) {
        return Optional.ofNullable(byId.get(BpmnDefinitions.localId(reference)));
    }

    public boolean isEventSubProcess() {
        return owner.filter(BpmnNode::isEventSubProcess).isPresent();
    }

    /** Returns whether the scope has a plain or implicit start. */
    public boolean canStartWithoutTrigger() {
        return starts.isEmpty()
                || starts.stream().anyMatch(start -> start.definitions().isEmpty());
    }

    public boolean isAdHoc() {
        return BpmnDom.is(element, "adHocSubProcess");
    }

    /** Returns the start events of the event subprocesses directly in this scope. */
    public Stream<BpmnNode> eventSubProcessStarts() {
        return nodes.stream()
                .filter(BpmnNode::isEventSubProcess)
                .flatMap(handler -> handler.children("startEvent"))
                .flatMap(start -> file.node(start.getAttribute("id")).stream());
    }
}
