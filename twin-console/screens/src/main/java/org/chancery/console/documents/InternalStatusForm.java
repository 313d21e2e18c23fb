package org.chancery.console.documents;

import com.vaadin.flow.component.html.Div;
import java.util.LinkedHashMap;
import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.document.DocumentService.InternalStatus;

/** Shows and changes a case's internal status in the user's organisation. */
class InternalStatusForm extends Div {

    private final SelectWithButton select;
    private InternalStatus shown;

    InternalStatusForm(DocumentPanelFactory context, String number) {
        ActionFeedback feedback = new ActionFeedback(context.errors);
        Map<String, String> options = new LinkedHashMap<>();
        for (InternalStatus status : InternalStatus.values()) {
            options.put(status.name(), getTranslation("papers.status." + status));
        }
        select = new SelectWithButton(
                "internal-status",
                getTranslation("papers.status"),
                options,
                getTranslation("papers.status.set"),
                selected -> feedback.run(
                        () -> context.documentService()
                                .setInternalStatus(CurrentUser.actor(), number, InternalStatus.valueOf(selected)),
                        getTranslation("papers.status.done", options.get(selected))));
        add(select, feedback);
    }

    void show(InternalStatus status) {
        if (status != shown) {
            shown = status;
            select.setValue(status.name());
        }
    }
}
