package org.chancery.engine;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What waits for somebody: lists, filters, search, the next task, and acts on many tasks at once (ADR 0031).
 *
 * <p>Every list holds only open tasks that fall to this person, or to somebody they stand in for. It shows all that was
 * committed at this node before it was asked for. Whoever acts on it meets the same guards as in {@link Tasks}.
 */
public interface Inboxes {

    /** As many filters as one person may save. */
    int MOST_SAVED = 20;

    /** Of a saved filter's name, in characters. */
    int LONGEST_NAME = 60;

    /** As many cases as a search answers with. */
    int MOST_FOUND = 20;

    /** @param offset how many rows come before the page */
    Page page(Actor actor, Filter filter, Sort sort, int offset, int limit);

    /** How many tasks match each of these filters, exactly. */
    List<Integer> counts(Actor actor, List<Filter> filters);

    /** The ids of all tasks that match: by them a screen tells what came and went. */
    TaskIds ids(Actor actor, Filter filter);

    /** Those of these tasks that are open and this person's to see, in no order. */
    List<Row> rows(Actor actor, Set<String> taskIds);

    /**
     * Cases that this person may open, ended ones and those that lie with others too, newest first: by their number, the
     * id of their process instance or of a task, or the whole of a public text field that this person may know of. Never
     * by a personal field. Blanks, hyphens, case and width of letters do not count.
     *
     * @return at most {@link #MOST_FOUND}, from among the newest 500 of each shard that have the text
     */
    List<Cases.Summary> cases(Actor actor, String search);

    /** What this person's tasks can be filtered and sorted by at present. */
    Choices choices(Actor actor);

    /**
     * Gives this person the first task of a list in the order {@link Sort#URGENCY} that is free or theirs already, and
     * claims it. Of two who ask at once each gets another one. What a guard refuses them is passed over.
     *
     * @param except id of a task to pass over, such as the one they have open; empty for none
     * @return empty if there is none
     */
    default Optional<Next> next(Actor actor, Filter filter, String except) {
        return NextTask.take(this, actor, filter, except);
    }

    /** Whether a task is open and this person's to do, and no duty of two persons bars them from it. */
    boolean mayTake(Actor actor, String taskId);

    /**
     * Gives one task another holder, by {@link Tasks#claim}, {@link Tasks#release}, {@link Duties#assign} or {@link
     * Duties#delegate}, and with their refusals. A {@link Bulk} is a row of these.
     *
     * @throws EngineException.AlreadyDone if its holder is no longer the one that the move starts from
     */
    @Changes
    void move(Actor actor, Move move);

    /**
     * Meets every guard of that {@link #move} and changes nothing; any node can tell.
     *
     * @throws EngineException what the move would be refused with now
     */
    void rehearse(Actor actor, Move move);

    /** This person's filters and those shared with their departments, by name. */
    List<Saved> saved(Actor actor);

    /**
     * Keeps a filter, in place of this person's one of the same name.
     *
     * @param group a department of theirs that is to see it too; empty for none
     * @throws EngineException.InvalidInput if it holds a search: that may name somebody, whose erasure would miss it
     */
    @Changes
    void save(Actor actor, String name, String group, Filter filter, Sort sort);

    /** Removes a saved filter: one's own, or as a supervisor one that is shared with one's department. */
    @Changes
    void discard(Actor actor, String savedId);

    /** Whether this person wants the {@linkplain #next next task} as soon as they have completed one. */
    boolean opensNext(Actor actor);

    @Changes
    void openNext(Actor actor, boolean wanted);

    /** Which tasks, by who holds them. */
    enum Whose {
        /** Those that are mine and those that are free: what {@link Tasks#inbox} lists. */
        TO_DO,
        /** Held by this person, or by somebody they stand in for. */
        MINE,
        /** Whoever holds them. */
        GROUPS,
        UNASSIGNED
    }

    /** How a task stands in time; in the order in which they are worked off. */
    enum Urgency {
        OVERDUE,
        /** Not overdue, but its case's clock says that it soon will be. */
        AT_RISK,
        IN_TIME,
        /** Its case's clock stands still, and it was not overdue before. */
        PAUSED,
        /** A process operator has suspended it: nobody can work on it. */
        SUSPENDED
    }

    /**
     * All parts must hold; an empty one holds always.
     *
     * @param step id of the task's element in the diagram
     * @param jurisdiction its code, or the beginning of it
     * @param search a task's id; or part of the case's number, its title or a public text of the task's form; or a whole
     *     personal text of that form. Blanks, hyphens, case and width of letters do not count.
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

    /** What the value of a {@link Column} must be; a case without one does not match. */
    record Condition(String column, Test test, String value) {

        /** In the order of {@link Value}. */
        public enum Test {
            IS,
            AT_LEAST,
            AT_MOST
        }
    }

    /**
     * A public value of a case. Numbers are ordered by size, and before texts; ISO dates order as texts.
     *
     * @param number what the text says; NaN if it is no number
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

        /** The published order: by {@link Urgency}, then by when it is due, then whichever has waited longest. */
        public static final Sort URGENCY = new Sort(By.URGENCY, "", false);

        /** What is compared first. */
        public enum By {
            URGENCY,
            CREATED,
            TITLE,
            NUMBER,
            COLUMN
        }

        /** No two tasks are equal in it; rows without a value in the column come last, either way. */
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
     * @param due the task's own date, or else the one that was promised for its case
     * @param values by the key of their {@link Column}
     * @param standsFor person id of whom this person sees it for; empty if it falls to themselves
     */
    record Row(
            Tasks.Task task,
            Urgency urgency,
            Optional<Instant> due,
            Map<String, Value> values,
            Optional<String> standsFor) {}

    /** @param total how many match, on all pages */
    record Page(List<Row> rows, int total) {}

    /**
     * @param steps at which tasks wait
     * @param jurisdictions in which tasks wait, by code
     * @param departments with which this person may share a filter
     */
    record Choices(List<Step> steps, List<Place> jurisdictions, List<Column> columns, List<String> departments) {}

    /** @param name in the diagram; {@link Models#texts} of the definition may hold it in the user's language */
    record Step(String service, String definitionId, String element, String name) {}

    /** @param field key of the choice in the definition's start form of which the code is an option */
    record Place(String code, String definitionId, String field) {}

    /**
     * A field that a service's model lists in its property {@code inboxColumns}.
     *
     * @param options values of a choice; none for any other field
     */
    record Column(String service, String definitionId, String key, String label, List<String> options) {}

    /**
     * Why it is this one: the row's urgency and date.
     *
     * @param held whether it was this person's already
     * @param passed how many before it were just taken by others, or refused to this person
     */
    record Next(Row row, boolean held, int passed) {}

    /**
     * @param from person id of who holds it; empty text for nobody
     * @param to the same of who is to
     */
    record Move(String taskId, String from, String to) {

        public Move back() {
            return new Move(taskId, to, from);
        }
    }

    /**
     * @param group department it is shared with; empty for none
     * @param removable whether this person may {@link #discard} it
     */
    record Saved(String id, String name, String group, boolean removable, Filter filter, Sort sort) {}
}
