package org.chancery.console.shell;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Map;
import org.chancery.engine.api.EngineException;

/** Shows the engine's validation errors next to their fields. */
public record FieldErrorPresenter(ErrorMessages errors, Map<String, LabelledField> fields) {

    private static final String CSS_CLASS = "field-error";

    /** Runs an action. If its input is invalid, shows the errors and focuses the first invalid field. */
    public void run(Runnable action) {
        fields.values().forEach(FieldErrorPresenter::clear);
        try {
            action.run();
        } catch (EngineException.InvalidInput invalid) {
            if (!invalid.problems().stream().allMatch(problem -> fields.containsKey(problem.field()))) {
                throw invalid;
            }
            for (EngineException.InvalidInput.Problem problem :
                    invalid.problems().reversed()) {
                LabelledField field = fields.get(problem.field());
                showError(
                        field,
                        errors.text(
                                problem.code(),
                                problem.details(),
                                Map.of(),
                                UI.getCurrent().getLocale()));
            }
        }
    }

    private static void clear(LabelledField field) {
        field.inputElement().removeAttribute("aria-invalid").removeAttribute("aria-errormessage");
        field.getChildren()
                .filter(child -> child.hasClassName(CSS_CLASS))
                .toList()
                .forEach(field::remove);
    }

    private static void showError(LabelledField field, String text) {
        Paragraph message = new Paragraph(text);
        message.setId(field.inputElement().getAttribute("id") + "-problem");
        message.addClassName(CSS_CLASS);
        message.getElement().setAttribute("role", "alert");
        field.add(message);
        field.inputElement()
                .setAttribute("aria-invalid", "true")
                .setAttribute("aria-errormessage", message.getId().orElseThrow())
                .callJsFunction("focus");
    }
}
