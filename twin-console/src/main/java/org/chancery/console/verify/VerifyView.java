package org.chancery.console.verify;

import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.Widgets;

/** The public page for verifying a receipt, which never leaves the browser. */
@Route(value = "verify", layout = PublicLayout.class)
@AnonymousAllowed
public class VerifyView extends AbstractConsoleView {

    public VerifyView(DateTimeFormats time) {
        super("verify.title");
        addClassName("verify");
        Paragraph lead = Widgets.lead(t("verify.lead"));
        Paragraph offline = Widgets.hint(t("verify.offline"));
        add(new H1(t("verify.title")), lead, new ReceiptVerifierElement(time.zone()), offline);
    }
}
