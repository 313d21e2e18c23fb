package org.chancery.console.papers;

import com.vaadin.flow.component.html.Div;
import java.util.LinkedHashMap;
import java.util.Map;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.Papers.InternalStatus;

/** Shows and changes a case's internal status in the user's organisation. */
class InternalStatusForm extends Div {

    private static final long serialVersionUID = 1;

    private final Selection selection;
    private InternalStatus shown;

    InternalStatusForm(Folders with, String number) {
        Outcome outcome = new Outcome(with.refusals);
        Map<String, String> options = new LinkedHashMap<>();
        for (InternalStatus status : InternalStatus.values()) {
            options.put(status.name(), getTranslation("papers.status." + status));
        }
        selection = new Selection(
                "internal-status",
                getTranslation("papers.status"),
                options,
                getTranslation("papers.status.set"),
                chosen -> outcome.of(
                        () -> with.papers().setInternalStatus(SignedIn.actor(), number, InternalStatus.valueOf(chosen)),
                        getTranslation("papers.status.done", options.get(chosen))));
        add(selection, outcome);
    }

    void show(InternalStatus status) {
        if (status != shown) {
            shown = status;
            selection.choose(status.name());
        }
    }
}
