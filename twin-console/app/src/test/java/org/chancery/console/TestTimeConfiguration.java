package org.chancery.console;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.chancery.rules.HolidayCalendar;
import org.chancery.rules.TestCalendar;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;

/**
 * Makes the application under test independent of the shipped calendars and of today's date. Component scanning finds
 * this class in every application that starts from the test class path, including child JVMs.
 */
@Configuration(proxyBeanMethods = false)
class TestTimeConfiguration {

    private static final String PROPERTY = "test.monday-morning";

    /**
     * Start argument that replaces the system clock with one that runs on from Monday, 23 November 2026, 09:00 in
     * Shanghai. A test's own clock bean is kept. Leave it out if another process must agree with the application's
     * time.
     */
    static final String MONDAY_MORNING = "--" + PROPERTY + "=true";

    /** One per JVM, so that time does not go backwards when a test restarts the application. */
    private static final Clock CLOCK =
            Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), Instant.parse("2026-11-23T01:00:00Z")));

    @Bean
    @Primary
    HolidayCalendar testCalendar() {
        return TestCalendar.coveringToday();
    }

    @Bean
    static BeanPostProcessor systemClockReplacer(Environment environment) {
        boolean enabled = environment.getProperty(PROPERTY, Boolean.class, false);
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return enabled && Clock.systemUTC().equals(bean) ? CLOCK : bean;
            }
        };
    }
}
