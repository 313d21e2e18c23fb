package org.chancery.console.scenarios;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Map;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.workbench.ScenarioService.Failure;
import org.chancery.engine.api.workbench.ScenarioService.Reason;

/** Shows a scenario's failed line with the expected and actual results. */
final class ScenarioFailureBanner extends MessageBanner {

    /** @param texts the service's texts */
    ScenarioFailureBanner(Failure failure, ErrorMessages errors, Map<String, String> texts) {
        super(Kind.PROBLEM, title(failure), "");
        addClassName("scenario-failure");
        if (!failure.text().isEmpty()) {
            add(new Paragraph(new Code(failure.text())));
        }
        for (Reason reason : failure.reasons()) {
            Paragraph message = new Paragraph();
            if (!reason.subject().isEmpty()) {
                message.add(new Code(reason.subject()), new Text(" "));
            }
            message.add(errors.text(reason.code(), reason.details(), texts, getLocale()));
            add(message);
        }
    }

    private static String title(Failure failure) {
        return failure.line() == 0
                ? UI.getCurrent().getTranslation("scenarios.not-played")
                : UI.getCurrent().getTranslation("scenarios.failed-at", failure.line());
    }
}
