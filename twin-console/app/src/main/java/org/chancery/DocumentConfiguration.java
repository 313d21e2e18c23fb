package org.chancery;

import java.util.Optional;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.documents.DocumentPanelFactory;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.api.document.VirusScanner;
import org.chancery.engine.api.node.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Beans for documents, comments and drafts. */
@Configuration(proxyBeanMethods = false)
class DocumentConfiguration {

    @Bean
    DocumentPolicy documentPolicy(
            DocumentProperties properties, Optional<VirusScanner> customScanner, Environment settings) {
        return properties.toRules(customScanner, settings.getProperty("chancery.documentation.font", ""));
    }

    @Bean
    DocumentPanelFactory documentPanelFactory(
            Engine engine,
            AccountStore accounts,
            DisplayNameResolver displayNames,
            ErrorMessages errorMessages,
            DateTimeFormats time,
            MessageBundles texts,
            UiChangeBroadcaster broadcaster) {
        return new DocumentPanelFactory(engine, accounts, displayNames, errorMessages, time, texts, broadcaster);
    }
}
