package org.chancery.console.security;

import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.VaadinServletRequest;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.security.SecondFactorLoginFilter.PendingLogin;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;

/** The second step of a password login: asks for a code, or sets up an app if the user has no second factor yet. */
@Route(value = "second-factor", layout = PublicLayout.class)
@AnonymousAllowed
public class SecondFactorView extends AbstractConsoleView {

    public SecondFactorView(
            Engine engine,
            SecondFactorService secondFactor,
            PasskeyService passkeys,
            LoginAuditBuffer audit,
            ErrorMessages errors) {
        super("second-factor.title");
        addClassName("login");
        add(new H1(t("second-factor.title")));
        Optional<PendingLogin> pending = PendingLogin.find(VaadinServletRequest.getCurrent(), secondFactor.now())
                .filter(PendingLogin::needsSecondFactor);
        if (pending.isEmpty()) {
            add(new Paragraph(t("second-factor.expired")));
        } else {
            UserAccount account = pending.get().account();
            if (!account.credentials().totpSecret().isEmpty()) {
                add(codeForm(pending.get(), secondFactor, audit, errors), Widgets.hint(t("second-factor.lost")));
            } else if (passkeys.hasValidPasskey(account)) {
                add(new Paragraph(t("second-factor.use-passkey")), Widgets.hint(t("second-factor.lost")));
            } else {
                add(
                        Widgets.lead(t("second-factor.set-up")),
                        new AuthenticatorSetupForm(account, secondFactor, errors, secret -> {
                            // This page may have been left open while the account changed.
                            if (secondFactor.now().isAfter(pending.get().expiresAt())
                                    || passkeys.hasValidPasskey(account)
                                    || !engine.accounts()
                                            .findByPersonId(account.personId())
                                            .equals(Optional.of(account))) {
                                throw new EngineException.NotPermitted("second-factor.expired", Map.of());
                            }
                            engine.accounts().addAuthenticator(account.actor(), secret);
                            complete(pending.get());
                        }));
            }
        }
        add(new Paragraph(new Anchor("login", t("login.back"))));
    }

    private SimpleForm codeForm(
            PendingLogin login, SecondFactorService secondFactor, LoginAuditBuffer audit, ErrorMessages errors) {
        UserAccount account = login.account();
        String network = ClientNetwork.of(VaadinServletRequest.getCurrent());
        SimpleForm form = new SimpleForm(errors);
        LabelledField code = form.addField("code", LabelledField.code("code", t("authenticator.code"), ""));
        return form.focused().onSubmit(t("login.submit"), () -> {
            try {
                secondFactor.verify(account.personId(), account.credentials().totpSecret(), code.value());
            } catch (EngineException.InvalidInput wrong) {
                audit.recordFailure(login.method(), LoginService.Outcome.REFUSED, account.personId(), network);
                throw wrong;
            }
            complete(login);
        });
    }

    private static void complete(PendingLogin login) {
        login.verified().set(true);
        UI.getCurrent().getPage().setLocation(SecondFactorLoginFilter.PATH);
    }
}
