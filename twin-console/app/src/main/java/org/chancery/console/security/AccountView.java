package org.chancery.console.security;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import java.util.Optional;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;

/** Shows the current user's details, credentials, sessions and recent logins. */
@Route("account")
@PermitAll
public class AccountView extends AbstractConsoleView {

    private static final int RECENT_LIMIT = 10;

    public AccountView(
            Engine engine,
            LoginSessionRegistry sessions,
            PasskeyService passkeys,
            PasswordReauthenticator reauthenticator,
            AccountStore accounts,
            PasswordPolicy policy,
            SecondFactorService secondFactor,
            ApiTokenIssuer tokens,
            ContactVerifier verifier,
            LoginProperties settings,
            ErrorMessages errors,
            DateTimeFormats time) {
        super("account.title");
        addClassNames("wide", "account");
        UserAccount account = accounts.findLocal(CurrentUser.actor().personId())
                .orElse(CurrentUser.get().account());
        Component details = account.access().isCitizen()
                ? new PersonalDetailsPanel(engine, verifier, reauthenticator, errors)
                : details(account);
        add(new H1(t("account.title")), details, new IdentityPanel(engine, errors, time));
        if (FederatedAccounts.isFederated(account) || account.passwordHash().isEmpty()) {
            add(
                    new Section(new H2(t("passkeys.title")), new Paragraph(t("passkeys.at-provider"))),
                    new ActiveSessionsPanel(sessions, time));
        } else {
            add(
                    new CredentialsPanel(
                            account,
                            engine.accounts(),
                            reauthenticator,
                            policy,
                            secondFactor,
                            settings.provider().isConfigured(),
                            errors),
                    new PasskeyPanel(passkeys, reauthenticator, errors, time),
                    new ActiveSessionsPanel(sessions, time),
                    new ApiTokenPanel(account, tokens, reauthenticator, errors, time));
        }
        Section recent = new Section(new H2(t("account.recent")), new Paragraph(t("account.recent.text")));
        recent.setId("recent");
        try {
            recent.add(recentLoginsTable(engine.logins(), new LoginAuditCells(this, getLocale(), time)));
        } catch (EngineException error) {
            recent.add(errors.banner(error, getLocale()));
        }
        add(recent);
    }

    private Component recentLoginsTable(LoginService logins, LoginAuditCells cells) {
        Actor me = CurrentUser.actor();
        List<LoginService.NodeEntry> found = logins.entries(me, Optional.of(me.personId()), false, 0, RECENT_LIMIT);
        if (found.isEmpty()) {
            return Widgets.muted(t("logins.none"));
        }
        DataTable rows = new DataTable(t("account.recent"), cells.headers());
        found.forEach(login -> rows.addRow(cells.of(login.entry()).toArray(Component[]::new)));
        return rows;
    }

    private KeyValueList details(UserAccount account) {
        KeyValueList details = new KeyValueList();
        DisplayNameResolver.name(account, getLocale()).ifPresent(name -> details.addItem(t("users.name"), name));
        if (!account.hasNoUsername()) {
            details.addItem(t("login.username"), account.username());
        }
        return details;
    }
}
