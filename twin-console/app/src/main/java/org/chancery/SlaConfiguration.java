package org.chancery;

import java.time.Clock;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.sla.SlaPanelFactory;
import org.chancery.engine.api.node.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans for displaying the legal clock. */
@Configuration(proxyBeanMethods = false)
class SlaConfiguration {

    @Bean
    SlaPanelFactory slaPanelFactory(
            Engine engine,
            MessageBundles texts,
            ModelTextCache models,
            DateTimeFormats time,
            ErrorMessages errorMessages,
            UiChangeBroadcaster broadcaster,
            Clock clock) {
        return new SlaPanelFactory(engine.sla(), texts, models, time, errorMessages, broadcaster, clock);
    }
}
