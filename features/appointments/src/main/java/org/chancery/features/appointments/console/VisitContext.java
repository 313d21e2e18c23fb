package org.chancery.features.appointments.console;

import java.util.Locale;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.appointments.AppointmentService;
import org.springframework.stereotype.Component;

/** What the screens of appointments need from the application. */
@Component
record VisitContext(
        Engine engine, ErrorMessages errors, DateTimeFormats time, MessageBundles messages, UiChangeBroadcaster live) {

    AppointmentService service() {
        return engine.service(AppointmentService.class);
    }

    VisitFormatter formatter(Locale locale) {
        return new VisitFormatter(messages, time, locale);
    }
}
