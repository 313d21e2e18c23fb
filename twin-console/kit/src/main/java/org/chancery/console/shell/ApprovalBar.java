package org.chancery.console.shell;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;

/** The controls for a proposal that needs a second person. The proposer can only withdraw it. */
public class ApprovalBar extends Div {

    /**
     * @param own whether the user made the proposal
     * @param waiting the text that the proposer sees in place of the confirmation controls
     */
    public ApprovalBar(boolean own, String waiting, NativeButton decline, Component... confirmation) {
        addClassName("holding");
        decline.addClassNames("action", "plain");
        if (own) {
            add(new Paragraph(waiting));
        } else {
            add(confirmation);
        }
        add(decline);
    }
}
