package org.chancery;

import org.chancery.console.access.People;
import org.chancery.console.batches.Workshop;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans shared by the process administration views. */
@Configuration(proxyBeanMethods = false)
class OperatorParts {

    @Bean
    Workshop workshop(Engine engine, ModelTexts texts, Refusals refusals, People people, OfficeTime time) {
        return new Workshop(engine, texts, refusals, people, time);
    }
}
