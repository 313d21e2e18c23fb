package org.chancery.console.editor;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Span;
import java.util.Map;
import java.util.function.Consumer;

/** A list below the editor with annotations on the elements of the open file. */
abstract class RemarkList extends NativeDetails {

    private static final long serialVersionUID = 1;

    private final transient Consumer<String> select;

    RemarkList(String id, Consumer<String> select) {
        this.select = select;
        setId(id);
    }

    /** Returns a link that selects the element in the editor. */
    final Component place(String element, Map<String, String> texts) {
        if (element.isEmpty()) {
            return new Span(getTranslation("edit.whole-file"));
        }
        NativeButton place = new NativeButton(name(element, texts), click -> select.accept(element));
        place.addClassName("link");
        return place;
    }

    static String name(String element, Map<String, String> texts) {
        return texts.getOrDefault("element." + element, element);
    }
}
