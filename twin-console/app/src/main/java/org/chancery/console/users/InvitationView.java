package org.chancery.console.users;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.time.Clock;
import java.util.Optional;
import org.chancery.console.account.AccountSecret;
import org.chancery.console.security.LoginView;
import org.chancery.console.security.PasswordPolicy;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.SimpleForm;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.node.Engine;

/** Lets an invited user choose a password. The link's secret is in the URL fragment. */
@Route(value = "invitation", layout = PublicLayout.class)
@AnonymousAllowed
public class InvitationView extends AbstractConsoleView {

    public InvitationView(Engine engine, PasswordPolicy policy, ErrorMessages errors, Clock clock) {
        super("invitation.title");
        addClassName("login");
        Div content = new Div();
        add(new H1(t("invitation.title")), content, new Paragraph(new Anchor("login", t("login.back"))));
        getElement()
                .executeJs("addEventListener('hashchange', () => location.reload()); return location.hash.slice(1)")
                .then(
                        String.class,
                        fragment -> errors.reportIn(content, () -> {
                            Optional<AccountSecret> valid = AccountSecret.parse(fragment)
                                    .filter(secret -> engine.accounts()
                                            .findByUsername(secret.username())
                                            .filter(account ->
                                                    account.acceptsInvitation(secret.hash(), clock.instant()))
                                            .isPresent());
                            content.add(
                                    valid.isPresent()
                                            ? passwordForm(valid.get(), engine.accounts(), policy, errors)
                                            : MessageBanner.problem(
                                                    t("invitation.invalid"), t("user.invalid-invitation")));
                        }));
    }

    private SimpleForm passwordForm(
            AccountSecret secret, AccountService accounts, PasswordPolicy policy, ErrorMessages errors) {
        SimpleForm form = new SimpleForm(errors);
        form.add(new Paragraph(t("invitation.text", secret.username())));
        LabelledField password =
                form.addField("password", LabelledField.newPassword("password", t("password.new"), t("password.hint")));
        return form.focused().onSubmit(t("password.save"), () -> {
            accounts.acceptInvitation(
                    secret.username(), secret.hash(), policy.hash(password.value(), secret.username()));
            LoginView.openWith(LoginView.LoginNotice.PASSWORD_SET);
        });
    }
}
