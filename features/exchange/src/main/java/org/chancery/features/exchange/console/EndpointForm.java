package org.chancery.features.exchange.console;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.SimpleForm;
import org.chancery.features.exchange.Endpoint;
import org.chancery.features.exchange.Endpoint.Authentication;

/** Edits all members of an endpoint as text. */
final class EndpointForm extends SimpleForm {

    private static final Set<String> MULTI_LINE = Set.of("urls", "certificates", "policy");
    private static final Set<String> OAUTH2_ONLY = Set.of("tokenUrl", "scope");

    private final transient Map<String, LabelledField> fields = new HashMap<>();

    EndpointForm(ErrorMessages errors, Endpoint initial, Consumer<Endpoint> onProposal) {
        super(errors);
        toTexts(initial).forEach((member, value) -> {
            fields.put(member, addField(member, createField(member)));
            fields.get(member).setValue(value);
        });
        fields.get("authentication").onChange(this::showRelevantFields);
        showRelevantFields();
        onSubmit(
                getTranslation("endpoints.submit"),
                () -> onProposal.accept(new Endpoint(
                        value("name"),
                        value("urls")
                                .lines()
                                .map(String::strip)
                                .filter(line -> !line.isEmpty())
                                .toList(),
                        authentication(),
                        value("client"),
                        value("tokenUrl"),
                        value("scope"),
                        value("certificates"),
                        value("account"),
                        value("publicKey"),
                        value("policy"))));
    }

    /** Returns the members in the order of the form. */
    static Map<String, String> toTexts(Endpoint endpoint) {
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put("name", endpoint.name());
        texts.put("urls", String.join("\n", endpoint.urls()));
        texts.put("authentication", endpoint.authentication().name());
        texts.put("client", endpoint.client());
        texts.put("tokenUrl", endpoint.tokenUrl());
        texts.put("scope", endpoint.scope());
        texts.put("certificates", endpoint.certificates());
        texts.put("account", endpoint.account());
        texts.put("publicKey", endpoint.publicKey());
        texts.put("policy", endpoint.policy());
        return texts;
    }

    private LabelledField createField(String member) {
        String id = "endpoint-" + member;
        String label = getTranslation("endpoints.field." + member);
        if (member.equals("authentication")) {
            List<String> methods =
                    Stream.of(Authentication.values()).map(Enum::name).toList();
            return LabelledField.select(
                    id,
                    label,
                    getTranslation("endpoints.choose"),
                    methods,
                    method -> getTranslation("endpoints.authentication." + method));
        }
        String hint = getTranslation("endpoints.field." + member + ".hint");
        return (MULTI_LINE.contains(member)
                        ? LabelledField.textArea(id, label, hint)
                        : LabelledField.textInput(id, label, hint))
                .with("spellcheck", "false");
    }

    private void showRelevantFields() {
        OAUTH2_ONLY.forEach(member -> fields.get(member).setVisible(authentication() == Authentication.OAUTH2));
        fields.get("client")
                .setVisible(Set.of(Authentication.BASIC, Authentication.OAUTH2).contains(authentication()));
    }

    private Authentication authentication() {
        return Stream.of(Authentication.values())
                .filter(method -> method.name().equals(value("authentication")))
                .findFirst()
                .orElse(Authentication.NONE);
    }

    private String value(String member) {
        return fields.get(member).isVisible() ? fields.get(member).value().strip() : "";
    }
}
