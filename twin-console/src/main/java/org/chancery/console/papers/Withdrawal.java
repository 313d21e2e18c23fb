package org.chancery.console.papers;

import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;

/** Withdraws something after asking once: it cannot be brought back. */
class Withdrawal extends NativeDetails {

    private static final long serialVersionUID = 1;

    /** @param what its name, for those who hear the page */
    Withdrawal(String what, Runnable withdraw) {
        addClassName("withdrawal");
        setSummaryText(getTranslation("papers.withdraw"));
        getSummary().getElement().setAttribute("aria-label", getTranslation("papers.withdraw.what", what));
        NativeButton sure = new NativeButton(getTranslation("papers.withdraw.sure"), click -> withdraw.run());
        sure.addClassName("action");
        setContent(sure);
    }
}
