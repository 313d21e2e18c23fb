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
 * An immutable group of tasks with the same key. Frequently queried values are computed once and stored contiguously,
 * which is many times faster than visiting 100,000 task objects. Thread-safe; a race at worst computes a value twice.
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

    /** Returns {@code false} only if the person is the applicant of none of the cases. */
    boolean mayBeOf(String personId) {
        if (applicants == null) {
            applicants = tasks.stream().mapToInt(open -> open.applicantHash).toArray();
        }
        return has(applicants, personId.hashCode());
    }

    /** Returns {@code false} only if no text or id, normalised by {@link Search#plain}, contains this text. */
    boolean maySay(String plain) {
        if (texts == null) {
            texts = tasks.stream().map(open -> open.texts).collect(Collectors.joining("\n"))
                    + Search.plain(tasks.stream().map(open -> open.task.id()).collect(Collectors.joining()));
        }
        return texts.contains(plain);
    }

    /** Returns whether all tokens are computed, as {@link #bears} requires. */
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

    /** Returns the matching tasks; this same segment if all match. */
    Pile where(Predicate<OpenTask> fits) {
        List<OpenTask> left = tasks.stream().filter(fits).toList();
        return left.size() == tasks.size() ? this : new Pile(kind, left);
    }

    /** Caches the last result, because a view uses the same conditions for its rows, ids and counts. */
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

    /** Caches the results until the urgency of a task changes. */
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
            // Text and numbers are not comparable.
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
