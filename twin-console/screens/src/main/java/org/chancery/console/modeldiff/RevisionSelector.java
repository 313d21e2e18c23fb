package org.chancery.console.modeldiff;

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
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConsoleNavigator;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.model.ModelRevisionRef;

/** Selects the revisions to compare and offers a link for sharing the comparison. */
class RevisionSelector extends Div {

    /**
     * @param bothSelectable whether the later revision can also be selected
     * @param url returns the URL that compares two selected revisions
     */
    RevisionSelector(
            RevisionLookup revisions,
            Optional<ModelRevisionRef> before,
            ModelRevisionRef after,
            boolean bothSelectable,
            BiFunction<Optional<ModelRevisionRef>, ModelRevisionRef, String> url) {
        addClassName("edition-bar");
        Map<String, String> options = revisions.relatedRevisions(
                Stream.concat(Stream.of(after), before.stream()).toList());
        Map<String, String> earlier = new LinkedHashMap<>(options);
        if (before.isEmpty()) {
            earlier.put("", getTranslation("changes.nothing"));
        }
        HtmlSelect beforeSelect =
                new HtmlSelect(earlier, before.map(ModelRevisionRef::text).orElse(""));
        HtmlSelect afterSelect = new HtmlSelect(options, after.text());
        add(labelled("compare-before", bothSelectable ? "changes.before" : "changes.against", beforeSelect));
        if (bothSelectable) {
            add(labelled("compare-after", "changes.after", afterSelect));
        }
        NativeButton compare = new ActionButton(
                "compare",
                getTranslation("changes.compare"),
                () -> getUI().ifPresent(ui -> ConsoleNavigator.navigate(url.apply(
                        ModelRevisionRef.parse(beforeSelect.value()), RevisionLookup.parse(afterSelect.value())))));
        add(compare, shareControls(RevisionLookup.compareUrl(before, after)));
    }

    private Div labelled(String id, String key, HtmlSelect choice) {
        choice.setId(id);
        NativeLabel label = new NativeLabel(getTranslation(key));
        label.setFor(id);
        return Widgets.box("edition-choice", label, choice);
    }

    private Div shareControls(String url) {
        Anchor link = new Anchor(url, getTranslation("changes.link"));
        link.setId("compare-link");
        Span status = new Span();
        status.getElement().setAttribute("role", "status");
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
                        status.getElement(),
                        getTranslation("changes.copied"),
                        getTranslation("changes.not-copied"));
        return Widgets.box("edition-sharing", status, link, copy);
    }
}
