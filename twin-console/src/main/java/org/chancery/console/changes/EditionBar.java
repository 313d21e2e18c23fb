package org.chancery.console.changes;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeLabel;
import com.vaadin.flow.component.html.Span;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.chancery.console.shell.Addresses;
import org.chancery.console.shell.Choice;
import org.chancery.engine.Edition;

/** Selects the revisions to compare and offers a link for sharing the comparison. */
class EditionBar extends Div {

    private static final long serialVersionUID = 1;

    /**
     * @param both whether the later revision can also be selected
     * @param address returns the URL that compares two selected revisions
     */
    EditionBar(
            Editions editions,
            Optional<Edition> before,
            Edition after,
            boolean both,
            BiFunction<Optional<Edition>, Edition, String> address) {
        addClassName("edition-bar");
        Map<String, String> offered =
                editions.around(Stream.concat(Stream.of(after), before.stream()).toList());
        Map<String, String> earlier = new LinkedHashMap<>(offered);
        if (before.isEmpty()) {
            earlier.put("", getTranslation("changes.nothing"));
        }
        Choice was = new Choice(earlier, before.map(Edition::text).orElse(""));
        Choice is = new Choice(offered, after.text());
        add(labelled("compare-before", both ? "changes.before" : "changes.against", was));
        if (both) {
            add(labelled("compare-after", "changes.after", is));
        }
        NativeButton compare = new NativeButton(
                getTranslation("changes.compare"),
                click -> getUI().ifPresent(ui ->
                        Addresses.go(address.apply(Edition.parse(was.value()), Editions.parse(is.value())))));
        compare.setId("compare");
        compare.addClassName("action");
        add(compare, sharing(Editions.address(before, after)));
    }

    private Div labelled(String id, String key, Choice choice) {
        choice.setId(id);
        NativeLabel label = new NativeLabel(getTranslation(key));
        label.setFor(id);
        Div field = new Div(label, choice);
        field.addClassName("edition-choice");
        return field;
    }

    private Div sharing(String address) {
        Anchor link = new Anchor(address, getTranslation("changes.link"));
        link.setId("compare-link");
        Span said = new Span();
        said.getElement().setAttribute("role", "status");
        NativeButton copy = new NativeButton(getTranslation("changes.copy"));
        copy.setId("copy-link");
        copy.addClassName("action");
        // browsers allow clipboard access only during the click, and never over plain HTTP
        copy.getElement()
                .executeJs(
                        """
                        this.onclick = async () => {
                          try {
                            await navigator.clipboard.writeText($0.href);
                            $1.textContent = $2;
                          } catch {
                            $1.textContent = $3 + ' ' + $0.href;
                          }
                        };""",
                        link.getElement(),
                        said.getElement(),
                        getTranslation("changes.copied"),
                        getTranslation("changes.not-copied"));
        Div sharing = new Div(said, link, copy);
        sharing.addClassName("edition-sharing");
        return sharing;
    }
}
