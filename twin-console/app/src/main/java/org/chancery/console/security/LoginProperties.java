package org.chancery.console.security;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Login settings, under {@code chancery.login.*}. Keep them equal on all nodes. The idle timeout is
 * {@code server.servlet.session.timeout}, by default 30 minutes.
 *
 * @param maxLifetime maximum session lifetime regardless of activity
 * @param maxSessions maximum sessions per user across all nodes; a further login ends the least recently used; 0 means no
 *     limit, as in the demo, whose accounts are shared
 * @param auditInterval interval for recording logins in the ledger; failures are recorded every fifth time
 * @param secondFactorRoles roles that need a passkey or an authenticator app, and a token for the APIs; default all
 *     staff roles, and none in the demo
 * @param selfRegistration whether citizens may create accounts; needs {@code chancery.mail.host}, except in the demo
 * @param provider an identity provider in addition to local accounts
 */
@ConfigurationProperties("chancery.login")
public record LoginProperties(
        @DefaultValue("12h") Duration maxLifetime,
        @DefaultValue("5") int maxSessions,
        @DefaultValue("1m") Duration auditInterval,
        Set<Actor.Role> secondFactorRoles,
        @DefaultValue("true") boolean selfRegistration,
        @DefaultValue Provider provider) {

    public LoginProperties {
        secondFactorRoles = Set.copyOf(
                secondFactorRoles == null ? EnumSet.complementOf(EnumSet.of(Actor.Role.APPLICANT)) : secondFactorRoles);
        require(maxLifetime.toMinutes() >= 1, "max-lifetime must be a minute or more");
        require(maxSessions >= 0, "max-sessions must be 0 or more");
        require(auditInterval.toMillis() >= 100, "audit-interval must be 100ms or more");
    }

    /**
     * An OpenID Connect provider.
     *
     * @param issuer the OpenID Connect issuer, exactly as in its tokens; if empty, no provider is used
     * @param clientId this installation's client id
     * @param clientSecretFile file whose first line is the client secret; omit it for a public client
     * @param name display name on the login page; default the issuer's host
     * @param singleSignOn whether a session at the provider is accepted without reauthentication; if so, signing out at
     *     a shared counter may have no effect
     * @param identifierClaim the ID token claim with an identifier that the provider has verified, if any
     * @param secondFactorAcr the {@code acr} value by which the provider confirms a second factor; not needed if its
     *     {@code amr} claim contains {@code mfa}
     * @param grants mappings from claims to permissions
     */
    public record Provider(
            @DefaultValue("") String issuer,
            @DefaultValue("") String clientId,
            @DefaultValue("") Path clientSecretFile,
            @DefaultValue("") String name,
            @DefaultValue("false") boolean singleSignOn,
            @DefaultValue("") String identifierClaim,
            @DefaultValue("") String secondFactorAcr,
            @DefaultValue List<Grant> grants) {

        public Provider {
            clientSecretFile =
                    clientSecretFile == null ? Path.of("") : clientSecretFile; // an empty string binds to null
            grants = List.copyOf(grants);
            if (!issuer.isEmpty()) {
                require(isSecureUrl(issuer), "provider.issuer must be an https or localhost URL");
                require(!clientId.isBlank(), "provider.client-id must be set");
                require(
                        clientSecretFile.toString().isEmpty() || Files.isReadable(clientSecretFile),
                        "provider.client-secret-file cannot be read");
                name = name.isBlank() ? URI.create(issuer).getHost() : name;
            }
        }

        boolean isConfigured() {
            return !issuer.isEmpty();
        }

        private static boolean isSecureUrl(String url) {
            return url.matches("https://[^/\\s]+(/\\S*)?|http://(localhost|127\\.0\\.0\\.1)(:\\d+)?(/\\S*)?");
        }
    }

    /**
     * Maps a provider claim to local permissions.
     *
     * @param when {@code realm:ROLE} (in {@code realm_access.roles}), {@code client:ROLE} (in this client's
     *     {@code resource_access}), {@code group:GROUP} (in {@code groups}), or {@code otherwise} for users who match
     *     no other grant
     * @param roles the roles granted
     * @param organisation the user's organisation; may come from another of the user's grants
     * @param groups candidate groups whose tasks the user may claim
     */
    public record Grant(
            String when,
            @DefaultValue Set<Actor.Role> roles,
            @DefaultValue("") String organisation,
            @DefaultValue Set<String> groups) {

        static final String OTHERWISE = "otherwise";

        public Grant {
            require(
                    Objects.toString(when, "").matches("(realm|client|group):.+|" + OTHERWISE),
                    "provider.grants[].when must be realm:ROLE, client:ROLE, group:GROUP or otherwise");
            roles = Set.copyOf(roles);
            groups = Set.copyOf(groups);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException("chancery.login." + message);
        }
    }
}
