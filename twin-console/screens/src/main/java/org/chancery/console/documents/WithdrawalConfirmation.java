package org.chancery.console.documents;

import com.vaadin.flow.component.html.NativeDetails;
import org.chancery.console.shell.ActionButton;

/** Asks for confirmation before withdrawing an item, which cannot be undone. */
class WithdrawalConfirmation extends NativeDetails {

    /** @param itemName the item's name, for screen readers */
    WithdrawalConfirmation(String itemName, Runnable withdraw) {
        addClassName("withdrawal");
        setSummaryText(getTranslation("papers.withdraw"));
        getSummary().getElement().setAttribute("aria-label", getTranslation("papers.withdraw.what", itemName));
        setContent(new ActionButton(getTranslation("papers.withdraw.sure"), withdraw));
    }
}
