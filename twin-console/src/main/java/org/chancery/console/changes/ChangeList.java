package org.chancery.console.changes;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.engine.Comparisons.Change;

/** Lists changes with their severity in the given order, or states that there are none. */
public class ChangeList extends Div {

    private static final long serialVersionUID = 1;

    public ChangeList(List<Change> changes) {
        this(changes, Optional.empty());
    }

    /** @param show if present, each change is a button that calls it */
    ChangeList(List<Change> changes, Optional<Consumer<Change>> show) {
        addClassName("change-list");
        if (changes.isEmpty()) {
            Paragraph none = new Paragraph(getTranslation("changes.none"));
            none.addClassName("empty");
            add(none);
        } else {
            add(new OrderedList(
                    changes.stream().map(change -> item(change, show)).toArray(ListItem[]::new)));
        }
    }

    private ListItem item(Change change, Optional<Consumer<Change>> show) {
        Span severity = new Span(getTranslation("changes.severity." + change.severity()));
        severity.addClassNames("tag", "change-severity");
        String sentence = change.sentence(getLocale());
        Div words = new Div();
        if (show.isPresent() && !change.file().isEmpty()) {
            NativeButton button = new NativeButton(sentence, click -> show.get().accept(change));
            button.addClassName("change-sentence");
            words.add(button);
        } else {
            words.add(new Span(sentence));
        }
        List<String> particulars = change.particulars(getLocale());
        if (!particulars.isEmpty()) {
            words.add(new UnorderedList(particulars.stream().map(ListItem::new).toArray(ListItem[]::new)));
        }
        ListItem item = new ListItem(severity, words);
        item.getElement().setAttribute("data-severity", change.severity().name());
        return item;
    }
}
