package org.chancery.console.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.access.LoginSettings.Grant;
import org.chancery.console.access.LoginSettings.Provider;
import org.chancery.engine.Actor.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the mapping of identity provider claims to accounts. */
class GuestsTest {

    private static final String ISSUER = "https://id.example.org/realms/city";
    private static final Grant CLERK = new Grant("realm:clerk", Set.of(Role.CLERK), "", Set.of());
    private static final Grant AMR = new Grant("group:/amr", Set.of(), "amr", Set.of("amr"));
    private static final Grant TAX = new Grant("group:/tax", Set.of(), "tax", Set.of("tax"));
    private static final Grant AUDIT = new Grant("client:audit", Set.of(Role.AUDITOR), "audit", Set.of());

    static final Grant CITIZENS = new Grant("otherwise", Set.of(Role.APPLICANT), "public", Set.of());

    static Guests guests(Grant... grants) {
        return at(ISSUER, grants);
    }

    private static Guests at(String issuer, Grant... grants) {
        return new Guests(new Provider(issuer, "chancery", Path.of(""), "", false, List.of(grants)));
    }

    private static Map<String, Object> clerkOf(String... groups) {
        return Map.of("realm_access", Map.of("roles", List.of("clerk", "ADMINISTRATOR")), "groups", List.of(groups));
    }

    @Test
    void nothingIsGrantedThatTheSettingsDoNotSay() {
        assertThat(guests().account("s", clerkOf("/amr"))).isEmpty();
        Guests guests = guests(CLERK, AMR, TAX, AUDIT);
        Account clerk = guests.account("s", clerkOf("/amr", "amr-worker")).orElseThrow();
        assertThat(clerk.roles()).containsExactly(Role.CLERK);
        assertThat(clerk.groups()).containsExactly("amr");
        assertThat(guests.account("s", clerkOf())).as("of no organisation").isEmpty();
        assertThat(guests.account("s", clerkOf("/amr", "/tax"))).as("of two").isEmpty();
        assertThat(guests.account("s", Map.of("groups", List.of("/amr"))))
                .as("without a role")
                .isEmpty();
        assertThat(guests.account("s", Map.of("groups", "/amr", "realm_access", List.of("clerk"))))
                .isEmpty();
        Map<String, Object> roles = Map.of("roles", List.of("audit"));
        assertThat(guests.account("s", Map.of("resource_access", Map.of("chancery", roles))))
                .isPresent();
        assertThat(guests.account("s", Map.of("resource_access", Map.of("wiki", roles), "realm_access", roles)))
                .isEmpty();
    }

    @Test
    void otherwiseIsForThoseAloneOfWhomNothingElseHolds() {
        Guests guests = guests(CLERK, AMR, CITIZENS);
        assertThat(guests.account("s", Map.of()).orElseThrow().roles()).containsExactly(Role.APPLICANT);
        assertThat(guests.account("s", clerkOf("/amr")).orElseThrow().roles()).containsExactly(Role.CLERK);
    }

    /** Cases belong to the pseudonym, so changing its derivation would detach users from their cases. */
    @Test
    void thePseudonymFollowsFromIssuerAndSubjectAlone() {
        Account guest = guests(CITIZENS)
                .account("f81d4fae", Map.of("preferred_username", "admin"))
                .orElseThrow();
        assertThat(guest.personId())
                .isEqualTo("p-d5f7517d-b483-f06d-16bc-4955d4c8aa7e")
                .isEqualTo(guest.username());
        assertThat(at("https://other.example.org").pseudonym("f81d4fae")).isNotEqualTo(guest.personId());
    }

    @Test
    void onlyTheOperatorsLinkLeadsToAnAccount(@TempDir Path folder) throws IOException {
        Guests guests = guests(CLERK, AMR, CITIZENS);
        Account earlier = guests.account("s", clerkOf("/amr")).orElseThrow();
        Accounts accounts = new Accounts(folder);
        accounts.put(List.of(linked("liu", "", false)));
        assertThat(Files.readString(folder.resolve("accounts.json")))
                .as("an unlinked account has no provider subject")
                .doesNotContain("providerSubject");
        Identities identities = new Identities(guests, accounts, false);
        assertThat(identities.holds(earlier)).isTrue();

        accounts.put(List.of(linked("liu", "s", false), linked("admin", "d", true)));
        assertThat(identities.holds(earlier)).isFalse();
        assertThat(identities.account("s", Map.of())).map(Account::personId).contains("p-liu");
        assertThat(identities.account("d", Map.of())).as("of the demo").isEmpty();
        assertThat(identities.account("citizen", Map.of("preferred_username", "liu")))
                .map(Account::personId)
                .contains(guests.pseudonym("citizen"));

        accounts.put(List.of(linked("zhao", "s", false)));
        assertThatThrownBy(() -> new Accounts(folder)).hasMessageContaining("another account's providerSubject");
    }

    private static Account linked(String name, String subject, boolean demo) {
        return new Account(name, "hash", "p-" + name, Map.of(), "amr", Set.of(Role.CLERK), Set.of(), demo, subject);
    }

    @Test
    void aProviderIsNotAskedInClearAcrossTheNetwork() {
        for (String issuer : List.of("http://id.example.org", "http://localhost.example.org", "http://localhost@x")) {
            assertThatThrownBy(() -> at(issuer)).hasMessageContaining("https");
        }
    }
}
