package org.chancery.console.cases;

import com.vaadin.flow.component.html.Div;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.diagram.BpmnViewer;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;

/** Shows a case's model with its current and completed elements. The large diagram library loads only once it is opened. */
class CaseDiagram extends Div {

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private BpmnViewer diagram;
    private String renderedDefinitionId = "";
    private transient CaseService.View latest;
    private boolean opened;

    CaseDiagram(Engine engine, ModelTextCache texts) {
        this.engine = engine;
        this.texts = texts;
        addClassName("diagram-place");
    }

    void open() {
        if (!opened) {
            opened = true;
            Optional.ofNullable(latest).ifPresent(this::show);
        }
    }

    void show(CaseService.View view) {
        latest = view;
        if (!opened) {
            return;
        }
        Map<String, String> names = texts.get(view.definitionId(), getLocale());
        if (!renderedDefinitionId.equals(view.definitionId())) {
            removeAll();
            diagram = new BpmnViewer();
            add(diagram);
            renderedDefinitionId = view.definitionId();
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
