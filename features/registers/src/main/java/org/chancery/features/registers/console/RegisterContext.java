package org.chancery.features.registers.console;

import java.util.Locale;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.registers.RegisterLoadService;
import org.chancery.features.registers.RegisterService;
import org.springframework.stereotype.Component;

/** The services that the screens and the API share. */
@Component
record RegisterContext(
        Engine engine, ErrorMessages errors, ModelTextCache texts, MessageBundles messages, DateTimeFormats time) {

    RegisterService registers() {
        return engine.service(RegisterService.class);
    }

    RegisterLoadService loads() {
        return engine.service(RegisterLoadService.class);
    }

    RegisterFormatter formatter(RegisterService.Register register, Locale locale) {
        return new RegisterFormatter(
                register.declaration(),
                texts.get(register.definitionId(), locale),
                key -> messages.getTranslation(key, locale));
    }
}
