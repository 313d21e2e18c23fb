package org.chancery.console.shell;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.applayout.AppLayout;
import com.vaadin.flow.component.applayout.DrawerToggle;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Layout;
import com.vaadin.flow.spring.security.AuthenticationContext;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;

/** The console's layout: the header, role-based navigation and the ledger's write status. */
@Layout
@PermitAll
public class ConsoleLayout extends AppLayout {

    private final transient AuthenticationContext session;

    public ConsoleLayout(
            AuthenticationContext session,
            Engine engine,
            ShardRegistry shards,
            UiChangeBroadcaster live,
            List<ConsoleModule> listed) {
        List<ConsoleModule> modules = EngineModules.withoutPending(listed);
        this.session = session;
        UserAccount account = CurrentUser.get().account();
        setPrimarySection(Section.NAVBAR);
        DrawerToggle toggle = new DrawerToggle();
        toggle.setAriaLabel(getTranslation("nav.toggle"));
        Div right = new Div(new LedgerStatusChip(shards, live), new PreferenceControls(), logoutButton(account));
        right.addClassName("masthead-right");
        if (account.access().roles().contains(Role.AUDITOR)
                || account.access().roles().contains(Role.ADMINISTRATOR)) {
            right.addComponentAsFirst(new IntegrityAlertLink(shards, live));
        }
        modules.forEach(module -> module.headerItems(account.actor()).forEach(right::addComponentAsFirst));
        modules.forEach(
                module -> module.banners().forEach(banner -> getElement().appendChild(banner.getElement())));
        addToNavbar(
                skipButton(),
                toggle,
                PublicLayout.brand(getTranslation("product.name"), getTranslation("product.line")),
                right);
        KeyboardShortcutsDialog help = new KeyboardShortcutsDialog();
        addToNavbar(help); // not in the drawer, which would hide it when closed
        NavigationMenu navigation = new NavigationMenu(account.access().roles(), modules)
                .withBadge(
                        "mentions",
                        () -> new UnreadCountBadge(engine.documents()::unreadMentions, "papers.mentions.unread", live));
        addToDrawer(userInfo(account), navigation, help.openButton());
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        super.onAttach(attached);
        UnsentInputStorage.clearOtherUsers(attached.getUI());
        attached.getUI().getPage().addJavaScript("context://console/focus.js");
    }

    /** Creates the first tab stop, which skips the content repeated on every view. */
    private NativeButton skipButton() {
        NativeButton skip = Widgets.styled(new NativeButton(getTranslation("nav.skip")), "skip");
        skip.addClickListener(click -> skip.getElement()
                .executeJs("const screen = document.querySelector('.screen');"
                        + " screen.tabIndex = -1; screen.focus(); screen.scrollIntoView()"));
        return skip;
    }

    private Div userInfo(UserAccount account) {
        Span name = new Span(DisplayNameResolver.name(account, getLocale()).orElse(account.username()));
        name.addClassName("who-name");
        name.getElement().setAttribute("translate", "no");
        Span role = Widgets.styled(new Span(roleLabel(account)), "who-duty");
        return Widgets.box("who", name, role);
    }

    private String roleLabel(UserAccount account) {
        if (!account.access().groups().isEmpty()) {
            return Widgets.departmentName(this, account.access().organisation());
        }
        return account.access().roles().stream()
                .map(role -> getTranslation("role." + role))
                .sorted()
                .reduce((one, other) -> one + " · " + other)
                .orElse("");
    }

    private NativeButton logoutButton(UserAccount account) {
        NativeButton button = new NativeButton(getTranslation("nav.leave"), click -> session.logout());
        button.addClassName("bare");
        return button;
    }
}
