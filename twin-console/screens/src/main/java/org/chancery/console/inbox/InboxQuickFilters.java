package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.RouterLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.FilterOptions;
import org.chancery.engine.api.task.InboxService.SavedFilter;
import org.chancery.engine.api.task.InboxService.Scope;
import org.chancery.engine.api.task.InboxService.Urgency;

/** Links to the default lists, jurisdictions and saved filters, each with its task count. */
class InboxQuickFilters extends Div {

    private record FilterCounter(Filter filter, Span count) {}

    private final transient InboxService inboxService;
    private final transient InboxFormatter formatter;
    private final transient List<FilterCounter> counters = new ArrayList<>();

    InboxQuickFilters(InboxService inboxService, InboxFormatter formatter) {
        this.inboxService = inboxService;
        this.formatter = formatter;
        addClassName("inbox-links");
        getElement().setAttribute("data-key", "filters");
    }

    /** List and jurisdiction links preserve each other, so 'mine, overdue, in that district' takes two clicks. */
    void show(InboxLocation location, FilterOptions choices, List<SavedFilter> saved) {
        removeAll();
        counters.clear();
        Filter filter = location.filter();
        Nav lists = addNav("inbox.filters", "lists");
        BiConsumer<String, Filter> list = (name, other) -> lists.add(
                chip("list-" + name, formatter.t("inbox.list." + name), location.withFilter(other), location));
        list.accept("TO_DO", filter.withScope(Scope.TO_DO, Optional.empty()));
        list.accept("MINE", filter.withScope(Scope.MINE, Optional.empty()));
        list.accept("MINE_OVERDUE", filter.withScope(Scope.MINE, Optional.of(Urgency.OVERDUE)));
        list.accept("UNASSIGNED", filter.withScope(Scope.UNASSIGNED, Optional.empty()));
        list.accept("GROUPS", filter.withScope(Scope.GROUPS, Optional.empty()));
        list.accept("OVERDUE", filter.withScope(Scope.GROUPS, Optional.of(Urgency.OVERDUE)));
        list.accept("AT_RISK", filter.withScope(Scope.GROUPS, Optional.of(Urgency.AT_RISK)));
        if (choices.jurisdictions().size() > 1 || !filter.jurisdiction().isEmpty()) {
            Nav jurisdictions = addNav("inbox.places", "places");
            jurisdictions.add(chip(
                    "place-all",
                    formatter.t("inbox.places.all"),
                    location.withFilter(filter.withJurisdiction("")),
                    location));
            choices.jurisdictions()
                    .forEach(jurisdiction -> jurisdictions.add(chip(
                            "place-" + jurisdiction.code(),
                            formatter.name(jurisdiction),
                            location.withFilter(filter.withJurisdiction(jurisdiction.code())),
                            location)));
        }
        if (!saved.isEmpty()) {
            Nav savedLinks = addNav("inbox.saved", "saved");
            saved.forEach(one -> savedLinks.add(
                    chip("saved-" + one.id(), name(one), location.withFilter(one.filter(), one.sort()), location)));
        }
        refresh();
    }

    private String name(SavedFilter saved) {
        return saved.group().isEmpty() ? saved.name() : formatter.t("inbox.saved.shared", saved.name());
    }

    void refresh() {
        List<Integer> counts = inboxService.counts(
                CurrentUser.actor(),
                counters.stream().map(FilterCounter::filter).toList());
        for (int at = 0; at < counts.size(); at++) {
            counters.get(at).count().setText(formatter.t("inbox.number", counts.get(at)));
        }
    }

    private Nav addNav(String key, String style) {
        Nav nav = Widgets.styled(new Nav(), "chips", style);
        nav.getElement().setAttribute("aria-label", formatter.t(key));
        add(nav);
        return nav;
    }

    private RouterLink chip(String id, String text, InboxLocation to, InboxLocation current) {
        Span count = Widgets.styled(new Span(), "chip-count");
        counters.add(new FilterCounter(to.filter(), count));
        RouterLink link = to.withSelection(TaskSelection.NONE).link("");
        link.setId(id);
        link.add(new Span(text), count);
        if (to.filter().equals(current.filter())) {
            link.getElement().setAttribute("aria-current", "true");
        }
        return link;
    }
}
