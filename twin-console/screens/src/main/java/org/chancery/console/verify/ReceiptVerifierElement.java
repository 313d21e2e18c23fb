package org.chancery.console.verify;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Tag;
import java.time.ZoneId;

/** Verifies receipts and case proof pages in the browser. The server supplies only the language and time zone. */
@Tag("chancery-receipt-check")
class ReceiptVerifierElement extends Component {

    ReceiptVerifierElement(ZoneId zone) {
        getElement().setAttribute("zone", zone.getId());
        getElement().setAttribute("language", getLocale().getLanguage().equals("en") ? "en" : "zh-CN");
    }

    /** Loads the same script that is embedded in every case proof page. */
    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/verify.js");
    }
}
