package org.chancery.console.shell;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.module.EngineModules;

/** The root route, which forwards to the start page for the user's role. */
@Route("")
@PermitAll
public class HomeView extends Div implements BeforeEnterObserver {

    private final transient List<ConsoleModule> modules;

    public HomeView(List<ConsoleModule> modules) {
        this.modules = EngineModules.withoutPending(modules);
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        event.forwardTo(NavigationMenu.homePath(CurrentUser.actor().roles(), modules));
    }
}
