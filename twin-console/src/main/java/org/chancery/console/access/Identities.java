package org.chancery.console.access;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;

/**
 * Who somebody is here whom the identity provider vouches for. One person must not be two, or they would be both pairs of
 * eyes: whoever has an account signs in as that, once the operator has linked it to their subject. A name links nothing,
 * since people may choose theirs; it only shows that a link is missing.
 *
 * @param demo whether the demo's accounts may sign in
 */
record Identities(Guests guests, Accounts accounts, boolean demo) {

    /**
     * @param claims of an ID token that was checked
     * @return empty if they are not let in; {@link #trouble} says why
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

    /** Citizens are not asked: any of them may bear a clerk's user name, and must not learn that there is one. */
    private boolean lacksLink(Account guest, Map<String, Object> claims) {
        boolean citizen = guest.groups().isEmpty() && guest.roles().equals(Set.of(Actor.Role.APPLICANT));
        return !citizen
                && claims.get("preferred_username") instanceof String name
                && accounts.byName(name).isPresent();
    }

    /** Whether a guest's log-in still holds: not once they have turned out to be somebody of the file. */
    boolean holds(Account guest) {
        return guests.holds(guest)
                && accounts.linked()
                        .noneMatch(account ->
                                guests.pseudonym(account.providerSubject()).equals(guest.personId()));
    }
}
