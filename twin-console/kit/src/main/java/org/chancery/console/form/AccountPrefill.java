package org.chancery.console.form;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Fills the fields that have the property {@code fromAccount}. */
public final class AccountPrefill {

    public static final String NAME = "name";

    /** Sources for a field that is usually about the user, but may name someone else. */
    private static final Map<String, String> SUGGESTED =
            Map.of("suggestedName", NAME, "suggestedIdentifier", "identifier");

    private AccountPrefill() {}

    /**
     * Returns the current user's account as it is now, since their identity may have been verified since they signed
     * in.
     */
    public static UserAccount currentAccount(Engine engine) {
        UserAccount signedIn = CurrentUser.get().account();
        return engine.accounts().findByPersonId(signedIn.personId()).orElse(signedIn);
    }

    /** Returns the account's values by the values of that property. */
    public static Map<String, String> valuesOf(UserAccount account) {
        return Map.of(
                NAME,
                DisplayNameResolver.name(account, MessageBundles.CHINESE).orElse(""),
                "identifier",
                account.profile().verifiedIdentifier(),
                "email",
                account.email().orElse(""),
                "phone",
                account.profile().contacts().phone(),
                "address",
                account.profile().contacts().postalAddress());
    }

    /** Like {@link #valuesOf(UserAccount)}, for a user who may act for a principal. The contacts are the user's. */
    public static Map<String, String> valuesOf(UserAccount user, Optional<Principal> principal) {
        Map<String, String> values = new HashMap<>(valuesOf(user));
        values.putAll(verifiedValuesOf(user, principal));
        return values;
    }

    /**
     * Returns the names and numbers for {@link KnownFacts}; empty unless the account is verified. The person in a
     * company's form is the user.
     */
    public static Map<String, String> verifiedValuesOf(UserAccount user, Optional<Principal> principal) {
        Map<String, String> values = new HashMap<>(valuesOf(user));
        values.keySet()
                .retainAll(user.profile().verifiedIdentifier().isEmpty() ? Set.of() : Set.of(NAME, "identifier"));
        principal.ifPresent(found -> {
            values.put(found.isCompany() ? "companyName" : NAME, found.name(MessageBundles.CHINESE));
            values.put(found.isCompany() ? "companyCode" : "identifier", found.identifier());
        });
        return values;
    }

    /**
     * Returns a mutable map of the values of a form's fields, without the empty ones.
     *
     * @param known see {@link #valuesOf}
     */
    public static Map<String, Object> fill(String schema, Map<String, String> known) {
        Map<String, Object> values = new HashMap<>();
        fill(JsonMapper.shared().readTree(schema), known, values);
        return values;
    }

    private static void fill(JsonNode parent, Map<String, String> known, Map<String, Object> values) {
        for (JsonNode component : parent.path("components")) {
            String source = component.at("/properties/fromAccount").asString("");
            String value = known.getOrDefault(SUGGESTED.getOrDefault(source, source), "");
            if (!value.isEmpty()) {
                boolean lacksCountry =
                        component.at("/validate/validationType").asString("").equals("phone") && !value.startsWith("+");
                values.put(component.path("key").asString(""), lacksCountry ? "+86" + value : value);
            }
            if (component.path("type").asString("").equals("group")) {
                fill(component, known, values);
            } else if (component.path("type").asString("").equals("dynamiclist")) {
                Map<String, Object> firstRow = new HashMap<>();
                fill(component, known, firstRow);
                if (!firstRow.isEmpty()) {
                    values.put(component.path("path").asString(""), List.of(firstRow));
                }
            }
        }
    }
}
