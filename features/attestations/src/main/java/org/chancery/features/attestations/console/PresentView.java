package org.chancery.features.attestations.console;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.UnorderedList;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Location;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.VaadinSession;
import jakarta.annotation.security.PermitAll;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.features.attestations.PresentationService;
import org.chancery.features.attestations.token.TrustedIssuer;

/** Asks for a credential that a form needs. The URL has its {@code type} and the {@code claims}, with commas; or else a wallet's answer, as its fragment. */
@Route(PresentationService.PAGE)
@PermitAll
public class PresentView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String SCHEME = "openid4vp://?";

    /** The session's attribute with the path of the form that asked for the credential. */
    private static final String FORM_PATH = PresentView.class.getName();

    private final transient AttestationScreenContext context;

    PresentView(AttestationScreenContext context) {
        super("present.title");
        this.context = context;
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters query = event.getLocation().getQueryParameters();
        removeAll();
        add(new H1(t("present.title")));
        Optional<String> type = query.getSingleParameter("type");
        if (type.isPresent()) {
            List<String> claims = List.copyOf(new TreeSet<>(
                    TrustedIssuer.split(query.getSingleParameter("claims").orElse(""))));
            Location previous = event.getUI().getActiveViewLocation();
            if (!previous.getPath().isEmpty() && !previous.getPath().equals(PresentationService.PAGE)) {
                VaadinSession.getCurrent().setAttribute(FORM_PATH, previous.getPathWithQueryParameters());
            }
            Div content = new Div();
            add(content);
            context.errors().reportIn(content, () -> showRequest(content, type.get(), claims));
            event.getUI().getPage().addJavaScript(WalletView.SCRIPT);
        } else {
            event.getUI().getPage().executeJs("return location.hash.slice(1)").then(String.class, this::showResult);
        }
    }

    private void showResult(String fragment) {
        // Keeps the credential out of the address bar and the history.
        UI.getCurrent().getPage().getHistory().replaceState(null, PresentationService.PAGE);
        QueryParameters answer = QueryParameters.fromString(fragment);
        try {
            context.presentations()
                    .acceptRedirect(
                            CurrentUser.actor(),
                            answer.getSingleParameter("state").orElse(""),
                            PresentationService.unwrap(
                                    answer.getSingleParameter("vp_token").orElse("")));
            add(MessageBanner.done(t("present.accepted"), t("present.accepted.text")));
        } catch (EngineException refusal) {
            add(MessageBanner.problem(t("present.refused"), context.errors().text(refusal, getLocale())));
        }
        if (VaadinSession.getCurrent().getAttribute(FORM_PATH) instanceof String path) {
            add(new Paragraph(new Anchor(path, t("present.back"))));
        }
    }

    private void showRequest(Div content, String type, List<String> claims) {
        PresentationService.Request request = context.presentations().request(CurrentUser.actor(), type, claims, true);
        String walletPath =
                "/" + WalletView.ROUTE + "?request=" + URLEncoder.encode(request.toQuery(), StandardCharsets.UTF_8);
        UnorderedList wallets = new UnorderedList();
        for (TrustedIssuer issuer : context.presentations().listIssuers()) {
            boolean own = issuer.name().equals(TrustedIssuer.SELF);
            if (issuer.url().matches("https?://.*")
                    && (own || !issuer.url().equals(context.office().url()))
                    && issuer.mayIssue(request.vct(), context.office().clock().instant())) {
                Anchor link = new Anchor(
                        own ? walletPath.substring(1) : issuer.url() + walletPath,
                        own
                                ? t("present.own-wallet")
                                : t("present.other-wallet", context.issuerName(issuer.name(), getLocale())));
                link.setRouterIgnore(true);
                wallets.add(new ListItem(link));
            }
        }
        String uri = SCHEME
                + context.presentations()
                        .request(CurrentUser.actor(), type, claims)
                        .toQuery();
        HtmlContainer code = new HtmlContainer("chancery-qr");
        code.getElement()
                .setAttribute("data-text", uri)
                .setAttribute("role", "img")
                .setAttribute("aria-label", t("present.code"));
        Anchor app = new Anchor();
        app.setText(t("present.app.open"));
        app.setUnsafeHref(uri); // Vaadin allows only the web's schemes
        app.setRouterIgnore(true);
        content.add(
                Widgets.lead(t("present.lead")),
                wallets,
                new H2(t("present.app")),
                new Paragraph(t("present.app.text")),
                code,
                new Paragraph(app));
    }
}
