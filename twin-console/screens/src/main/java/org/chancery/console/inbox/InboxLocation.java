package org.chancery.console.inbox;

import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.RouterLink;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.task.InboxService.Condition;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Scope;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.InboxService.Urgency;

/**
 * The state of the inbox, as encoded in its URL. A colleague who opens the link sees the same list, limited to the
 * tasks they may see. Invalid values are ignored.
 *
 * @param page one-based page number
 * @param task id of the open task; empty if there is none
 */
record InboxLocation(Filter filter, Sort sort, int page, TaskSelection selection, String task) {

    static final InboxLocation DEFAULT =
            new InboxLocation(Filter.of(Scope.TO_DO), Sort.URGENCY, 1, TaskSelection.NONE, "");

    /** More ids would make the URL too long for servers; the view still retains them. */
    private static final int MAX_IDS = 100;

    private static final String COLUMN = "column.";

    static InboxLocation of(QueryParameters query) {
        UnaryOperator<String> one = name -> query.getSingleParameter(name).orElse("");
        List<Condition> conditions = new ArrayList<>();
        for (String name : new TreeSet<>(query.getParameters().keySet())) {
            String[] parts = name.split("\\.", 2);
            if (parts.length == 2 && !one.apply(name).isEmpty()) {
                decode(Condition.Operator.values(), parts[0])
                        .ifPresent(test -> conditions.add(new Condition(parts[1], test, one.apply(name))));
            }
        }
        Filter filter = new Filter(
                decode(Scope.values(), one.apply("show")).orElse(Scope.TO_DO),
                decode(Urgency.values(), one.apply("when")),
                one.apply("service"),
                one.apply("step"),
                one.apply("in"),
                conditions,
                one.apply("q").strip());
        Set<String> ids = Stream.of(one.apply("ids").split(","))
                .filter(id -> !id.isEmpty())
                .collect(Collectors.toSet());
        return new InboxLocation(
                filter,
                parseSort(one.apply("sort")),
                one.apply("page").matches("[1-9]\\d{0,5}") ? Integer.parseInt(one.apply("page")) : 1,
                new TaskSelection(one.apply("pick").equals("all"), ids),
                one.apply("task").strip());
    }

    static Sort parseSort(String text) {
        boolean descending = text.startsWith("-");
        String by = text.substring(descending ? 1 : 0);
        return by.startsWith(COLUMN)
                ? new Sort(Sort.By.COLUMN, by.substring(COLUMN.length()), descending)
                : new Sort(decode(Sort.By.values(), by).orElse(Sort.By.URGENCY), "", descending);
    }

    static String formatSort(Sort sort) {
        return (sort.descending() ? "-" : "")
                + (sort.by() == Sort.By.COLUMN ? COLUMN + sort.column() : encode(sort.by()));
    }

    QueryParameters toQueryParameters() {
        Map<String, String> query = new LinkedHashMap<>();
        query.put("show", filter.whose() == Scope.TO_DO ? "" : encode(filter.whose()));
        query.put("when", filter.urgency().map(InboxLocation::encode).orElse(""));
        query.put("service", filter.service());
        query.put("step", filter.step());
        query.put("in", filter.jurisdiction());
        filter.conditions().forEach(one -> query.put(encode(one.test()) + "." + one.column(), one.value()));
        query.put("q", filter.search());
        query.put("sort", sort.equals(Sort.URGENCY) ? "" : formatSort(sort));
        query.put("page", page == 1 ? "" : String.valueOf(page));
        if (selection.tasks().size() <= MAX_IDS) {
            query.put("pick", selection.all() ? "all" : "");
            query.put("ids", String.join(",", new TreeSet<>(selection.tasks())));
        }
        query.put("task", task);
        query.values().removeIf(String::isEmpty);
        return QueryParameters.simple(query);
    }

    /** Clears the selection if the filter changes, so that a bulk action cannot affect unseen tasks. */
    InboxLocation withFilter(Filter other, Sort order) {
        return new InboxLocation(other, order, 1, other.equals(filter) ? selection : TaskSelection.NONE, "");
    }

    InboxLocation withFilter(Filter other) {
        return withFilter(other, sort);
    }

    InboxLocation withPage(int otherPage) {
        return new InboxLocation(filter, sort, otherPage, selection, task);
    }

    InboxLocation withSelection(TaskSelection other) {
        return new InboxLocation(filter, sort, page, other, task);
    }

    InboxLocation withTask(String taskId) {
        return new InboxLocation(filter, sort, page, selection, taskId);
    }

    boolean hasSameList(InboxLocation other) {
        return filter.equals(other.filter) && sort.equals(other.sort) && page == other.page;
    }

    /** Returns whether the selection is too large for the URL. */
    boolean isSelectionTooLarge() {
        return selection.tasks().size() > MAX_IDS;
    }

    RouterLink link(String text) {
        RouterLink link = new RouterLink(text, InboxView.class);
        link.setQueryParameters(toQueryParameters());
        return link;
    }

    private static String encode(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <T extends Enum<T>> Optional<T> decode(T[] all, String encoded) {
        return Stream.of(all).filter(one -> encode(one).equals(encoded)).findFirst();
    }
}
