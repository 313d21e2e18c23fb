package org.chancery.engine;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Provides a user's task inbox: lists, filters, search, the next task and bulk operations (ADR 0031).
 *
 * <p>Lists contain only open tasks available to the user or to a colleague they substitute for. They reflect everything
 * committed on this node before the call. Commands are subject to the same checks as in {@link Tasks}.
 */
public interface Inboxes {

    /** Maximum number of saved filters per user. */
    int MOST_SAVED = 20;

    /** Maximum length of a saved filter's name, in characters. */
    int LONGEST_NAME = 60;

    /** Maximum number of cases returned by a search. */
    int MOST_FOUND = 20;

    /** @param offset the number of rows to skip */
    Page page(Actor actor, Filter filter, Sort sort, int offset, int limit);

    /** Returns the exact number of tasks matching each filter. */
    List<Integer> counts(Actor actor, List<Filter> filters);

    /** Returns the ids of all matching tasks, from which the UI detects added and removed tasks. */
    TaskIds ids(Actor actor, Filter filter);

    /** Returns those of the given tasks that are open and visible to the user, in no particular order. */
    List<Row> rows(Actor actor, Set<String> taskIds);

    /**
     * Searches the cases that the user may open, newest first, including ended ones and those handled by others.
     * Matches a case number, a process instance or task id, or the whole value of a public text field visible to the
     * user; never a personal field. Ignores spaces, hyphens, letter case and character width.
     *
     * @return at most {@link #MOST_FOUND} cases, from the newest 500 matches in each shard
     */
    List<Cases.Summary> cases(Actor actor, String search);

    /** Returns the filter and sort options that currently apply to the user's tasks. */
    Choices choices(Actor actor);

    /**
     * Claims the first task in {@link Sort#URGENCY} order that is unassigned or already the user's. Concurrent callers
     * get different tasks. Tasks that the user may not claim are skipped.
     *
     * @param except id of a task to skip, such as the one currently open; empty for none
     * @return empty if no task is available
     */
    default Optional<Next> next(Actor actor, Filter filter, String except) {
        return NextTask.take(this, actor, filter, except);
    }

    /** Returns whether a task is open, available to the user and not excluded by separation of duties. */
    boolean mayTake(Actor actor, String taskId);

    /**
     * Changes a task's assignee using {@link Tasks#claim}, {@link Tasks#release}, {@link Duties#assign} or
     * {@link Duties#delegate}, with the same errors. A {@link Bulk} is a sequence of moves.
     *
     * @throws EngineException.AlreadyDone if the current assignee is not the one that the move expects
     */
    @Changes
    void move(Actor actor, Move move);

    /**
     * Runs all checks of {@link #move} without changing anything. Works on any node.
     *
     * @throws EngineException the error that the move would currently fail with
     */
    void rehearse(Actor actor, Move move);

    /** Returns the user's filters and those shared with their departments, sorted by name. */
    List<Saved> saved(Actor actor);

    /**
     * Saves a filter, replacing the user's filter of the same name.
     *
     * @param group one of the user's departments to share it with; empty for none
     * @throws EngineException.InvalidInput if it contains search text, which could be personal data that an erasure
     *     would miss
     */
    @Changes
    void save(Actor actor, String name, String group, Filter filter, Sort sort);

    /** Deletes the user's own saved filter or, for a supervisor, one shared with their department. */
    @Changes
    void discard(Actor actor, String savedId);

    /** Returns whether the user wants the {@linkplain #next next task} opened after completing one. */
    boolean opensNext(Actor actor);

    @Changes
    void openNext(Actor actor, boolean wanted);

    /** Selects tasks by assignee. */
    enum Whose {
        /** The user's own and unassigned tasks, as listed by {@link Tasks#inbox}. */
        TO_DO,
        /** Tasks assigned to the user or to a colleague they substitute for. */
        MINE,
        /** All tasks of the user's groups, regardless of assignee. */
        GROUPS,
        UNASSIGNED
    }

    /** A task's deadline status, in processing order. */
    enum Urgency {
        OVERDUE,
        /** Not overdue yet, but the case's deadline is near. */
        AT_RISK,
        IN_TIME,
        /** The case's clock is paused, and the task was not already overdue. */
        PAUSED,
        /** Suspended by a process operator; the task cannot be worked on. */
        SUSPENDED
    }

    /**
     * A task filter. All criteria must match; an empty one matches everything.
     *
     * @param step the task's diagram element id
     * @param jurisdiction a jurisdiction code or code prefix
     * @param search a task id; part of the case number, the title or a public text in the task's form; or a whole
     *     personal text in that form. Spaces, hyphens, letter case and character width are ignored.
     */
    record Filter(
            Whose whose,
            Optional<Urgency> urgency,
            String service,
            String step,
            String jurisdiction,
            List<Condition> conditions,
            String search) {

        public Filter {
            conditions = List.copyOf(conditions);
        }

        public static Filter of(Whose whose) {
            return new Filter(whose, Optional.empty(), "", "", "", List.of(), "");
        }

        public Filter listing(Whose holders, Optional<Urgency> standing) {
            return new Filter(holders, standing, service, step, jurisdiction, conditions, search);
        }

        public Filter about(String serviceKey, String element, List<Condition> data) {
            return new Filter(whose, urgency, serviceKey, element, jurisdiction, data, search);
        }

        public Filter in(String code) {
            return new Filter(whose, urgency, service, step, code, conditions, search);
        }

        public Filter searching(String text) {
            return new Filter(whose, urgency, service, step, jurisdiction, conditions, text);
        }
    }

    /** A condition on a {@link Column}. A case without a value does not match. */
    record Condition(String column, Test test, String value) {

        /** A comparison operator, using the ordering of {@link Value}. */
        public enum Test {
            IS,
            AT_LEAST,
            AT_MOST
        }
    }

    /**
     * A public value of a case. Numbers sort numerically and before strings; ISO dates sort as strings.
     *
     * @param number the numeric value, or NaN if the text is not a number
     */
    record Value(String text, double number) implements Comparable<Value> {

        private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

        public static Value of(String text) {
            return new Value(text, NUMBER.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN);
        }

        @Override
        public int compareTo(Value other) {
            int bySize = Double.compare(number, other.number);
            return bySize != 0 || !Double.isNaN(number) ? bySize : text.compareTo(other.text);
        }
    }

    /** @param column key of a {@link Column} if {@code by} is {@link By#COLUMN}, else empty */
    record Sort(By by, String column, boolean descending) {

        /** The published order: by {@link Urgency}, then due date, then longest waiting. */
        public static final Sort URGENCY = new Sort(By.URGENCY, "", false);

        /** The primary sort key. */
        public enum By {
            URGENCY,
            CREATED,
            TITLE,
            NUMBER,
            COLUMN
        }

        /** Returns a total order on tasks. Rows without a column value come last in both directions. */
        public Comparator<Row> order() {
            Comparator<Row> urgency = Comparator.comparing(Row::urgency)
                    .thenComparing(row -> row.due().orElse(Instant.MAX))
                    .thenComparing(row -> row.task().created());
            Comparator<Row> first = switch (by) {
                case URGENCY -> turned(urgency);
                case CREATED -> Comparator.comparing(row -> row.task().created(), natural());
                case TITLE -> Comparator.comparing(row -> row.task().title(), natural());
                case NUMBER -> Comparator.comparing(row -> row.task().caseNumber(), natural());
                case COLUMN ->
                    Comparator.comparing(row -> row.values().get(column), Comparator.nullsLast(this.<Value>natural()));
            };
            return first.thenComparing(urgency).thenComparing(row -> row.task().id());
        }

        private <T extends Comparable<T>> Comparator<T> natural() {
            return turned(Comparator.<T>naturalOrder());
        }

        private <T> Comparator<T> turned(Comparator<T> order) {
            return descending ? order.reversed() : order;
        }
    }

    /**
     * @param due the task's due date, or else the case's promised deadline
     * @param values by {@link Column} key
     * @param standsFor id of the colleague on whose behalf the user sees the task; empty if they see it in their own
     *     right
     */
    record Row(
            Tasks.Task task,
            Urgency urgency,
            Optional<Instant> due,
            Map<String, Value> values,
            Optional<String> standsFor) {}

    /** @param total the number of matches across all pages */
    record Page(List<Row> rows, int total) {}

    /**
     * @param steps the steps with open tasks
     * @param jurisdictions the jurisdictions with open tasks, sorted by code
     * @param departments the departments with which the user may share a filter
     */
    record Choices(List<Step> steps, List<Place> jurisdictions, List<Column> columns, List<String> departments) {}

    /** @param name the name in the diagram; {@link Models#texts} may have a translation */
    record Step(String service, String definitionId, String element, String name) {}

    /** @param field key of the start form's choice field that has this code as an option */
    record Place(String code, String definitionId, String field) {}

    /**
     * A field that a service's model lists in its property {@code inboxColumns}.
     *
     * @param options values of a choice; none for any other field
     */
    record Column(String service, String definitionId, String key, String label, List<String> options) {}

    /**
     * The selected task. The row's urgency and due date explain the choice.
     *
     * @param held whether it was already assigned to the user
     * @param passed the number of tasks skipped because others claimed them first or the user may not claim them
     */
    record Next(Row row, boolean held, int passed) {}

    /**
     * @param from person id of the current assignee; empty for none
     * @param to person id of the new assignee; empty for none
     */
    record Move(String taskId, String from, String to) {

        public Move back() {
            return new Move(taskId, to, from);
        }
    }

    /**
     * @param group the department it is shared with; empty for none
     * @param removable whether the user may {@linkplain #discard delete} it
     */
    record Saved(String id, String name, String group, boolean removable, Filter filter, Sort sort) {}
}
