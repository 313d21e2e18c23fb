package org.chancery.demo.office;

import com.vaadin.flow.router.RouteConfiguration;
import com.vaadin.flow.server.VaadinServiceInitListener;
import com.vaadin.flow.server.startup.ApplicationRouteRegistry;
import java.util.List;
import java.util.Set;
import org.chancery.console.delivery.MessageComposer;
import org.chancery.console.shell.ConsoleLayout;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.NavigationItem;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.notification.NotificationChannel;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.context.annotation.Bean;

/** Delivers to the outbox page what no configured server delivers. {@code demo.outbox=false} turns it off. */
@ConditionalOnBooleanProperty(name = "demo.outbox", matchIfMissing = true)
class DemoOutboxConfiguration {

    @Bean
    DemoOutbox demoOutbox() {
        return new DemoOutbox();
    }

    @Bean
    @ConditionalOnExpression("'${chancery.mail.host:}' == ''")
    NotificationChannel demoMailChannel(DemoOutbox outbox, @Qualifier("mailComposer") MessageComposer composer) {
        return outbox.channel(MessageComposer.MAIL, composer);
    }

    @Bean
    @ConditionalOnExpression("'${chancery.sms.url:}' == ''")
    NotificationChannel demoSmsChannel(DemoOutbox outbox, @Qualifier("smsComposer") MessageComposer composer) {
        return outbox.channel(MessageComposer.SMS, composer);
    }

    @Bean
    VaadinServiceInitListener demoOutboxRoute() {
        return event -> RouteConfiguration.forRegistry(
                        ApplicationRouteRegistry.getInstance(event.getSource().getContext()))
                .setRoute(DemoOutboxView.PATH, DemoOutboxView.class, List.of(ConsoleLayout.class));
    }

    @Bean
    ConsoleModule demoOutboxMenu() {
        return new ConsoleModule() {
            @Override
            public List<NavigationItem> navigationItems() {
                return List.of(new NavigationItem(
                        "outbox.title",
                        DemoOutboxView.PATH,
                        NavigationItem.Group.WORK,
                        "bell",
                        Set.of(Actor.Role.APPLICANT)));
            }
        };
    }
}
