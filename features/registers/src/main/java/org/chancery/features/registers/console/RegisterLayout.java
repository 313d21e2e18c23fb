package org.chancery.features.registers.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Composite;
import com.vaadin.flow.component.HasElement;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.di.Instantiator;
import com.vaadin.flow.router.RouterLayout;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleLayout;
import org.chancery.console.shell.PublicLayout;

/** Uses the console's layout for signed-in users and the public one for visitors, so that both share the same URLs. */
@AnonymousAllowed
public class RegisterLayout extends Composite<Component> implements RouterLayout {

    private final Component layout = CurrentUser.find().isPresent()
            ? Instantiator.get(UI.getCurrent()).createComponent(ConsoleLayout.class)
            : new PublicLayout();

    @Override
    protected Component initContent() {
        return layout;
    }

    @Override
    public void showRouterLayoutContent(HasElement content) {
        ((RouterLayout) layout).showRouterLayoutContent(content);
    }
}
