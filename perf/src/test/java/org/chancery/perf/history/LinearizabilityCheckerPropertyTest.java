package org.chancery.perf.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.chancery.perf.history.CaseTaskModel.Action;
import org.chancery.perf.history.CaseTaskModel.Call;
import org.chancery.perf.history.CaseTaskModel.State;
import org.chancery.perf.history.LinearizabilityChecker.Verdict;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;

/**
 * Histories generated from concurrent work on a case are linearizable. With one response changed, the checker must
 * agree with a brute-force search.
 */
class LinearizabilityCheckerPropertyTest {

    private static final int HISTORIES = 4_000;
    private static final int OPERATIONS = 7;
    private static final List<String> PEOPLE = List.of("a", "b", "c");
    private static final List<String> RESPONSES =
            List.of("ok", "free", "held a", "held b", "held c", "done a", "done b", "done c");

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);

    @Test
    void checkerAgreesWithTryingEveryOrder() {
        Map<Boolean, Integer> found = new HashMap<>();
        for (int i = 0; i < HISTORIES; i++) {
            List<HistoryOperation<Call, String>> real = validHistory();
            assertThat(verdict(real)).as("seed %s: %s", seed, real).isEqualTo(Verdict.LINEARIZABLE);

            List<HistoryOperation<Call, String>> altered = alterOneResponse(real);
            boolean linearizable = isLinearizableByBruteForce(altered, new CaseTaskModel().initial());
            assertThat(verdict(altered))
                    .as("seed %s: %s", seed, altered)
                    .isEqualTo(linearizable ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE);
            found.merge(linearizable, 1, Integer::sum);
        }
        assertThat(found).containsOnlyKeys(true, false);
    }

    private static Verdict verdict(List<HistoryOperation<Call, String>> history) {
        return LinearizabilityChecker.check(new CaseTaskModel(), history).verdict();
    }

    private record TimedCall(String person, Call call, long called, long effective, long returned) {}

    /** Each call takes effect at one instant between invocation and response; a few never get a response. */
    private List<HistoryOperation<Call, String>> validHistory() {
        List<TimedCall> calls = new ArrayList<>();
        for (String person : PEOPLE) {
            long now = random.nextInt(5);
            for (int i = 0; i < OPERATIONS / PEOPLE.size() + 1 && calls.size() < OPERATIONS; i++) {
                long effective = now + random.nextInt(10);
                long returned = effective + random.nextInt(10);
                Action action = Action.values()[1 + random.nextInt(Action.values().length - 1)];
                calls.add(new TimedCall(person, new Call(action, person), now, effective, returned));
                now = returned + 1 + random.nextInt(5);
            }
        }
        calls.sort(Comparator.comparingLong(TimedCall::effective));
        State state = new CaseTaskModel().initial();
        List<HistoryOperation<Call, String>> history = new ArrayList<>();
        for (TimedCall timed : calls) {
            State now = state;
            String response = RESPONSES.stream()
                    .filter(candidate -> new CaseTaskModel()
                            .apply(now, timed.call, Optional.of(candidate))
                            .isPresent())
                    .findFirst()
                    .orElseThrow();
            state = new CaseTaskModel()
                    .apply(now, timed.call, Optional.of(response))
                    .orElseThrow();
            history.add(
                    random.nextInt(6) == 0
                            ? HistoryOperation.unknown(timed.person, timed.call, timed.called)
                            : new HistoryOperation<>(
                                    timed.person, timed.call, Optional.of(response), timed.called, timed.returned));
        }
        return history;
    }

    private List<HistoryOperation<Call, String>> alterOneResponse(List<HistoryOperation<Call, String>> real) {
        List<HistoryOperation<Call, String>> altered = new ArrayList<>(real);
        int index = random.nextInt(real.size());
        HistoryOperation<Call, String> was = real.get(index);
        if (was.response().isPresent()) {
            altered.set(
                    index,
                    new HistoryOperation<>(
                            was.client(),
                            was.call(),
                            Optional.of(RESPONSES.get(random.nextInt(RESPONSES.size()))),
                            was.invokedAt(),
                            was.completedAt()));
        }
        return altered;
    }

    /** Applies the definition: picks an operation that no other response precedes, then recurses on the rest. */
    private static boolean isLinearizableByBruteForce(List<HistoryOperation<Call, String>> remaining, State state) {
        if (remaining.stream().allMatch(operation -> operation.response().isEmpty())) {
            return true;
        }
        for (HistoryOperation<Call, String> first : remaining) {
            boolean mayBeFirst = remaining.stream()
                    .noneMatch(other -> other.response().isPresent() && other.completedAt() < first.invokedAt());
            Optional<State> after = new CaseTaskModel().apply(state, first.call(), first.response());
            if (mayBeFirst && after.isPresent()) {
                List<HistoryOperation<Call, String>> others = new ArrayList<>(remaining);
                others.remove(first);
                if (isLinearizableByBruteForce(others, after.get())) {
                    return true;
                }
            }
        }
        return false;
    }
}
