package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.dom.Element;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.FilterOptions;
import org.chancery.engine.api.task.InboxService.SavedFilter;
import org.chancery.engine.api.task.InboxService.Scope;

/** The controls that select a list: search, quick links, and collapsible forms to filter, sort and save. */
class InboxToolbar extends Div {

    private final transient InboxService inboxService;
    private final transient InboxFormatter formatter;
    private final transient ErrorMessages errors;
    private final transient Consumer<InboxLocation> navigate;
    private final Element searchInput = new Element("input");
    private final InboxQuickFilters links;
    private final NativeDetails filterSection = new NativeDetails();
    private final NativeDetails saveSection = new NativeDetails();
    private final Div feedback = new Div();
    private transient InboxLocation location = InboxLocation.DEFAULT;

    InboxToolbar(
            InboxService inboxService,
            InboxFormatter formatter,
            ErrorMessages errors,
            Consumer<InboxLocation> navigate) {
        this.inboxService = inboxService;
        this.formatter = formatter;
        this.errors = errors;
        this.navigate = navigate;
        links = new InboxQuickFilters(inboxService, formatter);
        filterSection.setId("inbox-narrow");
        saveSection.setId("inbox-keep");
        saveSection.setSummaryText(formatter.t("inbox.save"));
        Div sections = Widgets.box("inbox-folded", filterSection, saveSection);
        getElement().appendChild(searchForm());
        add(links, sections, feedback);
    }

    private Element searchForm() {
        searchInput
                .setAttribute("type", "search")
                .setAttribute("id", "inbox-search")
                .setAttribute("data-key", "search")
                .setAttribute("autocomplete", "off")
                .setAttribute("maxlength", "200")
                .setAttribute("aria-label", formatter.t("inbox.search.label"))
                .setAttribute("placeholder", formatter.t("inbox.search.hint"));
        searchInput.addPropertyChangeListener("value", "input", change -> {});
        Element find = new Element("button").setText(formatter.t("inbox.search"));
        find.setAttribute("class", "action");
        Element form = new Element("form").appendChild(searchInput, find);
        form.setAttribute("role", "search").setAttribute("class", "inbox-search");
        form.addEventListener(
                        "submit",
                        submit -> submitSearch(
                                searchInput.getProperty("value", "").strip()))
                .preventDefault();
        return form;
    }

    /** Searches all visible tasks, since the user may not know who holds a case or where it is. */
    private void submitSearch(String text) {
        navigate.accept(location.withFilter(
                Filter.of(text.isEmpty() ? Scope.TO_DO : Scope.GROUPS).withSearch(text)));
    }

    void show(InboxLocation newLocation, FilterOptions choices) {
        location = newLocation;
        List<SavedFilter> saved = loadSavedFilters();
        searchInput.setProperty("value", location.filter().search());
        links.show(location, choices, saved);
        List<String> parts = formatter.describeFormCriteria(location.filter(), choices);
        filterSection.setSummaryText(
                parts.isEmpty() ? formatter.t("inbox.form") : formatter.t("inbox.form.set", String.join(" · ", parts)));
        filterSection.setContent(new InboxFilterForm(location, choices, formatter, navigate));
        saveSection.setContent(new SaveFilterForm(inboxService, location, choices, saved, formatter, errors, banner -> {
            saveSection.setOpen(false);
            show(location, choices);
            saveSection.getSummary().getElement().callJsFunction("focus");
            feedback.add(banner);
        }));
        feedback.removeAll();
    }

    /** Saved filters are encrypted with keys that may be unavailable without a quorum; the lists work without them. */
    private List<SavedFilter> loadSavedFilters() {
        try {
            return inboxService.savedFilters(CurrentUser.actor());
        } catch (EngineException.NoQuorum | EngineException.NotCurrent unavailable) {
            return List.of();
        }
    }

    void refresh() {
        links.refresh();
    }
}
