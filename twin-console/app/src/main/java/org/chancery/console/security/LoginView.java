package org.chancery.console.security;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.login.LoginForm;
import com.vaadin.flow.component.login.LoginI18n;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.VaadinServletRequest;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.account.PasskeySigner;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.PublicLayout;
import org.chancery.console.shell.UnsentInputStorage;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.account.UserAccount;

/** The login page. */
@Route(value = "login", layout = PublicLayout.class)
@AnonymousAllowed
public class LoginView extends AbstractConsoleView implements BeforeEnterObserver {

    private final LoginForm form = new LoginForm();
    private final Div errorArea = new Div();
    private final transient PasskeyService passkeys;

    /** The reason why a passkey or identity provider login failed. */
    enum LoginError {
        PASSKEY_NOT_SHOWN,
        PASSKEY_REFUSED,
        PASSKEYS_AWAY,
        PROVIDER_AWAY,
        PROVIDER_REFUSED,
        PROVIDER_SINGLE_FACTOR,
        NOT_LINKED,
        LINK_REFUSED,
        PROVIDER_NOT_TOLD,
        NO_GRANT
    }

    /** The reason why another page has sent the user here. */
    public enum LoginNotice {
        PASSWORD_SET,
        REGISTERED,
        ACCOUNT_CLOSED,
        USERNAME_CHANGED
    }

    public LoginView(
            LoginProperties settings, PasskeyService passkeys, ContactVerifier verifier, List<ConsoleModule> modules) {
        super("login.title");
        this.passkeys = passkeys;
        addClassName("login");
        form.setAction("login");
        form.setForgotPasswordButtonVisible(false);
        form.setI18n(i18n("login.wrong.title", t("login.wrong.text")));
        add(
                new H1(t("login.title")),
                errorArea,
                form,
                accountLinks(settings),
                alternativeMethods(settings.provider(), verifier));
        add(new Paragraph(PortalPaths.link(PortalPaths.HOME, t("login.portal"))));
        modules.forEach(module -> module.loginPanels().forEach(panel -> addComponentAtIndex(2, panel)));
    }

    /** Redirects the browser to the login page with an error. */
    static void redirectWithError(LoginError error, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.sendRedirect(request.getContextPath() + "/login?trouble=" + error);
    }

    /** Opens the login page from another view. */
    public static void openWith(LoginNotice notice) {
        UI.getCurrent().getPage().setLocation("login?done=" + notice);
    }

    private Div accountLinks(LoginProperties settings) {
        Div links = Widgets.box("account-links", new Anchor("recover", t("recover.link")));
        if (settings.selfRegistration()) {
            links.add(new Anchor("register", t("register.title")));
        }
        return links;
    }

    private void showError(LoginError error) {
        errorArea.removeAll();
        errorArea.add(MessageBanner.problem(t("login.trouble"), t("login.trouble." + error)));
    }

    private Div alternativeMethods(LoginProperties.Provider provider, ContactVerifier verifier) {
        NativeButton passkey = new ActionButton("with-passkey", t("login.passkey"), this::requestPasskey);
        Div methods = Widgets.box("other-ways", new Paragraph(t("login.or")), passkey);
        if (verifier.availableTypes().contains(UserAccount.ContactType.PHONE)) {
            methods.add(Widgets.styled(new Anchor("code-login", t("login.code")), "action"));
        }
        if (provider.isConfigured()) {
            Anchor providerLink =
                    new Anchor(OidcLoginFilter.LOGIN_PATH.substring(1), t("login.provider", provider.name()));
            providerLink.setId("with-provider");
            providerLink.setRouterIgnore(true);
            providerLink.addClassName("action");
            methods.add(providerLink);
        }
        return methods;
    }

    private void requestPasskey() {
        errorArea.removeAll();
        HttpServletRequest request = VaadinServletRequest.getCurrent();
        PasskeyChallenge challenge = passkeys.newChallenge(request);
        request.getSession().setAttribute(PasskeyLoginFilter.CHALLENGE, challenge);
        // responds only on failure: a successful login ends the session that would get the response
        getElement()
                .executeJs(
                        "return " + PasskeySigner.MODULE
                                + ".then((passkeys) => passkeys.signIn($0)).then(() => new Promise(() => {}))",
                        passkeys.requestOptions(challenge))
                .then(never -> {}, failure -> showError(LoginError.PASSKEY_NOT_SHOWN));
    }

    /** Clears the unsaved input of the tab's previous user. */
    @Override
    protected void onAttach(AttachEvent attached) {
        UnsentInputStorage.clearOtherUsers(attached.getUI());
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        var parameters = event.getLocation().getQueryParameters().getParameters();
        Stream.of(LoginError.values())
                .filter(error -> parameters.getOrDefault("trouble", List.of()).contains(error.name()))
                .forEach(this::showError);
        Stream.of(LoginNotice.values())
                .filter(notice -> parameters.getOrDefault("done", List.of()).contains(notice.name()))
                .forEach(notice -> {
                    errorArea.removeAll();
                    errorArea.add(MessageBanner.done(t("login.done." + notice), ""));
                });
        form.setError(Stream.of("error", "locked", "busy").anyMatch(parameters::containsKey));
        if (parameters.containsKey("locked")) {
            form.setI18n(i18n("login.locked.title", lockoutMessage(parameters)));
        } else if (parameters.containsKey("busy")) {
            form.setI18n(i18n("login.busy.title", t("login.busy.text")));
        }
    }

    /** The URL can be forged, so only values that the throttle could have produced are displayed. */
    private String lockoutMessage(Map<String, List<String>> parameters) {
        long maxMinutes = LoginThrottle.WINDOW.toMinutes();
        String given = parameters.getOrDefault("minutes", List.of("")).getFirst();
        long minutes = given.matches("\\d") ? Math.clamp(Long.parseLong(given), 1, maxMinutes) : maxMinutes;
        return switch (parameters.get("locked").getFirst()) {
            case "name" -> t("login.locked.name", minutes);
            case "network" -> t("login.locked.network", minutes);
            default -> t("login.locked.here", minutes);
        };
    }

    private LoginI18n i18n(String title, String text) {
        LoginI18n texts = LoginI18n.createDefault();
        LoginI18n.Form labels = texts.getForm();
        labels.setTitle("");
        labels.setUsername(t("login.name"));
        labels.setPassword(t("login.password"));
        labels.setSubmit(t("login.submit"));
        texts.setForm(labels);
        LoginI18n.ErrorMessage message = texts.getErrorMessage();
        message.setTitle(t(title));
        message.setMessage(text);
        message.setUsername(t("login.username.missing"));
        message.setPassword(t("login.password.missing"));
        texts.setErrorMessage(message);
        return texts;
    }
}
