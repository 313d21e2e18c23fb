package org.chancery.console.editor;

import com.vaadin.flow.component.ClientCallable;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.dependency.JsModule;
import com.vaadin.flow.component.dependency.NpmPackage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.ModelFiles;
import tools.jackson.databind.json.JsonMapper;

/** A BPMN file in the modeler of bpmn-js. It changes the names of elements in the process's texts along with it. */
class ProcessEditor extends FileEditor {

    private static final long serialVersionUID = 1;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Canvas canvas = new Canvas();

    /** Counts the files that were shown: what is told of an earlier one would undo what came since. */
    private int opening;

    private String file;
    private boolean editable;
    private transient ElementNames names;
    private transient Listener listener;

    /** What the draft was last told, or had. */
    private final transient Map<String, String> told = new HashMap<>();

    /** @param names what differs from the texts as they were opened */
    private record Written(String xml, ElementNames.Names names) {}

    ProcessEditor() {
        add(canvas);
    }

    @Override
    public void open(ModelFiles files, String file, boolean editable, Listener listener) {
        this.file = file;
        this.editable = editable;
        this.listener = listener;
        names = new ElementNames(files, file, getLocale());
        told.clear();
        told.putAll(files.texts());
        Map<String, Object> given = new HashMap<>(ProcessKit.of(files, getLocale()));
        given.putAll(Map.of("opening", ++opening, "file", file, "xml", told.get(file), "editable", editable));
        names.all().ifPresent(all -> given.put("names", all));
        canvas.getElement().callJsFunction("show", JSON.writeValueAsString(given));
    }

    @Override
    public void mark(List<Mark> marks) {
        canvas.getElement().callJsFunction("mark", JSON.writeValueAsString(marks));
    }

    @Override
    public void select(String element) {
        canvas.getElement().callJsFunction("select", element);
    }

    private void take(Written written) {
        Map<String, String> changed = new HashMap<>(names.filesWith(written.names()));
        changed.put(file, written.xml());
        changed.entrySet().removeIf(one -> one.getValue().equals(told.get(one.getKey())));
        told.putAll(changed);
        if (!changed.isEmpty()) {
            listener.changed(changed);
        }
    }

    @Tag("chancery-process-editor")
    @NpmPackage(value = "bpmn-js", version = "18.31.1")
    @NpmPackage(value = "bpmn-js-properties-panel", version = "5.65.3")
    @NpmPackage(value = "@bpmn-io/properties-panel", version = "3.58.1")
    @NpmPackage(value = "bpmn-js-element-templates", version = "2.40.2")
    @NpmPackage(value = "camunda-bpmn-moddle", version = "8.0.1")
    @NpmPackage(value = "camunda-bpmn-js-behaviors", version = "1.18.0")
    @NpmPackage(value = "bpmn-js-token-simulation", version = "0.39.4")
    @NpmPackage(value = "bpmn-auto-layout", version = "1.3.0")
    @NpmPackage(value = "bpmn-js-i18n", version = "2.3.0")
    @JsModule("./process/chancery-process-editor.js")
    private final class Canvas extends Component {

        private static final long serialVersionUID = 1;

        @ClientCallable
        private void changed(int of, String written) {
            if (editable && of == opening) {
                take(JSON.readValue(written, Written.class));
            }
        }

        @ClientCallable
        private void selected(String element) {
            listener.selected(element);
        }
    }
}
