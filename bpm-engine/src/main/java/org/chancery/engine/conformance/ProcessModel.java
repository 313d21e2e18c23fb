package org.chancery.engine.conformance;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A process in a model, with its elements by id.
 *
 * @param publicFacts names of the facts disclosed in records; others are withheld
 * @param retention how long a case's personal data must be retained after it ends, if the model specifies it
 * @param exOfficio whether the office opens its cases itself, so the initiator is not an applicant
 */
public record ProcessModel(
        Node process,
        Map<String, Node> nodes,
        Set<String> publicFacts,
        Optional<Duration> retention,
        boolean exOfficio) {

    /** A node and the elements that a token would pass from there to a target, excluding the target. */
    public record Way(Node at, List<String> skipped) {}

    public Optional<Node> node(String id) {
        return Optional.ofNullable(nodes.get(id));
    }

    /** Returns whether the element is nested at any depth inside the given node. */
    boolean isInside(String id, Node outer) {
        Optional<Node> at = node(id).flatMap(node -> node(node.parent()));
        // bound the depth by the element count, in case the file is cyclic
        for (int left = nodes.size(); at.isPresent() && left > 0; left--) {
            if (at.get().id().equals(outer.id())) {
                return true;
            }
            at = node(at.get().parent());
        }
        return false;
    }

    public List<Node> within(Node scope) {
        return nodes.values().stream()
                .filter(node -> node.parent().equals(scope.id()))
                .toList();
    }

    /** Returns the start event of a process, subprocess or event subprocess. */
    public Optional<Node> start(Node scope) {
        return within(scope).stream().filter(node -> node.is(Node.Kind.START)).findFirst();
    }

    /** Returns whether this is an event subprocess that cancels the rest of its scope when it starts. */
    boolean interrupts(Node event) {
        return event.is(Node.Kind.EVENT_SUBPROCESS)
                && start(event)
                        .filter(start -> start.event().interrupting() && !start.triggeredBy(Node.Trigger.COMPENSATION))
                        .isPresent();
    }

    /** Returns the scope's compensation event subprocess, which replaces the handlers inside it. */
    Optional<Node> compensating(Node scope) {
        return within(scope).stream()
                .filter(node -> node.is(Node.Kind.EVENT_SUBPROCESS)
                        && start(node)
                                .filter(at -> at.triggeredBy(Node.Trigger.COMPENSATION))
                                .isPresent())
                .findFirst();
    }

    Optional<Node.Flow> flow(String id) {
        return nodes.values().stream()
                .flatMap(node -> node.out().stream())
                .filter(flow -> flow.id().equals(id))
                .findFirst();
    }

    /** Returns the matching link events of the given kind. */
    public List<Node> links(Node link, Node.Kind kind) {
        return nodes.values().stream()
                .filter(node -> node.is(kind)
                        && node.triggeredBy(Node.Trigger.LINK)
                        && node.parent().equals(link.parent())
                        && node.event().detail().equals(link.event().detail()))
                .toList();
    }

    /**
     * Returns the elements from which a token can reach the target, each with its shortest route. Searches
     * breadth-first against the flows, and from interrupting boundary events to their hosts.
     */
    public Map<String, Way> waysTo(Node target) {
        Map<String, Way> ways = new LinkedHashMap<>();
        Deque<Way> open = new ArrayDeque<>();
        Set<String> seen = new HashSet<>(Set.of(target.id()));
        open.add(new Way(target, List.of()));
        while (!open.isEmpty()) {
            Way way = open.poll();
            for (Node before : before(way.at())) {
                if (seen.add(before.id())) {
                    List<String> skipped = new ArrayList<>(List.of(before.id()));
                    skipped.addAll(way.skipped());
                    Way further = new Way(before, List.copyOf(skipped));
                    ways.put(before.id(), further);
                    open.add(further);
                }
            }
        }
        return ways;
    }

    private List<Node> before(Node node) {
        List<Node> before = new ArrayList<>();
        node.in().stream().map(flow -> nodes.get(flow.source())).forEach(before::add);
        if (node.is(Node.Kind.BOUNDARY) && node.event().interrupting()) {
            node(node.attachedTo()).ifPresent(before::add);
        }
        if (node.triggeredBy(Node.Trigger.LINK) && node.is(Node.Kind.CATCH)) {
            before.addAll(links(node, Node.Kind.THROW));
        }
        return before;
    }

    static ProcessModel of(
            Node process,
            Map<String, Node> nodes,
            Set<String> publicFacts,
            Optional<Duration> retention,
            boolean exOfficio) {
        return new ProcessModel(process, new HashMap<>(nodes), Set.copyOf(publicFacts), retention, exOfficio);
    }
}
