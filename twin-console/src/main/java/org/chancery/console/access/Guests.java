package org.chancery.console.access;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.access.LoginSettings.Grant;
import org.chancery.engine.Actor.Role;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates accounts from an identity provider's claims. These accounts have no password and are not in the accounts
 * file. The pseudonym depends only on issuer and subject (OpenID Connect Core §5.7), so it is the same on all nodes,
 * and a user name chosen at the provider cannot select a local account.
 */
final class Guests {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** Limited because the whole account is stored in a cookie. */
    private static final int LONGEST_NAME = 80;

    private static final String BASIS = "provider ";

    private final LoginSettings.Provider provider;

    /** Used in place of the password hash, so that logins end when the provider settings change. */
    private final String basis;

    Guests(LoginSettings.Provider provider) {
        this.provider = provider;
        Stream<String> grants = provider.grants().stream()
                .map(grant -> List.of(
                                grant.when(),
                                new TreeSet<>(grant.roles()),
                                grant.organisation(),
                                new TreeSet<>(grant.groups()))
                        .toString());
        this.basis = BASIS
                + Fingerprint.of(Stream.concat(Stream.of(provider.issuer(), provider.clientId()), grants.sorted())
                        .collect(Collectors.joining("\n")));
    }

    String pseudonym(String subject) {
        ByteBuffer hash = ByteBuffer.wrap(Fingerprint.bytes(provider.issuer() + "\n" + subject));
        return "p-" + new UUID(hash.getLong(), hash.getLong());
    }

    /**
     * @param claims the claims of a verified ID token
     * @return empty unless the grants yield a role and exactly one organisation
     */
    Optional<Account> account(String subject, Map<String, Object> claims) {
        Set<String> held = held(claims);
        List<Grant> own = grants(held).isEmpty() ? grants(Set.of(Grant.OTHERWISE)) : grants(held);
        Set<Role> roles = own.stream().flatMap(grant -> grant.roles().stream()).collect(Collectors.toSet());
        Set<String> groups =
                own.stream().flatMap(grant -> grant.groups().stream()).collect(Collectors.toSet());
        List<String> organisations = own.stream()
                .map(Grant::organisation)
                .filter(code -> !code.isEmpty())
                .distinct()
                .toList();
        if (roles.isEmpty() || organisations.size() != 1) {
            return Optional.empty();
        }
        String person = pseudonym(subject);
        return Optional.of(
                new Account(person, basis, person, names(claims), organisations.getFirst(), roles, groups, false));
    }

    private List<Grant> grants(Set<String> held) {
        return provider.grants().stream()
                .filter(grant -> held.contains(grant.when()))
                .toList();
    }

    /** Reads roles and groups in Keycloak's format. Roles of other clients in the realm are ignored. */
    private Set<String> held(Map<String, Object> claims) {
        return Stream.of(
                        texts("realm:", claims, "realm_access", "roles"),
                        texts("client:", claims, "resource_access", provider.clientId(), "roles"),
                        texts("group:", claims, "groups"))
                .flatMap(each -> each)
                .collect(Collectors.toSet());
    }

    private static Stream<String> texts(String kind, Map<String, Object> claims, String... path) {
        Object found = claims;
        for (String member : path) {
            found = found instanceof Map<?, ?> members ? members.get(member) : null;
        }
        return found instanceof Collection<?> values ? values.stream().map(value -> kind + value) : Stream.empty();
    }

    private static Map<String, String> names(Map<String, Object> claims) {
        return Stream.of("name", "preferred_username")
                .map(claims::get)
                .filter(name -> name instanceof String text && !text.isBlank())
                .map(name -> name.toString()
                        .strip()
                        .codePoints()
                        .limit(LONGEST_NAME)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()))
                .findFirst()
                .map(name -> Map.of("und", name))
                .orElse(Map.of());
    }

    static boolean made(Account account) {
        return account.passwordHash().startsWith(BASIS);
    }

    /** Returns whether the account was created under the current provider settings. */
    boolean holds(Account guest) {
        return provider.isSet() && guest.passwordHash().equals(basis);
    }

    /** Serialises the account as one line of JSON. */
    static String written(Account guest) {
        return JSON.writeValueAsString(guest);
    }

    static Account read(String written) {
        return JSON.readValue(written, Account.class);
    }
}
