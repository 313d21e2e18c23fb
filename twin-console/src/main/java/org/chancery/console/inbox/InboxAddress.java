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
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Whose;

/**
 * The state of the inbox, as encoded in its URL. A colleague who opens the link sees the same list, limited to the
 * tasks they may see. Invalid values are ignored.
 *
 * @param page one-based page number
 * @param task id of the open task; empty if there is none
 */
record InboxAddress(Filter filter, Sort sort, int page, Selection selection, String task) {

    static final InboxAddress PLAIN = new InboxAddress(Filter.of(Whose.TO_DO), Sort.URGENCY, 1, Selection.NONE, "");

    /** More ids would make the URL too long for servers; the view still retains them. */
    private static final int MOST_IDS = 100;

    private static final String COLUMN = "column.";

    static InboxAddress of(QueryParameters query) {
        UnaryOperator<String> one = name -> query.getSingleParameter(name).orElse("");
        List<Condition> conditions = new ArrayList<>();
        for (String name : new TreeSet<>(query.getParameters().keySet())) {
            String[] parts = name.split("\\.", 2);
            if (parts.length == 2 && !one.apply(name).isEmpty()) {
                constant(Condition.Test.values(), parts[0])
                        .ifPresent(test -> conditions.add(new Condition(parts[1], test, one.apply(name))));
            }
        }
        Filter filter = new Filter(
                constant(Whose.values(), one.apply("show")).orElse(Whose.TO_DO),
                constant(Urgency.values(), one.apply("when")),
                one.apply("service"),
                one.apply("step"),
                one.apply("in"),
                conditions,
                one.apply("q").strip());
        Set<String> ids = Stream.of(one.apply("ids").split(","))
                .filter(id -> !id.isEmpty())
                .collect(Collectors.toSet());
        return new InboxAddress(
                filter,
                sort(one.apply("sort")),
                one.apply("page").matches("[1-9]\\d{0,5}") ? Integer.parseInt(one.apply("page")) : 1,
                new Selection(one.apply("pick").equals("all"), ids),
                one.apply("task").strip());
    }

    static Sort sort(String text) {
        boolean descending = text.startsWith("-");
        String by = text.substring(descending ? 1 : 0);
        return by.startsWith(COLUMN)
                ? new Sort(Sort.By.COLUMN, by.substring(COLUMN.length()), descending)
                : new Sort(constant(Sort.By.values(), by).orElse(Sort.By.URGENCY), "", descending);
    }

    static String text(Sort sort) {
        return (sort.descending() ? "-" : "")
                + (sort.by() == Sort.By.COLUMN ? COLUMN + sort.column() : word(sort.by()));
    }

    QueryParameters query() {
        Map<String, String> query = new LinkedHashMap<>();
        query.put("show", filter.whose() == Whose.TO_DO ? "" : word(filter.whose()));
        query.put("when", filter.urgency().map(InboxAddress::word).orElse(""));
        query.put("service", filter.service());
        query.put("step", filter.step());
        query.put("in", filter.jurisdiction());
        filter.conditions().forEach(one -> query.put(word(one.test()) + "." + one.column(), one.value()));
        query.put("q", filter.search());
        query.put("sort", sort.equals(Sort.URGENCY) ? "" : text(sort));
        query.put("page", page == 1 ? "" : String.valueOf(page));
        if (selection.tasks().size() <= MOST_IDS) {
            query.put("pick", selection.all() ? "all" : "");
            query.put("ids", String.join(",", new TreeSet<>(selection.tasks())));
        }
        query.put("task", task);
        query.values().removeIf(String::isEmpty);
        return QueryParameters.simple(query);
    }

    /** Clears the selection if the filter changes, so that a bulk action cannot affect unseen tasks. */
    InboxAddress listing(Filter other, Sort order) {
        return new InboxAddress(other, order, 1, other.equals(filter) ? selection : Selection.NONE, "");
    }

    InboxAddress listing(Filter other) {
        return listing(other, sort);
    }

    InboxAddress on(int otherPage) {
        return new InboxAddress(filter, sort, otherPage, selection, task);
    }

    InboxAddress selecting(Selection other) {
        return new InboxAddress(filter, sort, page, other, task);
    }

    InboxAddress opening(String taskId) {
        return new InboxAddress(filter, sort, page, selection, taskId);
    }

    boolean listsAs(InboxAddress other) {
        return filter.equals(other.filter) && sort.equals(other.sort) && page == other.page;
    }

    /** Returns whether the selection is too large for the URL. */
    boolean overflows() {
        return selection.tasks().size() > MOST_IDS;
    }

    RouterLink link(String text) {
        RouterLink link = new RouterLink(text, InboxView.class);
        link.setQueryParameters(query());
        return link;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static <T extends Enum<T>> Optional<T> constant(T[] all, String word) {
        return Stream.of(all).filter(one -> word(one).equals(word)).findFirst();
    }
}
