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
import java.time.Clock;
import org.chancery.console.access.Account;
import org.chancery.console.access.People;
import org.chancery.console.access.SignedIn;
import org.chancery.console.form.TypedInput;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;

/** The console's layout: the header, role-based navigation and the ledger's write status. */
@Layout
@PermitAll
public class ConsoleLayout extends AppLayout {

    private static final long serialVersionUID = 1;

    private final transient AuthenticationContext session;

    public ConsoleLayout(AuthenticationContext session, Engine engine, Shards shards, LiveChanges live, Clock clock) {
        this.session = session;
        Account person = SignedIn.current().account();
        setPrimarySection(Section.NAVBAR);
        DrawerToggle toggle = new DrawerToggle();
        toggle.setAriaLabel(getTranslation("nav.toggle"));
        Div right = new Div(new StatusChip(shards, live), new Controls(), leave(person));
        right.addClassName("masthead-right");
        if (person.roles().contains(Role.AUDITOR) || person.roles().contains(Role.ADMINISTRATOR)) {
            right.addComponentAsFirst(new AlarmLink(shards, live));
        }
        if (person.roles().contains(Role.CITY_OPERATOR)) {
            right.addComponentAsFirst(new CallLink(engine.controlRoom(), clock, live));
        }
        addToNavbar(
                skip(),
                toggle,
                PublicLayout.brand(getTranslation("product.name"), getTranslation("product.line")),
                right);
        KeyHelp help = new KeyHelp();
        addToNavbar(help); // not in the drawer, which would hide it when closed
        Navigation navigation = new Navigation(person.roles())
                .with("notices", () -> new UnreadCount(engine.workplace().notices()::unread, "notices.unread", live))
                .with(
                        "mentions",
                        () -> new UnreadCount(
                                engine.workplace().papers()::unreadMentions, "papers.mentions.unread", live));
        addToDrawer(who(person), navigation, help.button());
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        super.onAttach(attached);
        TypedInput.forgetOthers(attached.getUI());
        attached.getUI().getPage().addJavaScript("context://console/focus.js");
    }

    /** Creates the first tab stop, which skips the content repeated on every view. */
    private NativeButton skip() {
        NativeButton skip = new NativeButton(getTranslation("nav.skip"));
        skip.addClassName("skip");
        skip.addClickListener(click -> skip.getElement()
                .executeJs("const screen = document.querySelector('.screen');"
                        + " screen.tabIndex = -1; screen.focus(); screen.scrollIntoView()"));
        return skip;
    }

    private Div who(Account person) {
        Span name = new Span(People.name(person, getLocale()).orElse(person.username()));
        name.addClassName("who-name");
        Span duty = new Span(duty(person));
        duty.addClassName("who-duty");
        Div who = new Div(name, duty);
        who.addClassName("who");
        return who;
    }

    private String duty(Account person) {
        if (!person.groups().isEmpty()) {
            return getTranslation("org." + person.organisation());
        }
        return person.roles().stream()
                .map(role -> getTranslation("role." + role))
                .sorted()
                .reduce((one, other) -> one + " · " + other)
                .orElse("");
    }

    private NativeButton leave(Account person) {
        NativeButton button = new NativeButton(getTranslation("nav.leave"), click -> session.logout());
        button.addClassName("bare");
        return button;
    }
}
