package org.chancery.console.verify;

import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.Widgets;

/** The public page for verifying a receipt, which never leaves the browser. */
@Route(value = "verify", layout = PublicLayout.class)
@AnonymousAllowed
public class VerifyView extends AbstractConsoleView implements BeforeEnterObserver {

    public VerifyView(DateTimeFormats time) {
        super("verify.title");
        addClassName("verify");
        Paragraph lead = Widgets.lead(t("verify.lead"));
        Paragraph offline = Widgets.hint(t("verify.offline"));
        add(new H1(t("verify.title")), lead, new ReceiptVerifierElement(time.zone()), offline);
    }

    /** Rerouting keeps the URL, whose fragment may hold the content of a QR code. */
    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        if (event.getNavigationTarget() == VerifyView.class
                && CurrentUser.find().isPresent()) {
            event.rerouteTo(ConsoleVerifyView.class);
        }
    }
}
