package org.chancery.console.diagram;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.dependency.JsModule;
import com.vaadin.flow.component.dependency.NpmPackage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.chancery.console.shell.BundledScripts;
import tools.jackson.databind.json.JsonMapper;

/** A BPMN 2.0 diagram that can be moved and zoomed, not changed. Its content is always told in words beside it. */
@Tag("chancery-diagram")
@NpmPackage(value = "bpmn-js", version = "18.31.1")
@JsModule("./diagram/chancery-diagram.js")
public class Diagram extends Component {

    private static final long serialVersionUID = 1;
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String ELEMENT = "element.";
    private static final Pattern LAID_OUT = Pattern.compile("<([\\w.-]+:)?BPMNPlane\\b");

    /**
     * @param tone the element gets the class {@code tone-TONE}
     * @param notes what is written on it, so that no colour speaks alone
     */
    public record Mark(String element, String tone, List<Note> notes) {}

    /** @param icon a name of icons.css; empty for none */
    public record Note(String tone, String icon, String text) {}

    @Override
    protected void onAttach(AttachEvent attached) {
        BundledScripts.DIAGRAM.load(attached.getUI());
    }

    /**
     * @param xml BPMN 2.0 XML; a model runs without a layout too, and then a sentence stands in its place
     * @param label what the diagram shows, for those who hear it
     * @param texts texts of the model; {@code element.<id>} replaces the names in the diagram
     * @param tokens ids of elements where the case stands
     * @param passed ids of elements and flows it passed
     * @param stuck ids of elements where it cannot go on
     */
    public void show(
            String xml,
            String label,
            Map<String, String> texts,
            List<String> tokens,
            List<String> passed,
            Collection<String> stuck) {
        show(xml, label, texts, Map.of("tokens", tokens, "passed", passed, "incidents", stuck));
    }

    /** The same with marks on elements or flows, and no case. */
    public void show(String xml, String label, Map<String, String> texts, List<Mark> marks) {
        show(xml, label, texts, Map.of("marks", marks));
    }

    private void show(String xml, String label, Map<String, String> texts, Map<String, Object> upon) {
        if (!LAID_OUT.matcher(xml).find()) {
            sayThereIsNone();
            return;
        }
        Map<String, String> names = new HashMap<>();
        texts.forEach((key, text) -> {
            if (key.startsWith(ELEMENT)) {
                names.put(key.substring(ELEMENT.length()), text);
            }
        });
        Map<String, Object> what = new HashMap<>(Map.of(
                "xml",
                LabelRoom.widened(xml),
                "label",
                label,
                "names",
                names,
                "buttons",
                Map.of(
                        "larger",
                        getTranslation("diagram.larger"),
                        "smaller",
                        getTranslation("diagram.smaller"),
                        "here",
                        getTranslation("diagram.here"),
                        "whole",
                        getTranslation("diagram.whole"))));
        what.putAll(upon);
        // kept for scripts that add to the drawing once it is there
        getElement().executeJs("this.drawn = this.show($0)", JSON.writeValueAsString(what));
    }

    private void sayThereIsNone() {
        getElement().executeJs("""
                const note = document.createElement('p');
                note.className = 'empty';
                note.textContent = $0;
                this.resizes?.disconnect();
                this.viewer?.destroy();
                this.viewer = this.drawn = undefined;
                this.replaceChildren(note);""", getTranslation("diagram.none"));
    }
}
