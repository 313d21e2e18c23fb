package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.ModelTexts;
import org.chancery.engine.Cases;

/** Shows the data entered and decided in a case, as far as the user may see it. */
class CaseFacts extends Section {

    private static final long serialVersionUID = 1;

    private final transient ModelTexts texts;

    CaseFacts(ModelTexts texts) {
        this.texts = texts;
    }

    void show(Cases.View view) {
        List<Cases.Field> fields = view.fields();
        removeAll();
        add(new H2(getTranslation("case.facts")));
        if (fields.isEmpty()) {
            add(new Paragraph(getTranslation("case.facts.none")));
            return;
        }
        add(list(view.definitionId(), fields));
    }

    Facts list(String definitionId, List<Cases.Field> fields) {
        FieldValues values = new FieldValues(texts.of(definitionId, getLocale()), this::getTranslation);
        Facts list = new Facts();
        for (Cases.Field field : fields) {
            String label = ModelTexts.choose(field.labels(), getLocale());
            list.fact(label.isEmpty() ? field.name() : label, value(field, values));
        }
        return list;
    }

    private Component value(Cases.Field field, FieldValues values) {
        return switch (field.state()) {
            case SHOWN ->
                field.value()
                        .<Component>map(value -> values.shown(field.name(), value))
                        .orElseGet(() -> new Span("–"));
            case HIDDEN -> muted("field.hidden");
            case ERASED -> muted("field.erased");
        };
    }

    private Span muted(String key) {
        Span span = new Span(getTranslation(key));
        span.addClassName("muted");
        return span;
    }
}
