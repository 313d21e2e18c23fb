package org.chancery.console.sla;

import com.vaadin.flow.component.html.Span;
import org.chancery.engine.api.sla.SlaService.SlaStatus;
import org.chancery.engine.api.sla.SlaService.State;

/** Shows a case's deadline status as a label and an icon, so that it does not depend on colour. */
public class SlaStatusTag extends Span {

    public SlaStatusTag(SlaStatus status, SlaFormatter formatter) {
        this(status.state(), formatter.state(status));
    }

    SlaStatusTag(State state, String text) {
        super(text);
        addClassNames("tag", "clock-tag");
        getElement().setAttribute("data-state", state.name());
        getElement()
                .setAttribute(
                        "data-icon",
                        switch (state) {
                            case ON_TIME -> "clock";
                            case AT_RISK -> "warning";
                            case LATE, CLOSED_LATE -> "late";
                            case PAUSED -> "pause";
                            case CLOSED -> "check";
                        });
    }
}
