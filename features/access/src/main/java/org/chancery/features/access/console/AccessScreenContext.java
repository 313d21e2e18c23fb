package org.chancery.features.access.console;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.access.ConsentService;
import org.chancery.features.access.TrackerService;
import org.chancery.features.access.VaultService;
import org.chancery.features.registers.RegisterService;
import org.springframework.stereotype.Component;

/** The services that the screens and the API share. */
@Component
record AccessScreenContext(
        Engine engine,
        ModelTextCache models,
        MessageBundles messages,
        ErrorMessages errors,
        DateTimeFormats time,
        DisplayNameResolver people) {

    TrackerService tracker() {
        return engine.service(TrackerService.class);
    }

    ConsentService consents() {
        return engine.service(ConsentService.class);
    }

    VaultService vaults() {
        return engine.service(VaultService.class);
    }

    RegisterService registers() {
        return engine.service(RegisterService.class);
    }

    AccessFormatter formatter(List<String> definitionIds, Locale locale) {
        Map<String, String> texts = new HashMap<>();
        definitionIds.forEach(id -> texts.putAll(models.get(id, locale)));
        return new AccessFormatter(
                messages,
                texts,
                definitionIds.stream()
                        .findFirst()
                        .map(id -> models.get(id, locale).get("title")),
                locale);
    }
}
