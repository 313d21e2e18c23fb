package org.chancery;

import java.util.Optional;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.documents.DocumentPanelFactory;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.engine.DocumentPolicy;
import org.chancery.engine.Engine;
import org.chancery.engine.VirusScanner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans for documents, comments and drafts. */
@Configuration(proxyBeanMethods = false)
class DocumentConfiguration {

    @Bean
    DocumentPolicy documentRules(DocumentProperties properties, Optional<VirusScanner> own) {
        return properties.toRules(own);
    }

    @Bean
    DocumentPanelFactory folders(
            Engine engine,
            AccountStore accounts,
            DisplayNameResolver people,
            ErrorMessages refusals,
            DateTimeFormats time,
            MessageBundles texts,
            UiChangeBroadcaster live) {
        return new DocumentPanelFactory(engine, accounts, people, refusals, time, texts, live);
    }
}
