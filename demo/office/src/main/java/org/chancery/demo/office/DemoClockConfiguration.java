package org.chancery.demo.office;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Gives a node a {@link DemoClock} if it was started with {@code chancery demo office}, now or earlier. */
@Conditional(DemoClockConfiguration.HasDemoClock.class)
@Import({DemoTimeline.class, DemoHistory.class})
class DemoClockConfiguration {

    private static final int BAR_WIDTH = 20;

    static final class HasDemoClock implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment settings = context.getEnvironment();
            return settings.getProperty("chancery.example-history", Boolean.class, false)
                    || Files.exists(data(settings).resolve(DemoClock.FILE));
        }
    }

    private static Path data(Environment settings) {
        return Path.of(settings.getProperty("chancery.data", "data"));
    }

    @Bean
    @Primary
    static DemoClock demoClock(Environment settings) throws IOException {
        return DemoClock.open(data(settings));
    }

    @Bean
    static ApplicationListener<ApplicationStartedEvent> historyProgressBar(DemoClock clock, DemoProgress progress) {
        return started -> {
            if (clock.isInThePast()) {
                progress.onChange(DemoClockConfiguration::printProgress);
            }
        };
    }

    /** Redraws one line on a terminal. A log gets a line for every tenth. */
    private static void printProgress(int percent) {
        boolean terminal = System.console() != null;
        int done = percent * BAR_WIDTH / 100;
        if (terminal || percent % 10 == 0) {
            System.out.printf(
                    "Building three months of history [%s%s] %d%%%s",
                    "#".repeat(done), " ".repeat(BAR_WIDTH - done), percent, terminal && percent < 100 ? "\r" : "\n");
        }
        if (percent == 100) {
            System.out.println("The office is ready.");
        }
    }
}
