package org.chancery.features.attestations.console;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.engine.api.Actor;
import org.chancery.features.attestations.token.Credential;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.ledger.Sha256;
import tools.jackson.databind.json.JsonMapper;

/** A wallet in this browser. Its keys and credentials stay in {@code wallet.js}; the server knows only the documents. */
@Route(WalletView.ROUTE)
@RolesAllowed("APPLICANT")
public class WalletView extends AbstractConsoleView implements BeforeEnterObserver {

    static final String ROUTE = "wallet";
    static final String SCRIPT = "context://console/wallet.js";

    private static final int MAX_DOCUMENTS = 100;

    private final transient AttestationScreenContext context;

    WalletView(AttestationScreenContext context) {
        super("wallet.title");
        this.context = context;
    }

    /** The parameter {@code request} has a verifier's request. */
    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        Actor user = CurrentUser.actor();
        Map<String, Object> data = new TreeMap<>(context.scriptTexts(getLocale()));
        data.put("owner", Sha256.base64Url(user.personId()));
        data.put(
                "request",
                event.getLocation()
                        .getQueryParameters()
                        .getSingleParameter("request")
                        .orElse(""));
        data.put(
                "verifiers",
                context.presentations().listIssuers().stream()
                        .map(TrustedIssuer::url)
                        .toList());
        data.put(
                "documents",
                context.documents().listOwn(user, 0, MAX_DOCUMENTS).stream()
                        .map(own -> Map.of(
                                "code",
                                own.document().code(),
                                "vct",
                                Credential.toVct(own.document().type()),
                                "subject",
                                describe(user, own.document().code()),
                                "issued",
                                t("wallet.issued", own.document().issuedOn().toString()),
                                "valid",
                                own.document().validity() == IssuedDocumentService.Validity.VALID,
                                "validity",
                                t("issued." + own.document().validity())))
                        .toList());
        HtmlContainer wallet = new HtmlContainer("chancery-wallet");
        wallet.getElement().setAttribute("data-content", JsonMapper.shared().writeValueAsString(data));
        removeAll();
        add(new H1(t("wallet.title")), wallet);
        event.getUI().getPage().addJavaScript(SCRIPT);
    }

    /** Returns the document's first values, such as its number and name, which tell it from others of its type. */
    private String describe(Actor holder, String code) {
        return context.documents().get(holder, code).fields().stream()
                .limit(2)
                .flatMap(field -> field.value().stream())
                .map(Object::toString)
                .collect(Collectors.joining(" · "));
    }
}
