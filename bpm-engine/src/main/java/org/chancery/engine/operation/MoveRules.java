package org.chancery.engine.operation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.model.Outline.Kind;
import org.chancery.engine.model.Outline.Step;

/**
 * Validates manual modifications of a case. An operator may repeat steps and skip broken automated tasks, but may not
 * skip user tasks, decisions or timers. The tasks still enforce the four-eyes principle.
 *
 * @param tokens the current element of each token
 * @param visited the elements that the case has entered
 * @param completed the elements that it has completed
 */
record MoveRules(Ways ways, List<String> tokens, Set<String> visited, Set<String> completed) {

    /** Returns the successors of the start event that the case used. */
    List<String> first() {
        return ways.steps().stream()
                .filter(step -> step.kind() == Kind.START && visited.contains(step.id()))
                .filter(start -> !ways.is(start.parent(), Kind.SUBPROCESS))
                .flatMap(start -> ways.after(start.id()).stream())
                .toList();
    }

    /** Returns the elements before which a token may be started, in file order. */
    List<String> targets() {
        return ways.steps().stream()
                .map(Step::id)
                .filter(id -> mayBegin(id, tokens))
                .filter(id -> carriedOut(List.of(id)).findAny().isEmpty())
                .toList();
    }

    /** @throws NotPermitted with the {@code element} that prevents the modification */
    void check(List<String> cancel, List<String> begin) {
        List<String> gone = tokens.stream().filter(cancel::contains).toList();
        List<String> staying =
                tokens.stream().filter(token -> !cancel.contains(token)).toList();
        List<String> after = Stream.concat(staying.stream(), begin.stream()).toList();
        if (gone.isEmpty() && begin.isEmpty() || !tokens.containsAll(cancel)) {
            throw new NotPermitted("operation.no-move", Map.of());
        }
        if (after.isEmpty()) {
            throw new NotPermitted("operation.would-end", Map.of());
        }
        refuse("operation.out-of-reach", begin.stream().filter(id -> !mayBegin(id, gone)));
        refuse("operation.carried-out", carriedOut(begin));
        Set<String> still = ways.forward(after);
        refuse("operation.passes-duty", ways.owed(tokens).stream().filter(id -> !still.contains(id)));
        Set<String> anew = ways.forward(begin);
        refuse("operation.doubles", staying.stream().filter(id -> anew.contains(id) && !ways.isJoin(id)));
        refuse("operation.doubles", begin.stream().filter(id -> !ways.isJoin(id) && leading(begin, id) > 1));
        // A join counts tokens, not branches, so an extra token would replace an unfinished branch.
        refuse(
                "operation.doubles",
                anew.stream()
                        .filter(join -> ways.isJoin(join) && leading(begin, join) > leading(gone, join))
                        .filter(join -> leading(after, join) > 1 || !anew.containsAll(ways.before(join))));
        refuse(
                "operation.strands",
                ways.forward(staying).stream()
                        .filter(join -> ways.isJoin(join) && leading(gone, join) > 0 && !anew.contains(join)));
    }

    /**
     * Returns the automated tasks that executed a human decision and would run again, such as issuing a licence or
     * paying.
     */
    private Stream<String> carriedOut(List<String> begin) {
        Set<String> ahead = ways.forward(tokens);
        Set<String> decided = ways.forward(
                completed.stream().filter(id -> ways.is(id, Kind.TASK)).toList());
        return ways.forward(begin).stream()
                .filter(id -> ways.is(id, Kind.WORK) && completed.contains(id))
                .filter(id -> decided.contains(id) && !ahead.contains(id));
    }

    private boolean mayBegin(String id, List<String> gone) {
        if (!ways.is(id, Kind.values()) || ways.is(id, Kind.START, Kind.BOUNDARY, Kind.LINK)) {
            return false;
        }
        List<String> others = tokens.stream().filter(token -> !token.equals(id)).toList();
        boolean behind = ways.forward(List.of(id)).stream().anyMatch(tokens::contains);
        if (ways.forward(others).contains(id) || !behind && ways.ever(others).contains(id)) {
            return gone.stream()
                    .anyMatch(token ->
                            !token.equals(id) && ways.byLeavingOutWork(token).contains(id));
        }
        return (visited.contains(id) || tokens.contains(id) || first().contains(id))
                && !ways.isJoin(id)
                && !ways.is(id, Kind.END);
    }

    private long leading(List<String> some, String to) {
        return some.stream()
                .filter(token -> ways.forward(List.of(token)).contains(to))
                .count();
    }

    private static void refuse(String code, Stream<String> elements) {
        elements.findFirst().ifPresent(element -> {
            throw new NotPermitted(code, Map.of("element", element));
        });
    }
}
