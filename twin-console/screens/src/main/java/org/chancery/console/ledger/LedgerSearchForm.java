package org.chancery.console.ledger;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;

/** The ledger explorer's search field and filters. */
@Tag("form")
class LedgerSearchForm extends HtmlContainer {

    private final LabelledField text;
    private final HtmlSelect service;
    private final HtmlSelect kind;
    private final LabelledField until;

    /** @param services the titles by process key, in display order */
    LedgerSearchForm(LedgerQuery initial, Map<String, String> services, Consumer<LedgerQuery> onSearch) {
        addClassName("ledger-search");
        getElement().setAttribute("role", "search").setAttribute("data-key", "search");
        text = LabelledField.textInput("ledger-text", getTranslation("ledger.search.text"), "")
                .with("maxlength", String.valueOf(LedgerQuery.MAX_LENGTH));
        text.setValue(initial.text());
        add(text);
        service = addSelect("service", services, initial.service());
        Map<String, String> kinds = new LinkedHashMap<>();
        LedgerEntrySummary.KINDS.forEach(code -> kinds.put(code, getTranslation("entry." + code)));
        kind = addSelect("kind", kinds, initial.kind());
        until = LabelledField.textInput("ledger-until", getTranslation("ledger.search.until"), "")
                .with("type", "date");
        until.setValue(initial.until().map(LocalDate::toString).orElse(""));
        add(until, Widgets.styled(new NativeButton(getTranslation("ledger.search")), "action", "primary"));
        getElement()
                .addEventListener("submit", event -> onSearch.accept(query()))
                .preventDefault();
    }

    LedgerQuery query() {
        return LedgerQuery.of(text.value(), service.value(), kind.value(), until.value());
    }

    private HtmlSelect addSelect(String name, Map<String, String> values, String selected) {
        Map<String, String> options = new LinkedHashMap<>(Map.of("", getTranslation("ledger.search.all")));
        options.putAll(values);
        options.putIfAbsent(selected, selected);
        HtmlSelect select = new HtmlSelect(options, selected);
        select.setId("ledger-" + name);
        NativeLabel label = new NativeLabel(getTranslation("ledger.search." + name));
        label.setFor(select);
        add(Widgets.box("ground-field", label, select));
        return select;
    }
}
