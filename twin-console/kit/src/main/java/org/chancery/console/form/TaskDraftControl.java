package org.chancery.console.form;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HasComponents;
import com.vaadin.flow.component.Tag;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Span;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.document.DocumentService.Draft;
import org.chancery.engine.api.task.UserTaskService;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Saves a task form as the assignee's draft and shows the save status. It is placed in a {@link FormPanel}, after the
 * form. {@code papers.js} decides when to save, since each save writes a ledger record.
 */
@Tag("chancery-draft")
public class TaskDraftControl extends Component implements HasComponents {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** The JSON values of an untouched field. */
    private static final Set<String> BLANK = Set.of("null", "\"\"", "[]", "false");

    private final transient DocumentService documents;
    private final transient ErrorMessages errors;
    private final transient DateTimeFormats time;
    private final transient UserTaskService.Detail detail;
    private final transient Optional<Draft> savedDraft;

    public TaskDraftControl(
            DocumentService documents, ErrorMessages errors, DateTimeFormats time, UserTaskService.Detail detail) {
        this.documents = documents;
        this.errors = errors;
        this.time = time;
        this.detail = detail;
        savedDraft = documents.findDraft(CurrentUser.actor(), detail.task().id());
        NativeButton save = Widgets.styled(new NativeButton(getTranslation("draft.save")), "action");
        Span state = new Span();
        state.getElement().setAttribute("role", "status");
        add(save, state);
        getElement()
                .setAttribute(
                        "data-found",
                        savedDraft
                                .map(draft -> message("draft.restored", draft))
                                .orElse(""))
                .setAttribute("data-unsaved", getTranslation("draft.unsaved"))
                .setAttribute("data-saving", getTranslation("draft.saving"))
                .setAttribute("data-failed", getTranslation("draft.failed", getTranslation("draft.no-answer")))
                .setAttribute("data-too-long", getTranslation("draft.failed", getTranslation("draft.too-long")))
                .addEventListener(
                        "draft-save",
                        event -> save(event.getEventData().get("event.detail").asString()))
                .addEventData("event.detail");
    }

    /** Returns the case's values, overridden by the draft. */
    public Map<String, Object> initialValues() {
        Map<String, Object> values = new HashMap<>(detail.values());
        savedDraft.ifPresent(draft -> values.putAll(draft.values()));
        return values;
    }

    private void save(String entered) {
        String task = detail.task().id();
        try {
            documents.saveDraft(
                    CurrentUser.actor(), task, changedValues(JSON.readValue(entered, new TypeReference<>() {})));
            String message = documents
                    .findDraft(CurrentUser.actor(), task)
                    .map(draft -> message("draft.saved", draft))
                    .orElseGet(() -> getTranslation("draft.empty"));
            getElement().callJsFunction("answered", true, message);
        } catch (EngineException error) {
            String reason = errors.text(error, getLocale());
            getElement().callJsFunction("answered", false, getTranslation("draft.failed", reason));
        }
    }

    /** Returns only the values that differ from the case's, since those may change before the draft is restored. */
    private Map<String, Object> changedValues(Map<String, Object> entered) {
        Map<String, Object> original = FormSchemaLocalizer.parseLists(detail.values());
        Map<String, Object> changed = new HashMap<>(entered);
        changed.entrySet().removeIf(field -> {
            String now = JSON.writeValueAsString(field.getValue());
            String before = JSON.writeValueAsString(original.get(field.getKey()));
            return now.equals(before) || BLANK.contains(now) && BLANK.contains(before);
        });
        return changed;
    }

    private String message(String key, Draft draft) {
        return getTranslation(key, time.dateTimeWithSeconds(draft.savedAt(), getLocale()));
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/papers.js");
    }
}
