package org.chancery.engine.operation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.model.Outline.Kind;
import org.chancery.engine.model.Outline.Step;

/**
 * An operator may have a case do again what it did, and leave out work that is broken. What a person, a rule or a clock
 * has to say stays theirs: so no move goes round a duty, and four eyes are asked for by the tasks as always.
 *
 * @param tokens where the case stands, one for each token
 * @param visited elements that it has entered
 * @param completed those that it has completed
 */
record MoveRules(Ways ways, List<String> tokens, Set<String> visited, Set<String> completed) {

    /** Where the case went from its start, or would have gone. */
    List<String> first() {
        return ways.steps().stream()
                .filter(step -> step.kind() == Kind.START && visited.contains(step.id()))
                .filter(start -> !ways.is(start.parent(), Kind.SUBPROCESS))
                .flatMap(start -> ways.after(start.id()).stream())
                .toList();
    }

    /** Elements before which some move may put a token, in file order. */
    List<String> targets() {
        return ways.steps().stream()
                .map(Step::id)
                .filter(id -> mayBegin(id, tokens))
                .filter(id -> carriedOut(List.of(id)).findAny().isEmpty())
                .toList();
    }

    /** @throws NotPermitted with the {@code element} that stands in the way */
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
        // A join counts tokens, not branches: one more would stand in for a branch that is not done.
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

    /** Work that has carried out a person's decision, and would be done again: a licence is issued, a sum is paid. */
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
