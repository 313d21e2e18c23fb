package org.chancery.console.editor;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Span;
import java.util.Map;
import java.util.function.Consumer;

/** A list below the editor with annotations on the elements of the open file. */
abstract class EditorAnnotationList extends NativeDetails {

    private final transient Consumer<String> onSelect;

    EditorAnnotationList(String id, Consumer<String> onSelect) {
        this.onSelect = onSelect;
        setId(id);
    }

    /** Returns a link that selects the element in the editor. */
    final Component elementLink(String element, Map<String, String> texts) {
        if (element.isEmpty()) {
            return new Span(getTranslation("edit.whole-file"));
        }
        NativeButton link = new NativeButton(elementName(element, texts), click -> onSelect.accept(element));
        link.addClassName("link");
        return link;
    }

    static String elementName(String element, Map<String, String> texts) {
        return texts.getOrDefault("element." + element, element);
    }
}
