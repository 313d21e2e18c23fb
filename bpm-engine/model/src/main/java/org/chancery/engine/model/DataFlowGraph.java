package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.expression.ExpressionSignature;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.model.graph.GraphSearch;
import org.chancery.engine.spi.expression.StaticType;
import org.w3c.dom.Element;

/** The reads and writes of variables in a case, in the order in which they can happen. Not thread-safe. */
final class DataFlowGraph {

    /** The cost of a point in steps of a search, so that the budget also bounds memory. */
    private static final int POINT_COST = 30;

    /** @param scope identifies where the variable lives; {@link #CASE} for a personal field */
    record Variable(Object scope, String name) {
        static final Object CASE = new Object();
    }

    /** An expression, and the element at which findings about it are reported. */
    record Site(ModelFile file, Element element, String expression) {}

    /** @param inClear whether the result is stored or sent without encryption */
    record Read(Point point, Site site, Variable variable, ExpressionSignature.Input input, boolean inClear) {}

    enum Trait {
        /** A form field that may be left empty. */
        OPTIONAL,
        PERSONAL,
        /** A person or another system supplies the value. */
        ENTERED,
        /** An entered value that is one of a few options. */
        CHOSEN,
        /** The value is that of its one source. */
        COPY,
        /** A checked fact, which does not inherit the privacy of its sources. */
        PUBLISHED
    }

    record Write(Variable variable, StaticType type, List<Variable> sources, Set<Trait> traits) {}

    enum Kind {
        /** Follows any one of its predecessors. */
        STEP,
        /** Follows all of its predecessors. */
        JOIN,
        /** The start of the case, where nothing is set. */
        START,
        /** The border between two processes, which only personal fields cross. */
        BORDER,
        /** Code or a caller that may set anything. */
        UNKNOWN,
        /** The way past an activity that may have no instances. */
        EMPTY_LOOP
    }

    /**
     * One place in a case at which a step of a process runs.
     *
     * @param inputs what its template or worker reads
     */
    record StepRun(String process, Element element, Point ready, Point done, List<Variable> inputs) {}

    /**
     * The moments at which a token can wait at a node.
     *
     * @param ready after its input parameters are set
     * @param attached from which its boundary events continue
     */
    record NodePoints(Point entry, Point ready, Point attached, Point done) {}

    /** A moment in a case. Its reads precede its writes. Compared by identity. */
    static final class Point {
        private final Kind kind;
        private final List<Point> previous = new ArrayList<>(1);
        private final List<Point> next = new ArrayList<>(1);
        private final Map<Variable, Write> writes = new HashMap<>(2);

        private Point(Kind kind) {
            this.kind = kind;
        }

        void follow(Point before) {
            previous.add(before);
            before.next.add(this);
        }

        /** Notes that a case passes this point only once something else has set the variable. */
        void assumeSet(Variable variable) {
            writes.put(variable, new Write(variable, StaticType.ANY, List.of(), Set.of()));
        }

        Kind kind() {
            return kind;
        }

        List<Point> previous() {
            return previous;
        }

        List<Point> next() {
            return next;
        }

        Collection<Write> writes() {
            return writes.values();
        }

        private boolean clears(Variable variable) {
            return kind == Kind.START || kind == Kind.BORDER && variable.scope() != Variable.CASE;
        }
    }

    private final ReachabilityGraph.Budget budget;
    private final List<Point> points = new ArrayList<>();
    private final Map<Variable, List<Read>> reads = new LinkedHashMap<>();
    private final Map<Variable, List<Write>> writes = new HashMap<>();

    private final Map<BpmnNode, NodePoints> nodes = new HashMap<>();
    private final Map<BpmnScope, Point> scopeStarts = new HashMap<>();
    private final List<StepRun> runs = new ArrayList<>();
    private final Map<String, ParsedDeployment.Process> processes = new LinkedHashMap<>();
    private final Map<Variable, List<Variable>> collections = new HashMap<>();

    DataFlowGraph(ReachabilityGraph.Budget budget) {
        this.budget = budget;
    }

    ReachabilityGraph.Budget budget() {
        return budget;
    }

    Point add(Kind kind, Point... previous) {
        budget.spend(POINT_COST);
        Point point = new Point(kind);
        Stream.of(previous).forEach(point::follow);
        points.add(point);
        return point;
    }

    void add(Read read) {
        budget.spend(POINT_COST);
        reads.computeIfAbsent(read.variable(), first -> new ArrayList<>()).add(read);
    }

    void add(Point point, Write write) {
        budget.spend(POINT_COST);
        point.writes.put(write.variable(), write);
        writes.computeIfAbsent(write.variable(), first -> new ArrayList<>()).add(write);
    }

    void add(StepRun run) {
        runs.add(run);
    }

    void add(BpmnNode node, NodePoints points) {
        nodes.put(node, points);
    }

    /** @param started the point from which the scope's event subprocesses continue */
    void add(BpmnScope scope, Point started) {
        scopeStarts.put(scope, started);
    }

    /** For a node of the case's own process, which is in the graph only once. */
    NodePoints pointsOf(BpmnNode node) {
        return nodes.get(node);
    }

    Point startOf(BpmnScope scope) {
        return scopeStarts.get(scope);
    }

    void add(ParsedDeployment.Process process) {
        processes.put(process.key(), process);
    }

    /** Returns the case's own process and those that it calls, by key. */
    Map<String, ParsedDeployment.Process> processes() {
        return processes;
    }

    Set<Variable> writtenVariables() {
        return writes.keySet();
    }

    /** Notes that a loop takes a variable's values from a collection. */
    void addItem(Variable item, List<Variable> collection) {
        collections.put(item, collection);
    }

    List<StepRun> runs() {
        return runs;
    }

    List<Point> points() {
        return points;
    }

    /** Returns the writes of these variables, and of all from which they may derive. */
    List<Write> findAllWrites(List<Variable> variables) {
        return findAllWrites(variables, Write::sources);
    }

    /** @param sourcesOf returns the variables from which a write derives */
    List<Write> findAllWrites(List<Variable> variables, Function<Write, List<Variable>> sourcesOf) {
        Function<Variable, Stream<Write>> writesOf = target -> writes.getOrDefault(target, List.of()).stream();
        return GraphSearch.reachable(
                        variables.stream(),
                        target -> Stream.concat(
                                collections.getOrDefault(target, List.of()).stream(),
                                writesOf.apply(target).flatMap(write -> {
                                    List<Variable> sources = sourcesOf.apply(write);
                                    budget.spend(1 + sources.size());
                                    return sources.stream();
                                })))
                .stream()
                .flatMap(writesOf)
                .toList();
    }

    Map<Variable, List<Read>> reads() {
        return reads;
    }

    boolean isWritten(Variable variable) {
        return writes.containsKey(variable);
    }

    /**
     * Returns the points that a case can reach while the variable is not set.
     *
     * @param trusted the kinds of points that are assumed to set it
     */
    Set<Point> findUnset(Variable variable, Set<Kind> trusted) {
        budget.spend(points.size());
        Map<Point, Integer> arrivals = new HashMap<>();
        return GraphSearch.reachable(points.stream().filter(point -> point.clears(variable)), point -> {
            budget.spend(point.next.size());
            return point.writes.containsKey(variable) || trusted.contains(point.kind)
                    ? Stream.empty()
                    : point.next.stream()
                            .filter(next -> next.kind != Kind.JOIN
                                    || arrivals.merge(next, 1, Integer::sum) == next.previous.size());
        });
    }

    /** Returns the writes whose value a read can see, also through copies. */
    List<Write> findOrigins(Read read) {
        record Visit(Point point, Variable variable) {}
        List<Write> origins = new ArrayList<>();
        GraphSearch.reachable(read.point().previous.stream().map(point -> new Visit(point, read.variable())), visit -> {
            budget.spend(1 + visit.point.previous.size());
            Write write = visit.point.writes.get(visit.variable);
            if (write != null && !write.traits().contains(Trait.COPY)) {
                origins.add(write);
                return Stream.empty();
            }
            Variable source = write == null ? visit.variable : write.sources().getFirst();
            return write == null && visit.point.clears(source)
                    ? Stream.empty()
                    : visit.point.previous.stream().map(point -> new Visit(point, source));
        });
        return origins;
    }

    /** Returns a personal field from which the variable may derive, in any order of parallel steps. */
    Optional<Variable> findPersonalSource(Variable variable) {
        Function<Variable, Stream<Write>> writesOf = target -> writes.getOrDefault(target, List.of()).stream();
        return GraphSearch.reachable(
                        Stream.of(variable),
                        target -> writesOf.apply(target).flatMap(write -> {
                            budget.spend(1 + write.sources().size());
                            boolean published = write.traits().contains(Trait.PUBLISHED)
                                    && (!write.traits().contains(Trait.COPY)
                                            || writesOf.apply(write.sources().getFirst())
                                                    .allMatch(source ->
                                                            source.type().fits(StaticType.BOOLEAN)));
                            return published ? Stream.empty() : write.sources().stream();
                        }))
                .stream()
                .filter(source ->
                        writesOf.apply(source).anyMatch(write -> write.traits().contains(Trait.PERSONAL)))
                .findFirst();
    }
}
