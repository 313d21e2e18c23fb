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
final class NumberedBpmnModel {

    private static final int MAX_ELEMENTS = 50_000;
    private static final int MAX_STEPS = 3_000;
    private static final Pattern STEPS = Pattern.compile(
            "task|\\w+Task|subProcess|adHocSubProcess|transaction|callActivity|[a-z]\\w+Event|\\w+Gateway");

    private final List<LenientBpmnElement> elements;
    private final Map<String, LenientBpmnElement> byId = new HashMap<>();
    private final Map<String, List<LenientBpmnElement>> outgoing = new HashMap<>();
    private final Map<String, List<LenientBpmnElement>> attached = new HashMap<>();
    private final Map<String, LenientBpmnElement> lanes = new HashMap<>();
    private final Map<LenientBpmnElement, Integer> numbers = new HashMap<>();
    private final Map<LenientBpmnElement, List<LenientBpmnElement>> steps = new HashMap<>();

    /** @param offset the number of steps in the service's earlier files */
    NumberedBpmnModel(String xml, int offset) {
        elements = LenientBpmnElement.parse(xml)
                .selfAndDescendants()
                .limit(MAX_ELEMENTS + 1L)
                .toList();
        DocumentationException.checkLimit(MAX_ELEMENTS, elements.size());
        elements.forEach(this::index);
        byId.remove("");
        Set<LenientBpmnElement> seen = new HashSet<>();
        elementsOfKind("process").forEach(process -> {
            List<LenientBpmnElement> ordered = new ArrayList<>();
            entryPoints(process).forEach(first -> ordered.addAll(traverse(first, seen)));
            ordered.forEach(step -> numbers.put(step, offset + numbers.size() + 1));
            steps.put(process, ordered);
        });
        DocumentationException.checkLimit(MAX_STEPS, offset + numbers.size());
    }

    private void index(LenientBpmnElement element) {
        byId.putIfAbsent(element.id(), element);
        switch (element.kind()) {
            case "sequenceFlow" -> add(outgoing, element.attribute("sourceRef"), element);
            case "boundaryEvent" -> add(attached, element.attribute("attachedToRef"), element);
            case "lane" -> element.children("flowNodeRef").forEach(step -> lanes.put(step.text(), element));
            default -> {}
        }
    }

    private static void add(Map<String, List<LenientBpmnElement>> lists, String key, LenientBpmnElement element) {
        if (!key.isEmpty()) {
            lists.computeIfAbsent(key, none -> new ArrayList<>()).add(element);
        }
    }

    Stream<LenientBpmnElement> elementsOfKind(String kind) {
        return elements.stream().filter(element -> element.kind().equals(kind));
    }

    Optional<LenientBpmnElement> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    List<LenientBpmnElement> steps(LenientBpmnElement process) {
        return steps.get(process);
    }

    int stepCount() {
        return numbers.size();
    }

    Optional<Integer> number(LenientBpmnElement step) {
        return Optional.ofNullable(numbers.get(step));
    }

    /** Returns the outgoing flows. If several elements share an id, only the first has any. */
    List<LenientBpmnElement> outgoingFlows(LenientBpmnElement step) {
        return step.equals(byId.get(step.id())) ? outgoing.getOrDefault(step.id(), List.of()) : List.of();
    }

    List<LenientBpmnElement> boundaryEvents(LenientBpmnElement step) {
        return step.equals(byId.get(step.id())) ? attached.getOrDefault(step.id(), List.of()) : List.of();
    }

    Optional<LenientBpmnElement> lane(LenientBpmnElement step) {
        return Optional.ofNullable(lanes.get(step.id()));
    }

    /** Returns a scope's start events, then its other steps, in case no flow reaches them. */
    private static Stream<LenientBpmnElement> entryPoints(LenientBpmnElement scope) {
        return Stream.concat(scope.children("startEvent"), scope.children().filter(NumberedBpmnModel::isStep));
    }

    private static boolean isStep(LenientBpmnElement element) {
        return STEPS.matcher(element.kind()).matches();
    }

    /** Reverse postorder: except in loops, each step follows all its predecessors, and branches are not interleaved. */
    private List<LenientBpmnElement> traverse(LenientBpmnElement first, Set<LenientBpmnElement> seen) {
        record Frame(LenientBpmnElement step, Iterator<LenientBpmnElement> next) {}
        Deque<LenientBpmnElement> ordered = new ArrayDeque<>();
        Deque<Frame> path = new ArrayDeque<>();
        if (seen.add(first)) {
            path.push(new Frame(first, successorsReversed(first)));
        }
        while (!path.isEmpty()) {
            if (path.peek().next().hasNext()) {
                LenientBpmnElement next = path.peek().next().next();
                if (seen.add(next)) {
                    path.push(new Frame(next, successorsReversed(next)));
                }
            } else {
                ordered.push(path.pop().step());
            }
        }
        return List.copyOf(ordered);
    }

    /** Returns a step's successors in reverse, because the one visited last is listed first. */
    private Iterator<LenientBpmnElement> successorsReversed(LenientBpmnElement step) {
        List<LenientBpmnElement> next = new ArrayList<>(outgoingFlows(step).reversed().stream()
                .flatMap(flow -> find(flow.attribute("targetRef")).stream())
                .filter(NumberedBpmnModel::isStep)
                .toList());
        next.addAll(boundaryEvents(step).reversed());
        entryPoints(step).forEach(next::add);
        return next.iterator();
    }
}
