package org.chancery.console.enactment;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Map;
import org.chancery.console.shell.Field;
import org.chancery.console.workbench.Bench;
import org.chancery.engine.EngineException;

/** Shows the engine's validation errors next to their fields. */
record Problems(Bench bench, Map<String, Field> fields) {

    private static final String KIND = "enactment-problem";

    /** Runs an action. If its input is invalid, shows the errors and focuses the first invalid field. */
    void shownOf(Runnable act) {
        fields.values().forEach(Problems::clear);
        try {
            act.run();
        } catch (EngineException.InvalidInput unfit) {
            for (EngineException.InvalidInput.Problem problem : unfit.problems().reversed()) {
                Field field = fields.get(problem.field());
                mark(
                        field,
                        bench.refusals()
                                .text(
                                        problem.code(),
                                        problem.details(),
                                        Map.of(),
                                        UI.getCurrent().getLocale()));
            }
        }
    }

    private static void clear(Field field) {
        field.control().removeAttribute("aria-invalid").removeAttribute("aria-errormessage");
        field.getChildren().filter(child -> child.hasClassName(KIND)).toList().forEach(field::remove);
    }

    private static void mark(Field field, String text) {
        Paragraph said = new Paragraph(text);
        said.setId(field.control().getAttribute("id") + "-problem");
        said.addClassName(KIND);
        said.getElement().setAttribute("role", "alert");
        field.add(said);
        field.control()
                .setAttribute("aria-invalid", "true")
                .setAttribute("aria-errormessage", said.getId().orElseThrow())
                .callJsFunction("focus");
    }
}
