package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.CaseService;

/** Shows the data entered and decided in a case, as far as the user may see it. */
public class CaseFieldsPanel extends Section {

    private final transient ModelTextCache texts;

    public CaseFieldsPanel(ModelTextCache texts) {
        this.texts = texts;
    }

    public void show(CaseService.View view) {
        List<CaseService.Field> fields = view.fields();
        removeAll();
        add(new H2(getTranslation("case.facts")));
        if (fields.isEmpty()) {
            add(new Paragraph(getTranslation("case.facts.none")));
            return;
        }
        add(fieldList(view.definitionId(), fields));
    }

    public KeyValueList fieldList(String definitionId, List<CaseService.Field> fields) {
        FieldValueFormatter values =
                new FieldValueFormatter(texts.get(definitionId, getLocale()), this::getTranslation);
        KeyValueList list = new KeyValueList();
        for (CaseService.Field field : fields) {
            String label = ModelTextCache.localize(field.labels(), getLocale());
            list.addItem(label.isEmpty() ? field.name() : label, value(field, values));
        }
        return list;
    }

    private Component value(CaseService.Field field, FieldValueFormatter values) {
        return switch (field.state()) {
            case SHOWN ->
                field.value()
                        .<Component>map(value -> values.render(field.name(), value))
                        .orElseGet(() -> new Span("–"));
            case HIDDEN -> muted("field.hidden");
            case ERASED -> muted("field.erased");
        };
    }

    private Span muted(String key) {
        return Widgets.span("muted", getTranslation(key));
    }
}
