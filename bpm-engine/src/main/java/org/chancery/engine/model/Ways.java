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
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * Where a case may go from each step of a process, whatever its conditions say: along flows and links, into subprocesses
 * and the processes of the same files that it calls and out again, and to the events that wait beside a step.
 */
final class Ways {

    /** @param instead whether the case leaves the step by it, rather than going there besides */
    private record Way(Element to, boolean instead) {}

    private final Map<Element, List<Way>> from = new HashMap<>();
    private final Map<String, Element> processes;
    private final List<Element> starts;

    /** @param processes all of the same files, by their keys */
    Ways(Element process, Map<String, Element> processes) {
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

    /** All that can be reached from these steps without going through one that {@code stops}; those are left out. */
    Set<Element> reached(Collection<Element> sources, Predicate<Element> stops) {
        Set<Element> reached = new LinkedHashSet<>();
        Deque<Element> next = new ArrayDeque<>(sources);
        while (!next.isEmpty()) {
            Element at = next.poll();
            if (!stops.test(at) && reached.add(at)) {
                ways(at).forEach(way -> next.add(way.to()));
            }
        }
        return reached;
    }

    /** The ends at which a case can stop although no branch of it has passed a step that {@code settles}. */
    List<Element> endsWithout(Predicate<Element> settles) {
        Set<Element> before = reached(starts, settles.or(Ways::isThrown));
        Set<Element> open = new HashSet<>();
        for (boolean grown = true; grown; ) {
            grown = open.addAll(before.stream().filter(at -> leavesOpen(at, open)).toList());
        }
        return reached(starts, at -> !open.contains(at)).stream()
                .filter(this::isEnd)
                .toList();
    }

    private boolean isEnd(Element at) {
        return ways(at).stream().noneMatch(Way::instead);
    }

    /**
     * Of parallel branches one is enough to settle a case; of alternatives each has to. Which branches of an inclusive
     * gateway go together only its conditions know, so it is given the benefit of the doubt.
     */
    private boolean leavesOpen(Element at, Set<Element> open) {
        Stream<Element> next = ways(at).stream().filter(Way::instead).map(Way::to);
        boolean forks = Bpmn.is(at, "parallelGateway") || Bpmn.is(at, "inclusiveGateway");
        return isEnd(at) || (forks ? next.allMatch(open::contains) : next.anyMatch(open::contains));
    }

    private List<Way> ways(Element at) {
        return from.getOrDefault(at, List.of());
    }

    private void add(Element at, Element to, boolean instead) {
        if (at != null && to != null) { // a reference that leads nowhere is another rule's
            from.computeIfAbsent(at, none -> new ArrayList<>()).add(new Way(to, instead));
        }
    }

    /** Joins the steps of one scope. @return the scopes that they lead into */
    private Stream<Element> join(Element scope) {
        Map<String, Element> steps = new HashMap<>();
        Bpmn.children(scope).forEach(step -> steps.put(step.getAttribute("id"), step));
        List<Element> inner = new ArrayList<>();
        for (Element at : Bpmn.children(scope).toList()) {
            if (Bpmn.is(at, "sequenceFlow")) {
                Element target = steps.get(at.getAttribute("targetRef"));
                exits(steps.get(at.getAttribute("sourceRef"))).forEach(exit -> add(exit, target, true));
            } else if (Bpmn.is(at, "boundaryEvent")) {
                add(steps.get(at.getAttribute("attachedToRef")), at, interrupts(at));
            } else if (Bpmn.is(at, "intermediateThrowEvent") && !link(at).isEmpty()) {
                steps.values().stream()
                        .filter(other -> Bpmn.is(other, "intermediateCatchEvent") && link(other).equals(link(at)))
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

    /** Where the flows that leave a step begin: at the ends of what it holds, or at the step itself. */
    private Stream<Element> exits(Element step) {
        return step != null && content(step) instanceof Element content
                ? Bpmn.children(content).filter(at -> Bpmn.is(at, "endEvent") && !isThrown(at))
                : Stream.of(step);
    }

    /** The scope that a step holds or calls; null if there is none among these files. */
    private Element content(Element step) {
        if (Bpmn.is(step, "callActivity")) {
            return processes.get(step.getAttribute("calledElement"));
        }
        return Bpmn.is(step, "subProcess") || Bpmn.is(step, "transaction") ? step : null;
    }

    /** Such an end goes on where it is caught, to which there is a way of its own. */
    private static boolean isThrown(Element end) {
        return Bpmn.is(end, "endEvent")
                && !Bpmn.is((Element) end.getParentNode(), "process")
                && Bpmn.children(end)
                        .anyMatch(kind -> Bpmn.is(kind, "errorEventDefinition") || Bpmn.is(kind, "cancelEventDefinition"));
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

    private static List<Element> starts(Element scope) {
        return Bpmn.children(scope).filter(at -> Bpmn.is(at, "startEvent")).toList();
    }
}
