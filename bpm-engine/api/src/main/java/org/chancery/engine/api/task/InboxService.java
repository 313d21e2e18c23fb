package org.chancery.engine.api.task;

import static org.chancery.engine.api.Actor.Role.CLERK;
import static org.chancery.engine.api.Actor.Role.SUPERVISOR;
import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.SELF;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteById;
import org.chancery.engine.api.cases.CaseService;

/**
 * Provides a user's task inbox: lists, filters, search, the next task and bulk operations (ADR 0031).
 *
 * <p>Lists contain only open tasks available to the user or to a colleague they substitute for. They reflect everything
 * committed on this node before the call. Commands are subject to the same checks as in {@link UserTaskService}.
 */
public interface InboxService {

    /** Maximum number of saved filters per user. */
    int MAX_SAVED_FILTERS = 20;

    /** Maximum length of a saved filter's name, in characters. */
    int MAX_NAME_LENGTH = 60;

    /** Maximum number of cases returned by a search. */
    int MAX_SEARCH_RESULTS = 20;

    /** @param offset the number of rows to skip */
    @Permission(OBJECT)
    Page page(Actor actor, Filter filter, Sort sort, int offset, int limit);

    /** Returns the exact number of tasks matching each filter. */
    @Permission(OBJECT)
    List<Integer> counts(Actor actor, List<Filter> filters);

    /** Returns the ids of all matching tasks, from which the UI detects added and removed tasks. */
    @Permission(OBJECT)
    TaskIdSet ids(Actor actor, Filter filter);

    /** Returns those of the given tasks that are open and visible to the user, in no particular order. */
    @Permission(OBJECT)
    List<Row> rows(Actor actor, Set<String> taskIds);

    /**
     * Searches the cases that the user may open, newest first, including ended ones and those handled by others.
     * Matches a case number, a process instance or task id, an issued number, or the whole value of a public text
     * field visible to the user; never a personal field. Ignores spaces, hyphens, letter case and character width.
     *
     * @return at most {@link #MAX_SEARCH_RESULTS} cases, from the newest 500 matches in each shard
     */
    @Permission(OBJECT)
    List<CaseService.Summary> searchCases(Actor actor, String search);

    /** Returns the filter and sort options that currently apply to the user's tasks. */
    @Permission(OBJECT)
    FilterOptions filterOptions(Actor actor);

    /**
     * Claims the first task in {@link Sort#URGENCY} order that is unassigned or already the user's. Concurrent callers
     * get different tasks. Tasks that the user may not claim are skipped.
     *
     * @param except id of a task to skip, such as the one currently open; empty for none
     * @return empty if no task is available
     */
    default Optional<NextResult> claimNext(Actor actor, Filter filter, String except) {
        return NextTaskClaimer.claimNext(this, actor, filter, except);
    }

    /** Returns whether a task is open, available to the user and not excluded by separation of duties. */
    @Permission(OBJECT)
    boolean canClaim(Actor actor, @RouteById String taskId);

    /**
     * Changes a task's assignee using {@link UserTaskService#claim}, {@link UserTaskService#release},
     * {@link OrganisationService#assign} or {@link OrganisationService#delegate}, with the same errors. A
     * {@link BulkTaskOperation} is a sequence of moves.
     *
     * @throws EngineException.AlreadyDone if the current assignee is not the one that the move expects
     */
    @Permission(OBJECT)
    @Command("inboxes.move")
    void move(Actor actor, Move move);

    /**
     * Runs all checks of {@link #move} without changing anything. Works on any node.
     *
     * @throws EngineException the error that the move would currently fail with
     */
    @Permission(OBJECT)
    void validateMove(Actor actor, Move move);

    /** Returns the user's filters and those shared with their departments, sorted by name. */
    @Permission(OBJECT)
    List<SavedFilter> savedFilters(Actor actor);

    /**
     * Saves a filter, replacing the user's filter of the same name.
     *
     * @param group one of the user's departments to share it with; empty for none
     * @throws EngineException.InvalidInput if it contains search text, which could be personal data that an erasure
     *     would miss
     */
    @Permission(
            value = OBJECT,
            roles = {CLERK, SUPERVISOR},
            denial = "task.inbox-staff")
    @Command("inboxes.save-filter")
    void saveFilter(Actor actor, String name, String group, Filter filter, Sort sort);

    /** Deletes the user's own saved filter or, for a supervisor, one shared with their department. */
    @Permission(OBJECT)
    @Command("inboxes.delete-filter")
    void deleteFilter(Actor actor, String savedId);

    /** Returns whether the user wants the {@linkplain #claimNext next task} opened after completing one. */
    @Permission(SELF)
    boolean isAutoAdvance(Actor actor);

    @Permission(
            value = SELF,
            roles = {CLERK, SUPERVISOR},
            denial = "task.inbox-staff")
    @Command("inboxes.set-auto-advance")
    void setAutoAdvance(Actor actor, boolean enabled);

    /** Selects tasks by assignee. */
    enum Scope {
        /** The user's own and unassigned tasks, as listed by {@link UserTaskService#inbox}. */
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
            Scope whose,
            Optional<Urgency> urgency,
            String service,
            String step,
            String jurisdiction,
            List<Condition> conditions,
            String search) {

        public Filter {
            conditions = List.copyOf(conditions);
        }

        public static Filter of(Scope whose) {
            return new Filter(whose, Optional.empty(), "", "", "", List.of(), "");
        }

        public Filter withScope(Scope newScope, Optional<Urgency> newUrgency) {
            return new Filter(newScope, newUrgency, service, step, jurisdiction, conditions, search);
        }

        public Filter withService(String serviceKey, String element, List<Condition> data) {
            return new Filter(whose, urgency, serviceKey, element, jurisdiction, data, search);
        }

        public Filter withJurisdiction(String code) {
            return new Filter(whose, urgency, service, step, code, conditions, search);
        }

        public Filter withSearch(String text) {
            return new Filter(whose, urgency, service, step, jurisdiction, conditions, text);
        }
    }

    /** A condition on a {@link Column}. A case without a value does not match. */
    record Condition(String column, Operator test, String value) {

        /** A comparison operator, using the ordering of {@link Value}. */
        public enum Operator {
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
            int numeric = Double.compare(number, other.number);
            return numeric != 0 || !Double.isNaN(number) ? numeric : text.compareTo(other.text);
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
        public Comparator<Row> comparator() {
            Comparator<Row> urgency = Comparator.comparing(Row::urgency)
                    .thenComparing(row -> row.due().orElse(Instant.MAX))
                    .thenComparing(row -> row.task().created());
            Comparator<Row> first = switch (by) {
                case URGENCY -> applyDirection(urgency);
                case CREATED -> Comparator.comparing(row -> row.task().created(), natural());
                case TITLE -> Comparator.comparing(row -> row.task().title(), natural());
                case NUMBER -> Comparator.comparing(row -> row.task().caseNumber(), natural());
                case COLUMN ->
                    Comparator.comparing(row -> row.values().get(column), Comparator.nullsLast(this.<Value>natural()));
            };
            return first.thenComparing(urgency).thenComparing(row -> row.task().id());
        }

        private <T extends Comparable<T>> Comparator<T> natural() {
            return applyDirection(Comparator.<T>naturalOrder());
        }

        private <T> Comparator<T> applyDirection(Comparator<T> order) {
            return descending ? order.reversed() : order;
        }
    }

    /**
     * @param due the task's due date, or else the case's promised deadline
     * @param values by {@link Column} key
     * @param onBehalfOf id of the colleague on whose behalf the user sees the task; empty if they see it in their own
     *     right
     */
    record Row(
            UserTaskService.Task task,
            Urgency urgency,
            Optional<Instant> due,
            Map<String, Value> values,
            Optional<String> onBehalfOf) {}

    /** @param total the number of matches across all pages */
    record Page(List<Row> rows, int total) {}

    /**
     * @param steps the steps with open tasks
     * @param jurisdictions the jurisdictions with open tasks, sorted by code
     * @param departments the departments with which the user may share a filter
     */
    record FilterOptions(
            List<Step> steps, List<Jurisdiction> jurisdictions, List<Column> columns, List<String> departments) {}

    /** @param name the name in the diagram; {@link ModelService#texts} may have a translation */
    record Step(String service, String definitionId, String element, String name) {}

    /** @param field key of the start form's choice field that has this code as an option */
    record Jurisdiction(String code, String definitionId, String field) {}

    /**
     * A field that a service's model lists in its property {@code inboxColumns}.
     *
     * @param options values of a choice; none for any other field
     */
    record Column(String service, String definitionId, String key, String label, List<String> options) {}

    /**
     * The selected task. The row's urgency and due date explain the choice.
     *
     * @param alreadyAssigned whether it was already assigned to the user
     * @param skipped the number of tasks skipped because others claimed them first or the user may not claim them
     */
    record NextResult(Row row, boolean alreadyAssigned, int skipped) {}

    /**
     * @param from person id of the current assignee; empty for none
     * @param to person id of the new assignee; empty for none
     */
    record Move(String taskId, String from, String to) {

        public Move reversed() {
            return new Move(taskId, to, from);
        }
    }

    /**
     * @param group the department it is shared with; empty for none
     * @param removable whether the user may {@linkplain #deleteFilter delete} it
     */
    record SavedFilter(String id, String name, String group, boolean removable, Filter filter, Sort sort) {}
}
