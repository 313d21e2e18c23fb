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
 * Keeps a task's form as its holder's draft, and says whether that is saved. It stands in a {@link FormPanel}, after the
 * form; {@code papers.js} decides when to save, since each time is a record of the ledger.
 */
@Tag("chancery-draft")
public class DraftLine extends Component implements HasComponents {

    private static final long serialVersionUID = 1;

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** What a form holds for a field that nobody has touched. */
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

    /** What the form begins with: the case's values, and the draft over them. */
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

    /** What differs from the case's values: those may have changed when the draft comes back. */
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
