package org.chancery;

import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.batches.ProcessAdminContext;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.node.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans shared by the process administration views. */
@Configuration(proxyBeanMethods = false)
class ProcessAdminConfiguration {

    @Bean
    ProcessAdminContext processAdminContext(
            Engine engine,
            ModelTextCache texts,
            ErrorMessages errorMessages,
            DisplayNameResolver displayNames,
            DateTimeFormats time) {
        return new ProcessAdminContext(engine, texts, errorMessages, displayNames, time);
    }
}
