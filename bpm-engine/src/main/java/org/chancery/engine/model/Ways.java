package org.chancery.engine.model;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * The possible control flow of a process, ignoring conditions. Edges follow sequence flows and links, enter and leave
 * subprocesses and called processes from the same files, and lead to boundary events and event subprocesses.
 */
final class Ways {

    /** @param instead whether the token leaves the source, rather than starting a parallel branch */
    private record Way(Element to, boolean instead) {}

    /** Bounds the time and memory of one check, since edges and traversals can be quadratic in the number of steps. */
    static final class Effort {

        /** The number of steps and edges that may still be visited. */
        private int left = 2_000_000;

        private void spend(int steps) {
            left = Math.max(left - steps, -1);
            if (left < 0) {
                throw new TooIntricate();
            }
        }
    }

    /** Thrown by the constructor or a traversal when the {@link Effort} is exhausted. */
    static final class TooIntricate extends RuntimeException {

        private static final long serialVersionUID = 1;
    }

    private static final Set<String> RAISED =
            Set.of("errorEventDefinition", "escalationEventDefinition", "cancelEventDefinition");

    private final Effort effort;
    private final Map<Element, List<Way>> from = new HashMap<>();
    private final Map<String, Element> processes;
    private final List<Element> starts;

    /** @param processes all processes in the same files, by key */
    Ways(Element process, Map<String, Element> processes, Effort effort) {
        this.effort = effort;
        this.processes = processes;
        this.starts = starts(process);
        Set<Element> seen = new HashSet<>(Set.of(process));
        Deque<Element> scopes = new ArrayDeque<>(seen);
        while (!scopes.isEmpty()) {
            join(scopes.pop()).filter(seen::add).forEach(scopes::push);
        }
    }

    List<Element> starts() {
        return starts;
    }

    /** Returns the boundary events that fire independently of the step's performer: timers, messages, conditions. */
    Stream<Element> befalling(Element step) {
        return ways(step).stream().map(Way::to).filter(at -> Bpmn.is(at, "boundaryEvent") && !isRaised(at));
    }

    /** Returns the steps reachable from the sources without entering a step that matches {@code stops}. */
    SequencedSet<Element> reached(Collection<Element> sources, Predicate<Element> stops) {
        SequencedSet<Element> reached = new LinkedHashSet<>();
        Deque<Element> next = new ArrayDeque<>(sources);
        while (!next.isEmpty()) {
            Element at = next.poll();
            if (!stops.test(at) && reached.add(at)) {
                ways(at).forEach(way -> next.add(way.to()));
            }
        }
        return reached;
    }

    /** Returns the ends that a case can reach without any branch passing a step that matches the predicate. */
    List<Element> endsWithout(Predicate<Element> settles) {
        Set<Element> lastFirst = reached(starts, settles.or(Ways::isThrown)).reversed();
        Set<Element> open = new HashSet<>();
        for (boolean grown = true; grown; ) {
            grown = false;
            for (Element at : lastFirst) {
                grown |= leavesOpen(at, open) && open.add(at);
            }
        }
        return reached(starts, at -> !open.contains(at)).stream()
                .filter(this::isEnd)
                .toList();
    }

    private boolean isEnd(Element at) {
        return ways(at).stream().noneMatch(Way::instead);
    }

    /**
     * One matching branch suffices among parallel branches, but every alternative must match. An inclusive gateway is
     * optimistically treated as parallel, since its combinations depend on the conditions.
     */
    private boolean leavesOpen(Element at, Set<Element> open) {
        boolean chooses = Bpmn.is(at, "exclusiveGateway") || Bpmn.is(at, "eventBasedGateway");
        Map<Boolean, List<Element>> alone = ways(at).stream()
                .filter(Way::instead)
                .map(Way::to)
                .collect(Collectors.partitioningBy(
                        to -> chooses || Bpmn.is(to, "boundaryEvent") || Bpmn.is(to, "startEvent")));
        List<Element> together = alone.get(false);
        return isEnd(at)
                || alone.get(true).stream().anyMatch(open::contains)
                || !together.isEmpty() && open.containsAll(together);
    }

    private List<Way> ways(Element at) {
        List<Way> ways = from.getOrDefault(at, List.of());
        effort.spend(1 + ways.size());
        return ways;
    }

    private void add(Element at, Element to, boolean instead) {
        effort.spend(1);
        if (at != null && to != null) { // another rule reports dangling references
            from.computeIfAbsent(at, none -> new ArrayList<>()).add(new Way(to, instead));
        }
    }

    /**
     * Connects the steps of one scope.
     *
     * @return the scopes that they lead into
     */
    private Stream<Element> join(Element scope) {
        Map<String, Element> steps = new HashMap<>();
        within(scope).forEach(step -> steps.put(step.getAttribute("id"), step));
        List<Element> inner = new ArrayList<>();
        for (Element at : Bpmn.children(scope).toList()) {
            if (Bpmn.is(at, "sequenceFlow")) {
                Element target = steps.get(at.getAttribute("targetRef"));
                exits(steps.get(at.getAttribute("sourceRef"))).forEach(exit -> add(exit, target, true));
            } else if (Bpmn.is(at, "boundaryEvent")) {
                Element host = steps.get(at.getAttribute("attachedToRef"));
                add(host, at, interrupts(at));
                if (host != null && isRaised(at) && content(host) instanceof Element content) {
                    raising(content).forEach(event -> add(event, at, false));
                }
            } else if (Bpmn.is(at, "intermediateThrowEvent") && !link(at).isEmpty()) {
                within(scope)
                        .filter(other -> Bpmn.is(other, "intermediateCatchEvent")
                                && link(other).equals(link(at)))
                        .forEach(other -> add(at, other, true));
            } else if (content(at) instanceof Element content) {
                inner.add(content);
                boolean byEvent = at.getAttribute("triggeredByEvent").equals("true");
                for (Element start : starts(content)) {
                    (byEvent ? starts(scope) : List.of(at))
                            .forEach(entry -> add(entry, start, !byEvent || interrupts(start)));
                }
            }
        }
        return inner.stream();
    }

    /** Returns where a step's outgoing flows start: at the end events of its inner scope, or at the step itself. */
    private Stream<Element> exits(Element step) {
        return step != null && content(step) instanceof Element content
                ? within(content).filter(at -> Bpmn.is(at, "endEvent") && !isThrown(at))
                : Stream.of(step);
    }

    /** Returns the events in a scope, at any depth, that throw an error, escalation or cancellation. */
    private Stream<Element> raising(Element scope) {
        return within(scope).flatMap(at -> {
            boolean throwing = Bpmn.is(at, "endEvent") || Bpmn.is(at, "intermediateThrowEvent");
            return throwing ? Stream.of(at).filter(Ways::isRaised) : content(at) == at ? raising(at) : Stream.empty();
        });
    }

    private static boolean isRaised(Element event) {
        return Bpmn.children(event).anyMatch(kind -> RAISED.contains(kind.getLocalName()));
    }

    private Stream<Element> within(Element scope) {
        List<Element> all = Bpmn.children(scope).toList();
        effort.spend(all.size());
        return all.stream();
    }

    /** Returns the scope that a step contains or calls; {@code null} if there is none in these files. */
    private Element content(Element step) {
        if (Bpmn.is(step, "callActivity")) {
            return processes.get(step.getAttribute("calledElement"));
        }
        return Bpmn.is(step, "subProcess") || Bpmn.is(step, "transaction") ? step : null;
    }

    /** Such an end event continues at its catch event, which has its own edge. */
    private static boolean isThrown(Element end) {
        return Bpmn.is(end, "endEvent")
                && !Bpmn.is((Element) end.getParentNode(), "process")
                && Bpmn.children(end)
                        .anyMatch(kind ->
                                Bpmn.is(kind, "errorEventDefinition") || Bpmn.is(kind, "cancelEventDefinition"));
    }

    private static boolean interrupts(Element event) {
        return !event.getAttribute("cancelActivity").equals("false")
                && !event.getAttribute("isInterrupting").equals("false")
                && Bpmn.children(event).noneMatch(kind -> Bpmn.is(kind, "compensateEventDefinition"));
    }

    private static String link(Element event) {
        return Bpmn.children(event)
                .filter(kind -> Bpmn.is(kind, "linkEventDefinition"))
                .map(kind -> kind.getAttribute("name"))
                .findFirst()
                .orElse("");
    }

    private List<Element> starts(Element scope) {
        return within(scope).filter(at -> Bpmn.is(at, "startEvent")).toList();
    }
}
