package org.chancery.features.attestations.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.PasskeySigner;
import org.chancery.console.form.SuggestionProvider;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.NavigationItem;
import org.chancery.console.web.OpenEndpoints;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.PresentationService;
import org.chancery.features.attestations.SignatureService;
import org.chancery.ledger.Sha256;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds the wallet and the case panels, offers presented credentials to forms, and opens the endpoints for wallets. */
@Configuration(proxyBeanMethods = false)
record AttestationsConsoleModule(AttestationScreenContext context, PasskeySigner passkeys)
        implements ConsoleModule, SuggestionProvider {

    /** Each request carries its own proof, so these need neither a session nor protection against other sites. */
    @Bean
    static OpenEndpoints walletEndpoints() {
        return new OpenEndpoints(List.of(
                CredentialService.PATH + "/**",
                IssuerController.ISSUER_METADATA + "/**",
                IssuerController.SERVER_METADATA + "/**",
                IssuerController.KEY_METADATA + "/**"));
    }

    /** Checking a dossier changes nothing. */
    @Bean
    static OpenEndpoints dossierCheckEndpoint() {
        return new OpenEndpoints(List.of("/" + DossierCheckController.RESULT), true);
    }

    @Bean
    static PasskeySigner.Blocklist blockedKeys(Engine engine) {
        return publicKey -> engine.service(SignatureService.class).isKeyBlocked(Sha256.base64Url(publicKey));
    }

    @Override
    public List<NavigationItem> navigationItems() {
        return List.of(new NavigationItem(
                "wallet.title", WalletView.ROUTE, NavigationItem.Group.WORK, "key", Set.of(Actor.Role.APPLICANT)));
    }

    @Override
    public List<String> stylesheets() {
        return List.of("attestations.css");
    }

    @Override
    public List<CasePanel> casePanels() {
        return List.of(new SigningPanel(context, passkeys), new EndorsementPanel(context), new DossierPanel());
    }

    @Override
    public List<Component> taskPanels(String caseNumber) {
        List<SignatureService.Summary> documents = context.signatures().list(CurrentUser.actor(), caseNumber);
        if (documents.isEmpty()) {
            return List.of();
        }
        SigningPanel panel = new SigningPanel(context, passkeys);
        panel.show(caseNumber, documents);
        return List.of(panel);
    }

    @Override
    public List<Suggestion> suggest(Actor user, String source, String prefix) {
        return Optional.of(source)
                .filter(name -> name.startsWith(PresentationService.LOOKUP))
                .flatMap(name ->
                        context.presentations().findUnused(user, name.substring(PresentationService.LOOKUP.length())))
                .map(presented -> new Suggestion(
                        context.issuerName(presented.issuer(), UI.getCurrent().getLocale()), "", presented.claims()))
                .stream()
                .toList();
    }
}
