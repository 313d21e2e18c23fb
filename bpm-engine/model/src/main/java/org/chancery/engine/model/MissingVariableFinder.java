package org.chancery.engine.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.model.DataFlowGraph.Kind;
import org.chancery.engine.model.DataFlowGraph.NodePoints;
import org.chancery.engine.model.DataFlowGraph.Point;
import org.chancery.engine.model.DataFlowGraph.Read;
import org.chancery.engine.model.DataFlowGraph.Variable;
import org.chancery.engine.model.DataFlowGraph.Write;
import org.chancery.engine.model.MigrationAnalyzer.Position;
import org.chancery.engine.model.MigrationAnalyzer.Token;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.GraphSearch;

/**
 * Applies the rule of {@link DataFlowRule} from the position of a running case, instead of from the start: a step may
 * read only what the case has, or what is set on every path from its tokens.
 */
final class MissingVariableFinder {

    private final DataFlowGraph graph;
    private final Map<String, List<Write>> writes;

    MissingVariableFinder(DataFlowRule.Analysis analysis, ParsedDeployment.Process process) {
        graph = DataFlowBuilder.build(analysis, process);
        writes = graph.points().stream()
                .flatMap(point -> point.writes().stream())
                .collect(Collectors.groupingBy(write -> write.variable().name()));
    }

    /**
     * Returns the ids of the elements that may read a value which is missing, or has a type that they cannot use.
     *
     * @param origin the version that has set the case's variables
     */
    Stream<String> findReaders(Position position, Map<String, BpmnNode> nodes, MissingVariableFinder origin) {
        List<Point> starts = position.tokens().stream()
                .flatMap(token -> startsOf(token, nodes.get(token.element())))
                .toList();
        Map<Point, Set<Point>> awaited = new HashMap<>();
        return graph.reads().entrySet().stream().flatMap(entry -> {
            Variable variable = entry.getKey();
            boolean present = position.variables().contains(variable.name())
                    || variable.scope() == Variable.CASE && position.fields().contains(variable.name());
            List<Read> failing = entry.getValue().stream()
                    .filter(read ->
                            present ? origin.neverFits(read) : !read.input().mayBeUnset())
                    .toList();
            Set<Point> unchanged = failing.isEmpty() ? Set.of() : reachWithoutWriting(variable, starts, awaited);
            return failing.stream()
                    .filter(read -> unchanged.contains(read.point()))
                    .map(read -> stepOf(read, nodes));
        });
    }

    private boolean neverFits(Read read) {
        List<Write> all = writes.getOrDefault(read.variable().name(), List.of());
        return !all.isEmpty()
                && all.stream()
                        .noneMatch(write -> write.type().fits(read.input().type()));
    }

    /** A condition is reported at the element that its flow leaves, since flows seldom have names. */
    private static String stepOf(Read read, Map<String, BpmnNode> nodes) {
        String source = read.site().element().getAttribute("sourceRef");
        return nodes.containsKey(source) ? source : BpmnDom.idOf(read.site().element());
    }

    /** Returns the token's own point, and those from which the events of the scopes around it continue. */
    private Stream<Point> startsOf(Token token, BpmnNode node) {
        NodePoints own = graph.pointsOf(node);
        Point at = switch (token.phase()) {
            case BEFORE -> own.entry();
            case INSIDE -> node.isGateway() && !node.isExclusive() ? own.entry() : own.ready();
            case AFTER -> own.done();
        };
        Stream.Builder<Point> starts = Stream.<Point>builder().add(at);
        for (Optional<BpmnNode> inner = Optional.of(node);
                inner.isPresent();
                inner = inner.get().scope().owner()) {
            starts.add(graph.startOf(inner.get().scope()));
            inner.get()
                    .scope()
                    .owner()
                    .filter(owner -> !owner.isEventSubProcess())
                    .ifPresent(owner -> starts.add(graph.pointsOf(owner).attached()));
        }
        return starts.build();
    }

    /**
     * Returns the points that the case can reach before anything sets the variable.
     *
     * @param awaited caches the predecessors of each join that a token can still reach
     */
    private Set<Point> reachWithoutWriting(Variable variable, List<Point> starts, Map<Point, Set<Point>> awaited) {
        Map<Point, Set<Point>> arrived = new HashMap<>();
        Stream<Point> free = starts.stream()
                .filter(point -> point.kind() != Kind.JOIN
                        || awaited.computeIfAbsent(point, join -> findAwaited(join, starts))
                                .isEmpty());
        return GraphSearch.reachable(free, point -> {
            boolean sets = point.kind() == Kind.UNKNOWN
                    || point.kind() == Kind.EMPTY_LOOP
                    || point.writes().stream()
                            .anyMatch(write -> write.variable().equals(variable));
            return point.next().stream().filter(next -> !sets).filter(next -> {
                if (next.kind() != Kind.JOIN) {
                    return true;
                }
                Set<Point> branches = arrived.computeIfAbsent(next, first -> new HashSet<>());
                branches.add(point);
                return branches.containsAll(awaited.computeIfAbsent(next, join -> findAwaited(join, starts)));
            });
        });
    }

    private static Set<Point> findAwaited(Point join, List<Point> starts) {
        Set<Point> live = GraphSearch.reachable(
                starts.stream().filter(point -> point != join),
                point -> point.next().stream().filter(next -> next != join));
        return join.previous().stream().filter(live::contains).collect(Collectors.toSet());
    }
}
