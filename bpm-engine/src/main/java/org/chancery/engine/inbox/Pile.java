package org.chancery.engine.inbox;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Value;
import org.chancery.engine.inbox.OpenTask.Kind;

/**
 * Some tasks of one kind. They never change, so what many ask of them is worked out once and kept side by side: to reach
 * for each of 100,000 tasks in memory takes many times as long. Thread-safe; at worst two work out the same.
 */
final class Pile {

    private record Narrowed(List<Condition> conditions, Pile left) {}

    private record Apart(long from, long until, Map<Urgency, Pile> piles) {}

    private final Kind kind;
    private final List<OpenTask> tasks;
    private volatile int[] applicants;
    private volatile int[] marks;
    private volatile String texts;
    private volatile Set<String> ids;
    private volatile Narrowed last;
    private volatile Apart apart;

    Pile(Kind kind, List<OpenTask> tasks) {
        this.kind = kind;
        this.tasks = tasks;
    }

    Kind kind() {
        return kind;
    }

    List<OpenTask> tasks() {
        return tasks;
    }

    Set<String> ids() {
        if (ids == null) {
            ids = Set.of(tasks.stream().map(open -> open.task.id()).toArray(String[]::new));
        }
        return ids;
    }

    /** False only if this person has filed none of their cases. */
    boolean mayBeOf(String personId) {
        if (applicants == null) {
            applicants = tasks.stream().mapToInt(open -> open.applicantHash).toArray();
        }
        return has(applicants, personId.hashCode());
    }

    /** False only if this is in none of their texts and ids, as {@link Search#plain} makes them. */
    boolean maySay(String plain) {
        if (texts == null) {
            texts = tasks.stream().map(open -> open.texts).collect(Collectors.joining("\n"))
                    + Search.plain(tasks.stream().map(open -> open.task.id()).collect(Collectors.joining()));
        }
        return texts.contains(plain);
    }

    /** Whether {@link #bears} can be asked without making marks first. */
    boolean isMarked() {
        if (marks == null && tasks.stream().allMatch(open -> open.marks != null)) {
            marks = tasks.stream()
                    .flatMapToInt(open -> Arrays.stream(open.marks))
                    .toArray();
        }
        return marks != null;
    }

    boolean bears(int mark) {
        return isMarked() && has(marks, mark);
    }

    static boolean has(int[] numbers, int wanted) {
        for (int number : numbers) {
            if (number == wanted) {
                return true;
            }
        }
        return false;
    }

    /** This very pile if all fit. */
    Pile where(Predicate<OpenTask> fits) {
        List<OpenTask> left = tasks.stream().filter(fits).toList();
        return left.size() == tasks.size() ? this : new Pile(kind, left);
    }

    /** The last answer is kept: a screen asks the same for its rows, its ids and its counts. */
    Pile where(List<Condition> conditions) {
        if (conditions.isEmpty()) {
            return this;
        }
        Narrowed known = last;
        if (known == null || !known.conditions().equals(conditions)) {
            known = new Narrowed(
                    conditions, where(conditions.stream().map(Pile::holds).reduce(open -> true, Predicate::and)));
            last = known;
        }
        return known.left();
    }

    /** The answers are kept until the clock changes one of them. */
    Pile where(Urgency wanted, long nowMillis) {
        Apart known = apart;
        if (known == null || nowMillis < known.from() || nowMillis > known.until()) {
            Map<Urgency, Pile> piles = new EnumMap<>(Urgency.class);
            for (Urgency urgency : Urgency.values()) {
                piles.put(urgency, where(open -> open.urgency(nowMillis) == urgency));
            }
            long until = tasks.stream()
                    .mapToLong(open -> open.steadyUntil(nowMillis))
                    .reduce(Long.MAX_VALUE, Math::min);
            known = new Apart(nowMillis, until, piles);
            apart = known;
        }
        return known.piles().get(wanted);
    }

    private static Predicate<OpenTask> holds(Condition condition) {
        Value bound = Value.of(condition.value());
        return open -> {
            Value value = open.values.get(condition.column());
            // A text is neither more nor less than a number.
            if (value == null || Double.isNaN(value.number()) != Double.isNaN(bound.number())) {
                return false;
            }
            return switch (condition.test()) {
                case IS -> value.text().equals(bound.text());
                case AT_LEAST -> value.compareTo(bound) >= 0;
                case AT_MOST -> value.compareTo(bound) <= 0;
            };
        };
    }
}
