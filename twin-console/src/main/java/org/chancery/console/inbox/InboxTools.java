package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.dom.Element;
import java.util.List;
import java.util.function.Consumer;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;
import org.chancery.engine.Inboxes;
import org.chancery.engine.Inboxes.Choices;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Saved;
import org.chancery.engine.Inboxes.Whose;

/** The controls that select a list: search, quick links, and collapsible forms to filter, sort and save. */
class InboxTools extends Div {

    private static final long serialVersionUID = 1;

    private final transient Inboxes inboxes;
    private final transient InboxWords words;
    private final transient Refusals refusals;
    private final transient Consumer<InboxAddress> go;
    private final Element typed = new Element("input");
    private final ListLinks links;
    private final NativeDetails narrow = new NativeDetails();
    private final NativeDetails keep = new NativeDetails();
    private final Div said = new Div();
    private transient InboxAddress address = InboxAddress.PLAIN;

    InboxTools(Inboxes inboxes, InboxWords words, Refusals refusals, Consumer<InboxAddress> go) {
        this.inboxes = inboxes;
        this.words = words;
        this.refusals = refusals;
        this.go = go;
        links = new ListLinks(inboxes, words);
        narrow.setId("inbox-narrow");
        keep.setId("inbox-keep");
        keep.setSummaryText(words.t("inbox.save"));
        Div folded = new Div(narrow, keep);
        folded.addClassName("inbox-folded");
        getElement().appendChild(search());
        add(links, folded, said);
    }

    private Element search() {
        typed.setAttribute("type", "search")
                .setAttribute("id", "inbox-search")
                .setAttribute("data-key", "search")
                .setAttribute("autocomplete", "off")
                .setAttribute("maxlength", "200")
                .setAttribute("aria-label", words.t("inbox.search.label"))
                .setAttribute("placeholder", words.t("inbox.search.hint"));
        typed.addPropertyChangeListener("value", "input", change -> {});
        Element find = new Element("button").setText(words.t("inbox.search"));
        find.setAttribute("class", "action");
        Element form = new Element("form").appendChild(typed, find);
        form.setAttribute("role", "search").setAttribute("class", "inbox-search");
        form.addEventListener(
                        "submit", submit -> find(typed.getProperty("value", "").strip()))
                .preventDefault();
        return form;
    }

    /** Searches all visible tasks, since the user may not know who holds a case or where it is. */
    private void find(String text) {
        go.accept(address.listing(
                Filter.of(text.isEmpty() ? Whose.TO_DO : Whose.GROUPS).searching(text)));
    }

    void show(InboxAddress now, Choices choices) {
        address = now;
        List<Saved> saved = saved();
        typed.setProperty("value", address.filter().search());
        links.show(address, choices, saved);
        List<String> parts = words.narrowing(address.filter(), choices);
        narrow.setSummaryText(
                parts.isEmpty() ? words.t("inbox.form") : words.t("inbox.form.set", String.join(" · ", parts)));
        narrow.setContent(new FilterForm(address, choices, words, go));
        keep.setContent(new SaveForm(inboxes, address, choices, saved, words, refusals, notice -> {
            keep.setOpen(false);
            show(address, choices);
            keep.getSummary().getElement().callJsFunction("focus");
            said.add(notice);
        }));
        said.removeAll();
    }

    /** Saved filters are encrypted with keys that may be unavailable without a quorum; the lists work without them. */
    private List<Saved> saved() {
        try {
            return inboxes.saved(SignedIn.actor());
        } catch (EngineException.NoQuorum | EngineException.NotCurrent untilThen) {
            return List.of();
        }
    }

    void refresh() {
        links.refresh();
    }
}
