package org.chancery.console.access;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.engine.Logins;

/** Shows the current user's sessions, passkeys and recent logins. */
@Route("account")
@PermitAll
public class AccountView extends Screen {

    private static final long serialVersionUID = 1;
    private static final int RECENT = 10;

    public AccountView(
            Engine engine,
            OpenLogins open,
            Passkeys passkeys,
            Reassurance reassurance,
            Refusals refusals,
            OfficeTime time) {
        super("account.title");
        addClassNames("wide", "account");
        add(new H1(t("account.title")), new OwnSessions(open, time));
        add(
                SignedIn.current().isGuest()
                        ? new Section(new H2(t("passkeys.title")), new Paragraph(t("passkeys.at-provider")))
                        : new OwnPasskeys(passkeys, reassurance, refusals, time));
        Section recent = new Section(new H2(t("account.recent")), new Paragraph(t("account.recent.text")));
        recent.setId("recent");
        try {
            recent.add(recent(engine.workplace().logins(), new LoginCells(this, getLocale(), time)));
        } catch (EngineException refusal) {
            recent.add(refusals.notice(refusal, getLocale()));
        }
        add(recent);
    }

    private Component recent(Logins logins, LoginCells cells) {
        Actor me = SignedIn.actor();
        List<Logins.Seen> found = logins.entries(me, Optional.of(me.personId()), false, 0, RECENT);
        if (found.isEmpty()) {
            Paragraph none = new Paragraph(t("logins.none"));
            none.addClassName("muted");
            return none;
        }
        Rows rows = new Rows(t("account.recent"), cells.heads());
        found.forEach(seen -> rows.row(cells.of(seen.entry()).toArray(Component[]::new)));
        return rows;
    }
}
