package org.chancery.console.documentation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A BPMN file with its steps numbered in flow order. */
final class Model {

    private static final int MOST_ELEMENTS = 50_000;
    private static final int MOST_STEPS = 3_000;
    private static final Pattern STEPS = Pattern.compile(
            "task|\\w+Task|subProcess|adHocSubProcess|transaction|callActivity|[a-z]\\w+Event|\\w+Gateway");

    private final List<Part> parts;
    private final Map<String, Part> byId = new HashMap<>();
    private final Map<String, List<Part>> outgoing = new HashMap<>();
    private final Map<String, List<Part>> attached = new HashMap<>();
    private final Map<String, Part> lanes = new HashMap<>();
    private final Map<Part, Integer> numbers = new HashMap<>();
    private final Map<Part, List<Part>> steps = new HashMap<>();

    /** @param before the number of steps in the service's earlier files */
    Model(String xml, int before) {
        parts = Part.read(xml).all().limit(MOST_ELEMENTS + 1L).toList();
        Unprintable.ifMoreThan(MOST_ELEMENTS, parts.size());
        parts.forEach(this::index);
        byId.remove("");
        Set<Part> seen = new HashSet<>();
        all("process").forEach(process -> {
            List<Part> ordered = new ArrayList<>();
            beginnings(process).forEach(first -> ordered.addAll(from(first, seen)));
            ordered.forEach(step -> numbers.put(step, before + numbers.size() + 1));
            steps.put(process, ordered);
        });
        Unprintable.ifMoreThan(MOST_STEPS, before + numbers.size());
    }

    private void index(Part part) {
        byId.putIfAbsent(part.id(), part);
        switch (part.kind()) {
            case "sequenceFlow" -> add(outgoing, part.get("sourceRef"), part);
            case "boundaryEvent" -> add(attached, part.get("attachedToRef"), part);
            case "lane" -> part.children("flowNodeRef").forEach(step -> lanes.put(step.text(), part));
            default -> {}
        }
    }

    private static void add(Map<String, List<Part>> lists, String key, Part part) {
        if (!key.isEmpty()) {
            lists.computeIfAbsent(key, none -> new ArrayList<>()).add(part);
        }
    }

    Stream<Part> all(String kind) {
        return parts.stream().filter(part -> part.kind().equals(kind));
    }

    Optional<Part> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    List<Part> steps(Part process) {
        return steps.get(process);
    }

    int stepCount() {
        return numbers.size();
    }

    Optional<Integer> number(Part step) {
        return Optional.ofNullable(numbers.get(step));
    }

    /** Returns the outgoing flows. If several elements share an id, only the first has any. */
    List<Part> flowsFrom(Part step) {
        return step.equals(byId.get(step.id())) ? outgoing.getOrDefault(step.id(), List.of()) : List.of();
    }

    List<Part> eventsOn(Part step) {
        return step.equals(byId.get(step.id())) ? attached.getOrDefault(step.id(), List.of()) : List.of();
    }

    Optional<Part> lane(Part step) {
        return Optional.ofNullable(lanes.get(step.id()));
    }

    /** Returns a scope's start events, then its other steps, in case no flow reaches them. */
    private static Stream<Part> beginnings(Part scope) {
        return Stream.concat(scope.children("startEvent"), scope.children().filter(Model::isStep));
    }

    private static boolean isStep(Part part) {
        return STEPS.matcher(part.kind()).matches();
    }

    /** Reverse postorder: except in loops, each step follows all its predecessors, and branches are not interleaved. */
    private List<Part> from(Part first, Set<Part> seen) {
        record Open(Part step, Iterator<Part> next) {}
        Deque<Part> ordered = new ArrayDeque<>();
        Deque<Open> path = new ArrayDeque<>();
        if (seen.add(first)) {
            path.push(new Open(first, lastFirst(first)));
        }
        while (!path.isEmpty()) {
            if (path.peek().next().hasNext()) {
                Part next = path.peek().next().next();
                if (seen.add(next)) {
                    path.push(new Open(next, lastFirst(next)));
                }
            } else {
                ordered.push(path.pop().step());
            }
        }
        return List.copyOf(ordered);
    }

    /** Returns a step's successors in reverse, because the one visited last is listed first. */
    private Iterator<Part> lastFirst(Part step) {
        List<Part> next = new ArrayList<>(flowsFrom(step).reversed().stream()
                .flatMap(flow -> find(flow.get("targetRef")).stream())
                .filter(Model::isStep)
                .toList());
        next.addAll(eventsOn(step).reversed());
        beginnings(step).forEach(next::add);
        return next.iterator();
    }
}
