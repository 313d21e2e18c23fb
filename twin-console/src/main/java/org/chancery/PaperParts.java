package org.chancery;

import java.util.Optional;
import org.chancery.console.access.Accounts;
import org.chancery.console.access.People;
import org.chancery.console.papers.Folders;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.DocumentRules;
import org.chancery.engine.Engine;
import org.chancery.engine.VirusScanner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans for documents, comments and drafts. */
@Configuration(proxyBeanMethods = false)
class PaperParts {

    @Bean
    DocumentRules documentRules(DocumentProperties properties, Optional<VirusScanner> own) {
        return properties.rules(own);
    }

    @Bean
    Folders folders(
            Engine engine,
            Accounts accounts,
            People people,
            Refusals refusals,
            OfficeTime time,
            Texts texts,
            LiveChanges live) {
        return new Folders(engine, accounts, people, refusals, time, texts, live);
    }
}
