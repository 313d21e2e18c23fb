package org.chancery.console.security;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.security.LoginProperties.Grant;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.ledger.Sha256;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates accounts from an identity provider's claims. These accounts have no password, and their roles come from each
 * sign-in. The pseudonym depends only on issuer and subject (OpenID Connect Core §5.7), so it is the same on all nodes
 * of an organisation, and a user name chosen at the provider cannot select a local account.
 */
final class FederatedAccounts {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** Limited because the whole account is stored in a cookie. */
    private static final int MAX_NAME_LENGTH = 80;

    private static final String STAMP_PREFIX = "provider ";

    private final LoginProperties.Provider provider;
    private final Function<UUID, String> personIds;

    /** Used in place of the password hash, so that logins end when the provider settings change. */
    private final String settingsStamp;

    /** @param personIds returns the id of the person with this hash of issuer and subject */
    FederatedAccounts(LoginProperties.Provider provider, Function<UUID, String> personIds) {
        this.personIds = personIds;
        this.provider = provider;
        Stream<String> grants = provider.grants().stream()
                .map(grant -> List.of(
                                grant.when(),
                                new TreeSet<>(grant.roles()),
                                grant.organisation(),
                                new TreeSet<>(grant.groups()))
                        .toString());
        this.settingsStamp = STAMP_PREFIX
                + Sha256.base64Url(Stream.concat(Stream.of(provider.issuer(), provider.clientId()), grants.sorted())
                        .collect(Collectors.joining("\n")));
    }

    String pseudonym(String subject) {
        ByteBuffer hash = ByteBuffer.wrap(Sha256.of(provider.issuer() + "\n" + subject));
        return personIds.apply(new UUID(hash.getLong(), hash.getLong()));
    }

    /**
     * @param claims the claims of a verified ID token
     * @return empty unless the grants yield a role and exactly one organisation
     */
    Optional<UserAccount> toAccount(String subject, Map<String, Object> claims) {
        Set<String> authorities = authorities(claims);
        List<Grant> matching = matchingGrants(authorities).isEmpty()
                ? matchingGrants(Set.of(Grant.OTHERWISE))
                : matchingGrants(authorities);
        Set<Role> roles =
                matching.stream().flatMap(grant -> grant.roles().stream()).collect(Collectors.toSet());
        Set<String> groups =
                matching.stream().flatMap(grant -> grant.groups().stream()).collect(Collectors.toSet());
        List<String> organisations = matching.stream()
                .map(Grant::organisation)
                .filter(code -> !code.isEmpty())
                .distinct()
                .toList();
        if (roles.isEmpty() || organisations.size() != 1) {
            return Optional.empty();
        }
        String person = pseudonym(subject);
        UserAccount.Access access = new UserAccount.Access(organisations.getFirst(), roles, groups, subject);
        return Optional.of(new UserAccount(
                person, person, profile(claims), access, UserAccount.Credentials.ofPassword(settingsStamp)));
    }

    /** Returns the account that the user would have without their roles and groups, if that is a citizen's. */
    Optional<UserAccount> toCitizenAccount(String subject, Map<String, Object> claims) {
        return toAccount(subject, Map.of())
                .filter(account -> account.access().isCitizen())
                .map(account -> account.with(profile(claims)));
    }

    /** Returns what the provider says about the user. A number counts only with the claim {@code name}. */
    UserAccount.Profile profile(Map<String, Object> claims) {
        String identifier =
                provider.identifierClaim().isEmpty() || text(claims, "name").isEmpty()
                        ? ""
                        : text(claims, provider.identifierClaim());
        return new UserAccount.Profile(
                names(claims),
                identifier.isEmpty() ? UserAccount.AssuranceLevel.LOW : UserAccount.AssuranceLevel.SUBSTANTIAL,
                identifier,
                Optional.empty(),
                Boolean.TRUE.equals(claims.get("email_verified")) ? text(claims, "email") : "");
    }

    private static String text(Map<String, Object> claims, String name) {
        return claims.get(name) instanceof String text && text.length() <= MAX_NAME_LENGTH ? text.strip() : "";
    }

    private List<Grant> matchingGrants(Set<String> authorities) {
        return provider.grants().stream()
                .filter(grant -> authorities.contains(grant.when()))
                .toList();
    }

    /** Reads roles and groups in Keycloak's format. Roles of other clients in the realm are ignored. */
    private Set<String> authorities(Map<String, Object> claims) {
        return Stream.of(
                        claimValues("realm:", claims, "realm_access", "roles"),
                        claimValues("client:", claims, "resource_access", provider.clientId(), "roles"),
                        claimValues("group:", claims, "groups"))
                .flatMap(each -> each)
                .collect(Collectors.toSet());
    }

    private static Stream<String> claimValues(String prefix, Map<String, Object> claims, String... path) {
        Object found = claims;
        for (String member : path) {
            found = found instanceof Map<?, ?> members ? members.get(member) : null;
        }
        return found instanceof Collection<?> values ? values.stream().map(value -> prefix + value) : Stream.empty();
    }

    private static Map<String, String> names(Map<String, Object> claims) {
        return Stream.of("name", "preferred_username")
                .map(claims::get)
                .filter(name -> name instanceof String text && !text.isBlank())
                .map(name -> name.toString()
                        .strip()
                        .codePoints()
                        .limit(MAX_NAME_LENGTH)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()))
                .findFirst()
                .map(name -> Map.of("und", name))
                .orElse(Map.of());
    }

    static boolean isFederated(UserAccount account) {
        return account.passwordHash().startsWith(STAMP_PREFIX);
    }

    /** Returns whether the user exists only at an identity provider. */
    static boolean isFederated(CurrentUser user) {
        return user.loginMethod() == LoginService.AuthMethod.PROVIDER && isFederated(user.account());
    }

    /** Returns whether the account was created under the current provider settings. */
    boolean isCurrent(UserAccount account) {
        return provider.isConfigured() && account.passwordHash().equals(settingsStamp);
    }

    /** Serialises the account as one line of JSON. */
    static String toJson(UserAccount account) {
        return JSON.writeValueAsString(account);
    }

    static UserAccount fromJson(String json) {
        return JSON.readValue(json, UserAccount.class);
    }
}
