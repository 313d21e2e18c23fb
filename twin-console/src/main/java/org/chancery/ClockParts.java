package org.chancery;

import java.time.Clock;
import org.chancery.console.clock.ClockPanels;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Engine;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans for displaying the legal clock. */
@Configuration(proxyBeanMethods = false)
class ClockParts {

    @Bean
    ClockPanels clockPanels(
            Engine engine,
            Texts texts,
            ModelTexts models,
            OfficeTime time,
            Refusals refusals,
            LiveChanges live,
            Clock clock) {
        return new ClockPanels(engine.workplace().deadlines(), texts, models, time, refusals, live, clock);
    }
}
