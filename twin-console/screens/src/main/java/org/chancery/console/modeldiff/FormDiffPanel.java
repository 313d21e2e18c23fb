package org.chancery.console.modeldiff;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.workbench.ModelDiffService.Change;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Shows the grouped fields of one revision of a form. Changed fields are highlighted and show their rules. */
class FormDiffPanel extends Div {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int MAX_FIELDS = 500;

    private final transient Map<String, String> texts;
    private final transient Map<String, DiffMarker> marks;
    private int count;

    FormDiffPanel(String form, DiffSide side, List<Change> changes) {
        addClassName("marked-fields");
        texts = side.texts();
        marks = side.marks(changes);
        try {
            add(fields(JSON.readTree(form)));
        } catch (JacksonException unreadable) {
            add(new Paragraph(getTranslation("changes.unreadable")));
        }
        if (count > MAX_FIELDS) {
            add(new Paragraph(getTranslation("changes.cut")));
        }
    }

    private UnorderedList fields(JsonNode parent) {
        UnorderedList list = new UnorderedList();
        for (JsonNode component : parent.path("components")) {
            if (++count <= MAX_FIELDS) {
                list.add(field(component));
            }
        }
        return list;
    }

    private ListItem field(JsonNode component) {
        String id = firstNonEmpty(component, "key", "path", "id");
        String defaultLabel = firstNonEmpty(component, "label", "text", "key", "type");
        Span label = new Span(texts.getOrDefault("field." + id, texts.getOrDefault("text." + id, defaultLabel)));
        Div line = new Div(label, Widgets.styled(new Span(String.join(" · ", traits(component))), "muted"));
        line.getElement().setAttribute("data-field", id);
        DiffMarker mark = marks.get(id);
        if (mark != null) {
            Span badge = Widgets.span("heat-note", getTranslation(mark.messageKey()));
            line.addClassName("tone-" + mark.code());
            line.add(badge, new Code(rules(component)));
        }
        return component.path("components").isEmpty() ? new ListItem(line) : new ListItem(line, fields(component));
    }

    private List<String> traits(JsonNode component) {
        List<String> traits = new ArrayList<>();
        if (component.path("validate").path("required").asBoolean(false)) {
            traits.add(getTranslation("changes.field.required"));
        }
        if (component.has("key")
                && !firstNonEmpty(component.path("properties"), "privacy").equals("public")) {
            traits.add(getTranslation("changes.field.personal"));
        }
        return traits;
    }

    private static String rules(JsonNode component) {
        List<String> rules = new ArrayList<>(List.of(firstNonEmpty(component, "type")));
        for (String group : List.of("validate", "conditional", "properties")) {
            component.path(group).properties().forEach(rule -> rules.add(rule.getKey() + " " + rule.getValue()));
        }
        component
                .path("values")
                .forEach(option -> rules.add(option.path("value").toString()));
        return String.join(", ", rules);
    }

    private static String firstNonEmpty(JsonNode component, String... names) {
        return List.of(names).stream()
                .map(component::path)
                .filter(JsonNode::isString)
                .map(JsonNode::asString)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }
}
