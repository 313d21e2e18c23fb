package org.chancery.perf.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.chancery.perf.history.CaseTask.Act;
import org.chancery.perf.history.CaseTask.Call;
import org.chancery.perf.history.CaseTask.State;
import org.chancery.perf.history.Linearizability.Verdict;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;

/**
 * Histories generated from concurrent work on a case are linearizable. With one response changed, the checker must
 * agree with a brute-force search.
 */
class LinearizabilityPropertyTest {

    private static final int HISTORIES = 4_000;
    private static final int OPERATIONS = 7;
    private static final List<String> PEOPLE = List.of("a", "b", "c");
    private static final List<String> ANSWERS =
            List.of("ok", "free", "held a", "held b", "held c", "done a", "done b", "done c");

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);

    @Test
    void theCheckerAgreesWithTryingEveryOrder() {
        Map<Boolean, Integer> found = new HashMap<>();
        for (int i = 0; i < HISTORIES; i++) {
            List<Operation<Call, String>> real = real();
            assertThat(verdict(real)).as("seed %s: %s", seed, real).isEqualTo(Verdict.LINEARIZABLE);

            List<Operation<Call, String>> altered = altered(real);
            boolean linearizable = anyOrder(altered, new CaseTask().initial());
            assertThat(verdict(altered))
                    .as("seed %s: %s", seed, altered)
                    .isEqualTo(linearizable ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE);
            found.merge(linearizable, 1, Integer::sum);
        }
        assertThat(found).containsOnlyKeys(true, false);
    }

    private static Verdict verdict(List<Operation<Call, String>> history) {
        return Linearizability.check(new CaseTask(), history).verdict();
    }

    private record Moment(String person, Call call, long called, long happened, long answered) {}

    /** Each call takes effect at one instant between invocation and response; a few never get a response. */
    private List<Operation<Call, String>> real() {
        List<Moment> moments = new ArrayList<>();
        for (String person : PEOPLE) {
            long now = random.nextInt(5);
            for (int i = 0; i < OPERATIONS / PEOPLE.size() + 1 && moments.size() < OPERATIONS; i++) {
                long happened = now + random.nextInt(10);
                long answered = happened + random.nextInt(10);
                Act act = Act.values()[1 + random.nextInt(Act.values().length - 1)];
                moments.add(new Moment(person, new Call(act, person), now, happened, answered));
                now = answered + 1 + random.nextInt(5);
            }
        }
        moments.sort(Comparator.comparingLong(Moment::happened));
        State state = new CaseTask().initial();
        List<Operation<Call, String>> history = new ArrayList<>();
        for (Moment moment : moments) {
            State now = state;
            String answer = ANSWERS.stream()
                    .filter(told -> new CaseTask()
                            .after(now, moment.call, Optional.of(told))
                            .isPresent())
                    .findFirst()
                    .orElseThrow();
            state = new CaseTask().after(now, moment.call, Optional.of(answer)).orElseThrow();
            history.add(
                    random.nextInt(6) == 0
                            ? Operation.unknown(moment.person, moment.call, moment.called)
                            : new Operation<>(
                                    moment.person, moment.call, Optional.of(answer), moment.called, moment.answered));
        }
        return history;
    }

    private List<Operation<Call, String>> altered(List<Operation<Call, String>> real) {
        List<Operation<Call, String>> altered = new ArrayList<>(real);
        int place = random.nextInt(real.size());
        Operation<Call, String> was = real.get(place);
        if (was.answer().isPresent()) {
            altered.set(
                    place,
                    new Operation<>(
                            was.client(),
                            was.call(),
                            Optional.of(ANSWERS.get(random.nextInt(ANSWERS.size()))),
                            was.called(),
                            was.answered()));
        }
        return altered;
    }

    /** Applies the definition: picks an operation that no other response precedes, then recurses on the rest. */
    private static boolean anyOrder(List<Operation<Call, String>> left, State state) {
        if (left.stream().allMatch(operation -> operation.answer().isEmpty())) {
            return true;
        }
        for (Operation<Call, String> first : left) {
            boolean mayBeFirst =
                    left.stream().noneMatch(other -> other.answer().isPresent() && other.answered() < first.called());
            Optional<State> after = new CaseTask().after(state, first.call(), first.answer());
            if (mayBeFirst && after.isPresent()) {
                List<Operation<Call, String>> others = new ArrayList<>(left);
                others.remove(first);
                if (anyOrder(others, after.get())) {
                    return true;
                }
            }
        }
        return false;
    }
}
