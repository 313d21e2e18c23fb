package org.chancery.console.documents;

import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.NativeDetails;

/** Asks for confirmation before withdrawing an item, which cannot be undone. */
class WithdrawalConfirmation extends NativeDetails {

    /** @param itemName the item's name, for screen readers */
    WithdrawalConfirmation(String itemName, Runnable withdraw) {
        addClassName("withdrawal");
        setSummaryText(getTranslation("papers.withdraw"));
        getSummary().getElement().setAttribute("aria-label", getTranslation("papers.withdraw.what", itemName));
        NativeButton confirm = new NativeButton(getTranslation("papers.withdraw.sure"), click -> withdraw.run());
        confirm.addClassName("action");
        setContent(confirm);
    }
}
