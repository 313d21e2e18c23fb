package org.chancery.console.verify;

import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import org.chancery.console.shell.DateTimeFormats;

/** The verification page inside the console's layout, which signed-in users get at {@code /verify}. */
@Route("verify/console")
@PermitAll
public class ConsoleVerifyView extends VerifyView {

    public ConsoleVerifyView(DateTimeFormats time) {
        super(time);
    }
}
