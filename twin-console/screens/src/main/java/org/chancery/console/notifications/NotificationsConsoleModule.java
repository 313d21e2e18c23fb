package org.chancery.console.notifications;

import com.vaadin.flow.component.Component;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.NavigationItem;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnreadCountBadge;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.notification.NotificationService;
import org.springframework.context.annotation.Configuration;

/** Adds the applicant's notifications to the menu. */
@Configuration(proxyBeanMethods = false)
record NotificationsConsoleModule(Engine engine, UiChangeBroadcaster live) implements ConsoleModule {

    private static final String PATH = "notifications";

    @Override
    public List<NavigationItem> navigationItems() {
        return List.of(new NavigationItem(
                "nav.notices", PATH, NavigationItem.Group.WORK, "bell", Set.of(Actor.Role.APPLICANT)));
    }

    @Override
    public Optional<Component> navigationBadge(String path) {
        return path.equals(PATH)
                ? Optional.of(new UnreadCountBadge(
                        engine.service(NotificationService.class)::unreadCount, "notices.unread", live))
                : Optional.empty();
    }
}
