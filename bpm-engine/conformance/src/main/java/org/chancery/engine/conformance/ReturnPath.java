package org.chancery.engine.conformance;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.conformance.ProcessNode.Kind;

/**
 * The steps that a case repeats if a task sends it back.
 *
 * @param passed whether the case has reached a step
 */
record ReturnPath(ProcessModel model, ProcessNode target, ProcessNode source, Predicate<ProcessNode> passed) {

    /** Requires an earlier staff task in the same scope, and nothing on the way that cannot simply be repeated. */
    boolean isLawful() {
        Predicate<ProcessNode> onTheWay = node -> passed.test(node) && node != source;
        Set<String> repeated = search(List.of(target), node -> successors(node).filter(onTheWay));
        repeated.retainAll(search(
                predecessors(source).filter(onTheWay).toList(),
                node -> node == target ? Stream.empty() : predecessors(node).filter(onTheWay)));
        return target.is(Kind.USER)
                && !target.assignment().groups().isEmpty()
                && source.multiInstance().isEmpty()
                && target != source
                && repeated.contains(target.id())
                && repeated.stream().flatMap(id -> model.node(id).stream()).allMatch(ReturnPath::isRepeatable)
                && Stream.concat(repeated.stream(), Stream.of(source.id()))
                        .allMatch(id -> id.equals(target.id()) || isTargetReachableWithout(id));
    }

    /** Returns the steps that can follow the target. */
    Stream<ProcessNode> findLater() {
        return search(List.of(target), this::successors).stream()
                .filter(id -> !id.equals(target.id()))
                .flatMap(id -> model.node(id).stream());
    }

    private static boolean isRepeatable(ProcessNode node) {
        return (node.is(Kind.EXCLUSIVE)
                        || node.is(Kind.USER, Kind.RULE, Kind.TASK)
                                && node.outgoing().size() == 1)
                && node.multiInstance().isEmpty()
                && node.handlerCall()
                        .filter(call -> WithdrawalChecker.LASTING.contains(call.name())
                                || call.name().equals("setDeadline")
                                || "true".equals(call.properties().get("restart")))
                        .isEmpty();
    }

    /** If not, the target comes after that step, and only a loop leads from it to the source. */
    private boolean isTargetReachableWithout(String avoided) {
        List<ProcessNode> starts = model.nodes().values().stream()
                .filter(node -> node.is(Kind.START))
                .toList();
        return search(starts, node -> successors(node).filter(next -> !next.id().equals(avoided)))
                .contains(target.id());
    }

    private Stream<ProcessNode> successors(ProcessNode node) {
        return Stream.concat(
                node.outgoing().stream().flatMap(flow -> model.node(flow.target()).stream()),
                model.nodes().values().stream()
                        .filter(event ->
                                event.is(Kind.BOUNDARY) && event.attachedTo().equals(node.id())));
    }

    private Stream<ProcessNode> predecessors(ProcessNode node) {
        return node.is(Kind.BOUNDARY)
                ? model.node(node.attachedTo()).stream()
                : node.incoming().stream().flatMap(flow -> model.node(flow.source()).stream());
    }

    private static Set<String> search(List<ProcessNode> from, Function<ProcessNode, Stream<ProcessNode>> next) {
        Set<String> found = new HashSet<>();
        for (Deque<ProcessNode> open = new ArrayDeque<>(from); !open.isEmpty(); ) {
            ProcessNode node = open.pop();
            if (found.add(node.id())) {
                next.apply(node).forEach(open::add);
            }
        }
        return found;
    }
}
