package org.chancery.features.attestations.console;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.TreeMap;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.PresentationService;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.token.Credential;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.features.registers.RegisterDeclaration;
import org.springframework.stereotype.Component;

/** The services that the screens and the endpoints share. */
@Component
record AttestationScreenContext(
        Engine engine, ModelTextCache models, MessageBundles messages, ErrorMessages errors, DateTimeFormats time) {

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(2);

    CredentialService credentials() {
        return engine.service(CredentialService.class);
    }

    PresentationService presentations() {
        return engine.service(PresentationService.class);
    }

    SignatureService signatures() {
        return engine.service(SignatureService.class);
    }

    IssuedDocumentService documents() {
        return engine.service(IssuedDocumentService.class);
    }

    OfficeService.Office office() {
        return engine.service(OfficeService.class).office();
    }

    /** A node that is cut off must not sign old statuses with a new time. */
    void requireCurrent() {
        if (!engine.catchUp(CATCH_UP_TIMEOUT)) {
            throw new EngineException.NotCurrent(null);
        }
    }

    String documentTitle(String definitionId, String name, Locale locale) {
        return models.get(definitionId, locale).getOrDefault("document." + name + ".title", name);
    }

    String signerName(String definitionId, String signer, Locale locale) {
        return signer.equals(SignatureService.APPLICANT)
                ? models.get(definitionId, locale)
                        .getOrDefault("party." + signer, messages.getTranslation("signing.applicant", locale))
                : models.partyName(definitionId, signer, locale);
    }

    /** @param name as in the trust register */
    String issuerName(String name, Locale locale) {
        return name.equals(TrustedIssuer.SELF)
                ? messages.getTranslation("product.name", locale)
                : messages.find("org." + name, locale).orElse(name);
    }

    String sealName(String alias, Locale locale) {
        String department = alias.replace(SealStore.SM2_SUFFIX, "");
        return messages.find("org." + department, locale).orElse(department)
                + (alias.equals(department) ? "" : " (SM2)");
    }

    /** Returns what the scripts need in one language: their own texts, and by {@code vct} those of each type. */
    Map<String, Object> scriptTexts(Locale locale) {
        Map<String, String> texts = new TreeMap<>();
        ResourceBundle bundle = ResourceBundle.getBundle("org.chancery.features.attestations.messages", locale);
        bundle.keySet().stream()
                .filter(key -> key.matches("(wallet|checker|refusal)\\..*"))
                .forEach(key -> texts.put(key, bundle.getString(key)));
        Map<String, Object> types = new TreeMap<>();
        for (IssuedDocumentService.DeclaredType declared : documents().listTypes()) {
            RegisterDeclaration.DocumentType type = declared.type();
            Map<String, String> words = new TreeMap<>(models.get(declared.definitionId(), locale));
            words.keySet()
                    .removeIf(key -> !key.startsWith("predicate.")
                            && type.fields().stream()
                                    .noneMatch(field ->
                                            key.equals("field." + field) || key.startsWith("option." + field + ".")));
            words.put("title", documentTitle(declared.definitionId(), type.name(), locale));
            words.put("order", String.join(",", type.fields()));
            types.put(Credential.toVct(type.name()), words);
        }
        return Map.of("texts", texts, "types", types, "language", locale.toLanguageTag());
    }
}
