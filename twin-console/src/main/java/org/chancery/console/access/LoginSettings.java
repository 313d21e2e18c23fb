package org.chancery.console.access;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.chancery.engine.Actor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * What an operator may set about signing in, all under {@code chancery.login.*} and alike on all nodes. How long a session
 * lasts without an act is {@code server.servlet.session.timeout}.
 *
 * @param longest how long a session lasts at most, however busy its person is; default 12 hours
 * @param atOnce sessions of one person on all nodes together; one more ends the one that was used longest ago; 0 for no
 *     limit; default 5, and none in the demo, whose accounts everybody shares
 * @param recordEach how often a node has the ledger record who signed in; failures every fifth time; default a minute
 * @param provider an identity provider beside the accounts; default none
 */
@ConfigurationProperties("chancery.login")
public record LoginSettings(
        @DefaultValue("12h") Duration longest,
        @DefaultValue("5") int atOnce,
        @DefaultValue("1m") Duration recordEach,
        @DefaultValue Provider provider) {

    public LoginSettings {
        require(longest.toMinutes() >= 1, "longest must be a minute or more");
        require(atOnce >= 0, "at-once must be 0 or more");
        require(recordEach.toMillis() >= 100, "record-each must be 100ms or more");
    }

    /**
     * An OpenID Connect provider.
     *
     * @param issuer exactly as its tokens name it; there is no provider if it is empty, which is the default
     * @param clientId under which it knows this installation
     * @param clientSecretFile file whose first line is the client's secret; default none, for a public client
     * @param name what people call it, for the log-in page; default the issuer's host
     * @param singleSignOn whether somebody who is signed in there is let in without being asked again; default false, or
     *     signing out at a counter would keep nobody out
     * @param grants who is what here; default nobody is anything
     */
    public record Provider(
            @DefaultValue("") String issuer,
            @DefaultValue("") String clientId,
            @DefaultValue("") Path clientSecretFile,
            @DefaultValue("") String name,
            @DefaultValue("false") boolean singleSignOn,
            @DefaultValue List<Grant> grants) {

        public Provider {
            clientSecretFile =
                    clientSecretFile == null ? Path.of("") : clientSecretFile; // an empty text binds to nothing
            grants = List.copyOf(grants);
            if (!issuer.isEmpty()) {
                require(isSafe(issuer), "provider.issuer must be an https or localhost URL");
                require(!clientId.isBlank(), "provider.client-id must be set");
                require(
                        clientSecretFile.toString().isEmpty() || Files.isReadable(clientSecretFile),
                        "provider.client-secret-file cannot be read");
                name = name.isBlank() ? URI.create(issuer).getHost() : name;
            }
        }

        boolean isSet() {
            return !issuer.isEmpty();
        }

        private static boolean isSafe(String address) {
            return address.matches("https://[^/\\s]+(/\\S*)?|http://(localhost|127\\.0\\.0\\.1)(:\\d+)?(/\\S*)?");
        }
    }

    /**
     * What one claim of the provider means here.
     *
     * @param when {@code realm:ROLE} (in {@code realm_access.roles}), {@code client:ROLE} (in {@code resource_access} of
     *     this client), {@code group:GROUP} (in {@code groups}), or {@code otherwise}: for whom no other grant holds
     * @param organisation for which they act; may be left to another grant of the same person
     * @param groups whose tasks they may take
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

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("chancery.login." + what);
        }
    }
}
