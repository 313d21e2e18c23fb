package org.chancery.console.access;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;

/**
 * Maps a user authenticated by the identity provider to an account. One person must not have two identities, which
 * would defeat the four-eyes rule, so a user with a local account signs in as that account once the operator has linked
 * it to their subject. Users may choose their own names, so a matching name never creates a link; it only indicates
 * that one is missing.
 *
 * @param demo whether demo accounts may sign in
 */
record Identities(Guests guests, Accounts accounts, boolean demo) {

    /**
     * @param claims the claims of a verified ID token
     * @return empty if the user is rejected; {@link #trouble} gives the reason
     */
    Optional<Account> account(String subject, Map<String, Object> claims) {
        Optional<Account> linked = accounts.bySubject(subject);
        return linked.isPresent()
                ? linked.filter(account -> demo || !account.demo())
                : guests.account(subject, claims).filter(guest -> !lacksLink(guest, claims));
    }

    LoginView.Trouble trouble(String subject, Map<String, Object> claims) {
        return guests.account(subject, claims).isPresent() ? LoginView.Trouble.NOT_LINKED : LoginView.Trouble.NO_GRANT;
    }

    /** Citizens are exempt: they may share a clerk's user name and must not learn that it exists. */
    private boolean lacksLink(Account guest, Map<String, Object> claims) {
        boolean citizen = guest.groups().isEmpty() && guest.roles().equals(Set.of(Actor.Role.APPLICANT));
        return !citizen
                && claims.get("preferred_username") instanceof String name
                && accounts.byName(name).isPresent();
    }

    /** Returns whether a federated login is still valid. It ends once its subject is linked to a local account. */
    boolean holds(Account guest) {
        return guests.holds(guest)
                && accounts.linked()
                        .noneMatch(account ->
                                guests.pseudonym(account.providerSubject()).equals(guest.personId()));
    }
}
