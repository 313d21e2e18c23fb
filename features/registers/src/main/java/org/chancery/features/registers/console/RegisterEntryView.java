package org.chancery.features.registers.console;

import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import org.chancery.console.account.CurrentUser;

/** Shows an entry in the console. */
@Route(AbstractRegisterView.ROUTE + "/entry")
@PermitAll
public class RegisterEntryView extends AbstractRegisterView {

    RegisterEntryView(RegisterContext context) {
        super(context);
    }

    @Override
    void show(BeforeEnterEvent event) {
        addPage(page -> new RegisterEntryWriter(
                        context,
                        page,
                        CurrentUser.actor(),
                        register.declaration().name())
                .write());
        FileControls.startFileChecks(this);
    }
}
