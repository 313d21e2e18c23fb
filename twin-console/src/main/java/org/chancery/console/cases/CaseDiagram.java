package org.chancery.console.cases;

import com.vaadin.flow.component.html.Div;
import java.util.Map;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.shell.ModelTexts;
import org.chancery.engine.Cases;
import org.chancery.engine.Engine;

/** Shows a case's model with its current and completed elements. */
class CaseDiagram extends Div {

    private static final long serialVersionUID = 1;

    private final transient Engine engine;
    private final transient ModelTexts texts;
    private Diagram diagram;
    private String drawn = "";

    CaseDiagram(Engine engine, ModelTexts texts) {
        this.engine = engine;
        this.texts = texts;
        addClassName("diagram-place");
    }

    void show(Cases.View view) {
        Map<String, String> names = texts.of(view.definitionId(), getLocale());
        if (!drawn.equals(view.definitionId())) {
            removeAll();
            diagram = new Diagram();
            add(diagram);
            drawn = view.definitionId();
        }
        diagram.show(
                engine.models().diagram(view.definitionId()),
                getTranslation("case.diagram"),
                names,
                view.tokens(),
                view.passed(),
                view.incidents().keySet());
    }
}
