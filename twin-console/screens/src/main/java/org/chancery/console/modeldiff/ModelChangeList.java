package org.chancery.console.modeldiff;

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
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.workbench.ModelDiffService.Change;

/** Lists changes with their severity in the given order, or states that there are none. */
public class ModelChangeList extends Div {

    public ModelChangeList(List<Change> changes) {
        this(changes, Optional.empty());
    }

    /** @param onSelect if present, each change is a button that calls it */
    ModelChangeList(List<Change> changes, Optional<Consumer<Change>> onSelect) {
        addClassName("change-list");
        if (changes.isEmpty()) {
            add(Widgets.styled(new Paragraph(getTranslation("changes.none")), "empty"));
        } else {
            add(new OrderedList(
                    changes.stream().map(change -> item(change, onSelect)).toArray(ListItem[]::new)));
        }
    }

    private ListItem item(Change change, Optional<Consumer<Change>> onSelect) {
        Span severity = new Span(getTranslation("changes.severity." + change.severity()));
        severity.addClassNames("tag", "change-severity");
        String sentence = change.message(getLocale());
        Div description = new Div();
        if (onSelect.isPresent() && !change.file().isEmpty()) {
            NativeButton button =
                    new NativeButton(sentence, click -> onSelect.get().accept(change));
            button.addClassName("change-sentence");
            description.add(button);
        } else {
            description.add(new Span(sentence));
        }
        List<String> details = change.detailLines(getLocale());
        if (!details.isEmpty()) {
            description.add(
                    new UnorderedList(details.stream().map(ListItem::new).toArray(ListItem[]::new)));
        }
        ListItem item = new ListItem(severity, description);
        item.getElement().setAttribute("data-severity", change.severity().name());
        return item;
    }
}
