package org.chancery.console.papers;

import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;

/** Asks for confirmation before withdrawing an item, which cannot be undone. */
class Withdrawal extends NativeDetails {

    private static final long serialVersionUID = 1;

    /** @param what the item's name, for screen readers */
    Withdrawal(String what, Runnable withdraw) {
        addClassName("withdrawal");
        setSummaryText(getTranslation("papers.withdraw"));
        getSummary().getElement().setAttribute("aria-label", getTranslation("papers.withdraw.what", what));
        NativeButton sure = new NativeButton(getTranslation("papers.withdraw.sure"), click -> withdraw.run());
        sure.addClassName("action");
        setContent(sure);
    }
}
