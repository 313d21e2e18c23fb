package org.chancery.console.form;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.dependency.JsModule;
import com.vaadin.flow.component.dependency.NpmPackage;
import com.vaadin.flow.dom.DomEvent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.chancery.console.shell.BundledScripts;
import org.chancery.console.shell.UnsentInputStorage;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Renders a form-js form. The browser validates what it can, and the engine validates everything again. */
@Tag("chancery-form")
@NpmPackage(value = "@bpmn-io/form-js-viewer", version = "1.23.0")
@JsModule("./form/chancery-form.js")
@JsModule("./form/typed-input.js") // listed so that the build detects changes to it
public class CaseForm extends Component {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final List<String> MESSAGE_KEYS = List.of(
            "required",
            "pattern",
            "min",
            "max",
            "minLength",
            "maxLength",
            "email",
            "phone",
            "number",
            "select",
            "search",
            "add",
            "remove",
            "none",
            "restored",
            "files-again",
            "file",
            "hash-choose",
            "hash-done",
            "hash-failed",
            "with-example");

    private String currentSchema = "{}";
    private String storageKey = "";

    public CaseForm() {
        addAttachListener(attached -> BundledScripts.FORM.load(attached.getUI()));
        FormLookupConnector.connect(this);
    }

    /** A validation error: the field's key, its label and the message. */
    public record Problem(String field, String label, String text) {}

    /**
     * The submitted values and the browser's validation errors.
     *
     * @param values empty if they are invalid and too long to send
     * @param idempotencyKey the same for every submission of the same input, even across page reloads
     * @param purpose as passed to {@link #submit(String)}
     * @param emptyRows the indexes of the top-level rows whose fields are all hidden by conditions
     * @param hasFiles whether the user has chosen files; the values contain their names
     */
    public record Submission(
            Map<String, Object> values,
            List<Problem> problems,
            String idempotencyKey,
            String purpose,
            Set<Integer> emptyRows,
            boolean hasFiles) {

        Submission withValues(Map<String, Object> changed) {
            return new Submission(changed, problems, idempotencyKey, purpose, emptyRows, hasFiles);
        }
    }

    /**
     * @param schema the form-js schema
     * @param values initial values by field key
     * @param texts the model's texts: {@code field.<key>}, {@code option.<key>.<value>}
     */
    public void show(String schema, Map<String, Object> values, Map<String, String> texts, boolean readOnly) {
        ObjectNode state = JSON.createObjectNode();
        currentSchema = schema;
        JsonNode localized = FormSchemaLocalizer.localize(JSON.readTree(schema), texts);
        state.set("schema", FormSchemaLocalizer.addIdentityHint(localized, getTranslation("form.identity-hint")));
        state.set("data", JSON.valueToTree(FormSchemaLocalizer.parseLists(values)));
        ObjectNode messages = state.putObject("texts");
        MESSAGE_KEYS.forEach(key -> messages.put(key, getTranslation("form." + key)));
        state.put("readOnly", readOnly);
        afterShow(() -> send(getUI().orElseThrow(), schema, state, readOnly));
    }

    /** Runs just before the response, when the page's URL is certain to be this form's. */
    private void send(UI ui, String schema, ObjectNode state, boolean readOnly) {
        if (!readOnly) {
            storageKey = UnsentInputStorage.storageKey(ui, schema);
            state.put("place", storageKey);
            ui.getPage().addJavaScript("context://console/digits.js");
        }
        ui.getPage().addJavaScript("context://console/form-links.js");
        getElement().callJsFunction("show", state.toString());
        if (!readOnly && !state.findValues("fileHash").isEmpty()) {
            ui.getPage().addJavaScript("context://console/file-hash.js");
            getElement().executeJs("window.chanceryFileHash(this)");
        }
    }

    /** Clears the input stored in the browser after a successful submission. */
    void clearStoredInput(UI ui) {
        UnsentInputStorage.remove(ui, storageKey);
    }

    /** Requests the values from the browser; they are delivered to the {@link #onSubmit} listener. */
    public void submit(String purpose) {
        afterShow(() -> getElement().callJsFunction("submit", purpose));
    }

    /** Shows only one top-level row, or none if there is no row with this index. The others keep their input. */
    public void showOnlyRow(int index) {
        afterShow(() -> getElement().callJsFunction("showOnlyRow", index));
    }

    /** Calls reach the browser in the order of this method's calls. */
    private void afterShow(Runnable call) {
        getElement().getNode().runWhenAttached(ui -> ui.beforeClientResponse(this, context -> call.run()));
    }

    public void onSubmit(Consumer<Submission> listener) {
        getElement()
                .addEventListener(
                        "form-submit", event -> listener.accept(parseSubmission(event, JSON.readTree(currentSchema))))
                .addEventData("event.detail");
    }

    /** Shows problems beside their fields. */
    public void showProblems(List<Problem> problems) {
        ObjectNode byField = JSON.createObjectNode();
        problems.forEach(problem ->
                byField.withArray("/" + escapePointer(problem.field())).add(problem.text()));
        afterShow(() -> getElement().callJsFunction("mark", byField.toString()));
    }

    public void focusField(String key) {
        getElement().callJsFunction("focusField", key);
    }

    private static Submission parseSubmission(DomEvent event, JsonNode schema) {
        Submission sent =
                JSON.readValue(event.getEventData().get("event.detail").asString(), Submission.class);
        return sent.withValues(EmptyListNormalizer.normalize(schema, sent.values()));
    }

    /** Escapes a JSON Pointer token (RFC 6901 §3). */
    private static String escapePointer(String key) {
        return key.replace("~", "~0").replace("/", "~1");
    }
}
