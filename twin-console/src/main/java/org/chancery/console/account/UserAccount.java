package org.chancery.console.account;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.chancery.engine.Actor;

/**
 * A user who may sign in.
 *
 * @param username the login name, in lower case
 * @param passwordHash Argon2id, in Spring Security's encoding
 * @param personId the user's pseudonym in the engine and the ledger
 * @param names display names by language tag
 * @param organisation code of the user's organisation
 * @param roles system-wide roles
 * @param groups candidate groups whose tasks the user may claim
 * @param demo whether this is one of the demo accounts, which may sign in only under the demo profile
 * @param providerSubject the user's {@code sub} at the identity provider; empty if not linked
 */
public record UserAccount(
        String username,
        String passwordHash,
        String personId,
        Map<String, String> names,
        String organisation,
        Set<Actor.Role> roles,
        Set<String> groups,
        boolean demo,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String providerSubject) {

    /** @throws NullPointerException if a field is missing; the message names it */
    public UserAccount {
        requireField(username, "username");
        requireField(passwordHash, "passwordHash");
        requireField(personId, "personId");
        requireField(organisation, "organisation");
        names = Map.copyOf(requireField(names, "names"));
        roles = Set.copyOf(requireField(roles, "roles"));
        groups = Set.copyOf(requireField(groups, "groups"));
        providerSubject = Objects.requireNonNullElse(providerSubject, "");
    }

    /** Creates an account that is not linked to an identity provider. */
    public UserAccount(
            String username,
            String passwordHash,
            String personId,
            Map<String, String> names,
            String organisation,
            Set<Actor.Role> roles,
            Set<String> groups,
            boolean demo) {
        this(username, passwordHash, personId, names, organisation, roles, groups, demo, "");
    }

    private static <T> T requireField(T value, String name) {
        return Objects.requireNonNull(value, () -> "an account lacks the field '" + name + "'");
    }

    /** Returns the user's identity in the engine. */
    public Actor actor() {
        return new Actor(personId, organisation, roles, groups);
    }

    /** Returns a copy without display names. */
    UserAccount withoutNames() {
        return new UserAccount(
                username, passwordHash, personId, Map.of(), organisation, roles, groups, demo, providerSubject);
    }

    @Override
    public String toString() {
        return "UserAccount[" + username + ", " + personId + "]";
    }
}
