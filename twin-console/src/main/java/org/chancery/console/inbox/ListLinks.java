package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.RouterLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Inboxes.Choices;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Saved;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Inboxes.Whose;

/** Links to the default lists, jurisdictions and saved filters, each with its task count. */
class ListLinks extends Div {

    private static final long serialVersionUID = 1;

    private record Counted(Filter filter, Span count) {}

    private final transient Inboxes inboxes;
    private final transient InboxWords words;
    private final transient List<Counted> counted = new ArrayList<>();

    ListLinks(Inboxes inboxes, InboxWords words) {
        this.inboxes = inboxes;
        this.words = words;
        addClassName("inbox-links");
        getElement().setAttribute("data-key", "filters");
    }

    /** List and jurisdiction links preserve each other, so 'mine, overdue, in that district' takes two clicks. */
    void show(InboxAddress address, Choices choices, List<Saved> saved) {
        removeAll();
        counted.clear();
        Filter filter = address.filter();
        Nav lists = nav("inbox.filters", "lists");
        BiConsumer<String, Filter> list = (name, other) ->
                lists.add(chip("list-" + name, words.t("inbox.list." + name), address.listing(other), address));
        list.accept("TO_DO", filter.listing(Whose.TO_DO, Optional.empty()));
        list.accept("MINE", filter.listing(Whose.MINE, Optional.empty()));
        list.accept("MINE_OVERDUE", filter.listing(Whose.MINE, Optional.of(Urgency.OVERDUE)));
        list.accept("UNASSIGNED", filter.listing(Whose.UNASSIGNED, Optional.empty()));
        list.accept("GROUPS", filter.listing(Whose.GROUPS, Optional.empty()));
        list.accept("OVERDUE", filter.listing(Whose.GROUPS, Optional.of(Urgency.OVERDUE)));
        list.accept("AT_RISK", filter.listing(Whose.GROUPS, Optional.of(Urgency.AT_RISK)));
        if (choices.jurisdictions().size() > 1 || !filter.jurisdiction().isEmpty()) {
            Nav places = nav("inbox.places", "places");
            places.add(chip("place-all", words.t("inbox.places.all"), address.listing(filter.in("")), address));
            choices.jurisdictions()
                    .forEach(place -> places.add(chip(
                            "place-" + place.code(),
                            words.name(place),
                            address.listing(filter.in(place.code())),
                            address)));
        }
        if (!saved.isEmpty()) {
            Nav kept = nav("inbox.saved", "saved");
            saved.forEach(one ->
                    kept.add(chip("saved-" + one.id(), name(one), address.listing(one.filter(), one.sort()), address)));
        }
        refresh();
    }

    private String name(Saved saved) {
        return saved.group().isEmpty() ? saved.name() : words.t("inbox.saved.shared", saved.name());
    }

    void refresh() {
        List<Integer> counts = inboxes.counts(
                SignedIn.actor(), counted.stream().map(Counted::filter).toList());
        for (int at = 0; at < counts.size(); at++) {
            counted.get(at).count().setText(words.t("inbox.number", counts.get(at)));
        }
    }

    private Nav nav(String key, String style) {
        Nav nav = new Nav();
        nav.addClassNames("chips", style);
        nav.getElement().setAttribute("aria-label", words.t(key));
        add(nav);
        return nav;
    }

    private RouterLink chip(String id, String text, InboxAddress to, InboxAddress now) {
        Span count = new Span();
        count.addClassName("chip-count");
        counted.add(new Counted(to.filter(), count));
        RouterLink link = to.selecting(Selection.NONE).link("");
        link.setId(id);
        link.add(new Span(text), count);
        if (to.filter().equals(now.filter())) {
            link.getElement().setAttribute("aria-current", "true");
        }
        return link;
    }
}
