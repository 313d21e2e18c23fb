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
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.EngineException;
import org.chancery.engine.Papers;
import org.chancery.engine.Papers.Draft;
import org.chancery.engine.Tasks;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * Saves a task form as the assignee's draft and shows the save status. It is placed in a {@link FormPanel}, after the
 * form. {@code papers.js} decides when to save, since each save writes a ledger record.
 */
@Tag("chancery-draft")
public class DraftLine extends Component implements HasComponents {

    private static final long serialVersionUID = 1;

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** The JSON values of an untouched field. */
    private static final Set<String> BLANK = Set.of("null", "\"\"", "[]", "false");

    private final transient Papers papers;
    private final transient Refusals refusals;
    private final transient OfficeTime time;
    private final transient Tasks.Detail detail;
    private final transient Optional<Draft> found;

    public DraftLine(Papers papers, Refusals refusals, OfficeTime time, Tasks.Detail detail) {
        this.papers = papers;
        this.refusals = refusals;
        this.time = time;
        this.detail = detail;
        found = papers.draft(SignedIn.actor(), detail.task().id());
        NativeButton save = new NativeButton(getTranslation("draft.save"));
        save.addClassName("action");
        Span state = new Span();
        state.getElement().setAttribute("role", "status");
        add(save, state);
        getElement()
                .setAttribute(
                        "data-found",
                        found.map(draft -> say("draft.restored", draft)).orElse(""))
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
    public Map<String, Object> values() {
        Map<String, Object> values = new HashMap<>(detail.values());
        found.ifPresent(draft -> values.putAll(draft.values()));
        return values;
    }

    private void save(String entered) {
        String task = detail.task().id();
        try {
            papers.saveDraft(SignedIn.actor(), task, changed(JSON.readValue(entered, new TypeReference<>() {})));
            String said = papers.draft(SignedIn.actor(), task)
                    .map(draft -> say("draft.saved", draft))
                    .orElseGet(() -> getTranslation("draft.empty"));
            getElement().callJsFunction("answered", true, said);
        } catch (EngineException refusal) {
            String why = refusals.text(refusal, getLocale());
            getElement().callJsFunction("answered", false, getTranslation("draft.failed", why));
        }
    }

    /** Returns only the values that differ from the case's, since those may change before the draft is restored. */
    private Map<String, Object> changed(Map<String, Object> entered) {
        Map<String, Object> given = FormTexts.parsedLists(detail.values());
        Map<String, Object> changed = new HashMap<>(entered);
        changed.entrySet().removeIf(field -> {
            String now = JSON.writeValueAsString(field.getValue());
            String before = JSON.writeValueAsString(given.get(field.getKey()));
            return now.equals(before) || BLANK.contains(now) && BLANK.contains(before);
        });
        return changed;
    }

    private String say(String key, Draft draft) {
        return getTranslation(key, time.second(draft.savedAt(), getLocale()));
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/papers.js");
    }
}
