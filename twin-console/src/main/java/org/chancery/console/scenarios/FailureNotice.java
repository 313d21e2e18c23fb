package org.chancery.console.scenarios;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Paragraph;
import java.util.Map;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.Scenarios.Failure;
import org.chancery.engine.Scenarios.Reason;

/** Shows a scenario's failed line with the expected and actual results. */
final class FailureNotice extends Notice {

    private static final long serialVersionUID = 1;

    /** @param texts the service's texts */
    FailureNotice(Failure failure, Refusals refusals, Map<String, String> texts) {
        super(Kind.PROBLEM, title(failure), "");
        addClassName("scenario-failure");
        if (!failure.text().isEmpty()) {
            add(new Paragraph(new Code(failure.text())));
        }
        for (Reason reason : failure.reasons()) {
            Paragraph said = new Paragraph();
            if (!reason.about().isEmpty()) {
                said.add(new Code(reason.about()), new Text(" "));
            }
            said.add(refusals.text(reason.code(), reason.details(), texts, getLocale()));
            add(said);
        }
    }

    private static String title(Failure failure) {
        return failure.line() == 0
                ? UI.getCurrent().getTranslation("scenarios.not-played")
                : UI.getCurrent().getTranslation("scenarios.failed-at", failure.line());
    }
}
