package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.account.InMemoryAccountStore;
import org.chancery.console.security.LoginProperties.Grant;
import org.chancery.console.security.LoginProperties.Provider;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.ledger.MemberScope;
import org.junit.jupiter.api.Test;

/** Tests the mapping of identity provider claims to accounts. */
class FederatedAccountsTest {

    private static final String ISSUER = "https://id.example.org/realms/city";
    private static final Grant CLERK = new Grant("realm:clerk", Set.of(Role.CLERK), "", Set.of());
    private static final Grant AMR = new Grant("group:/amr", Set.of(), "amr", Set.of("amr"));
    private static final Grant TAX = new Grant("group:/tax", Set.of(), "tax", Set.of("tax"));
    private static final Grant AUDIT = new Grant("client:audit", Set.of(Role.AUDITOR), "audit", Set.of());

    static final Grant CITIZENS = new Grant("otherwise", Set.of(Role.APPLICANT), "public", Set.of());

    static FederatedAccounts federatedAccounts(Grant... grants) {
        return forIssuer(ISSUER, grants);
    }

    private static FederatedAccounts forIssuer(String issuer, Grant... grants) {
        return new FederatedAccounts(
                new Provider(issuer, "chancery", Path.of(""), "", false, "citizen_id", "", List.of(grants)),
                MemberScope.ALL::personId);
    }

    private static Map<String, Object> clerkOf(String... groups) {
        return Map.of("realm_access", Map.of("roles", List.of("clerk", "ADMINISTRATOR")), "groups", List.of(groups));
    }

    @Test
    void nothingIsGrantedThatTheSettingsDoNotSay() {
        assertThat(federatedAccounts().toAccount("s", clerkOf("/amr"))).isEmpty();
        FederatedAccounts federated = federatedAccounts(CLERK, AMR, TAX, AUDIT);
        UserAccount clerk =
                federated.toAccount("s", clerkOf("/amr", "amr-worker")).orElseThrow();
        assertThat(clerk.access().roles()).containsExactly(Role.CLERK);
        assertThat(clerk.access().groups()).containsExactly("amr");
        assertThat(federated.toAccount("s", clerkOf())).as("of no organisation").isEmpty();
        assertThat(federated.toAccount("s", clerkOf("/amr", "/tax")))
                .as("of two")
                .isEmpty();
        assertThat(federated.toAccount("s", Map.of("groups", List.of("/amr"))))
                .as("without a role")
                .isEmpty();
        assertThat(federated.toAccount("s", Map.of("groups", "/amr", "realm_access", List.of("clerk"))))
                .isEmpty();
        Map<String, Object> roles = Map.of("roles", List.of("audit"));
        assertThat(federated.toAccount("s", Map.of("resource_access", Map.of("chancery", roles))))
                .isPresent();
        assertThat(federated.toAccount("s", Map.of("resource_access", Map.of("wiki", roles), "realm_access", roles)))
                .isEmpty();
    }

    @Test
    void fallbackGrantAppliesOnlyWithoutAnotherMatch() {
        FederatedAccounts federated = federatedAccounts(CLERK, AMR, CITIZENS);
        assertThat(federated.toAccount("s", Map.of()).orElseThrow().access().roles())
                .containsExactly(Role.APPLICANT);
        assertThat(federated
                        .toAccount("s", clerkOf("/amr"))
                        .orElseThrow()
                        .access()
                        .roles())
                .containsExactly(Role.CLERK);
    }

    /** Cases belong to the pseudonym, so changing its derivation would detach users from their cases. */
    @Test
    void pseudonymFollowsFromIssuerAndSubjectAlone() {
        UserAccount guest = federatedAccounts(CITIZENS)
                .toAccount("f81d4fae", Map.of("preferred_username", "admin"))
                .orElseThrow();
        assertThat(guest.personId())
                .isEqualTo("p-d5f7517d-b483-f06d-16bc-4955d4c8aa7e")
                .isEqualTo(guest.username());
        assertThat(forIssuer("https://other.example.org").pseudonym("f81d4fae")).isNotEqualTo(guest.personId());
    }

    @Test
    void onlyALinkLeadsToALocalAccount() {
        FederatedAccounts federated = federatedAccounts(CLERK, AMR, CITIZENS);
        UserAccount earlier = federated.toAccount("s", clerkOf("/amr")).orElseThrow();
        InMemoryAccountStore accounts = new InMemoryAccountStore(InMemoryAccountStore.clerk("liu", "hash"));
        FederatedIdentityResolver identities = new FederatedIdentityResolver(federated, accounts);
        assertThat(identities.isValid(earlier)).isTrue();

        accounts.put(InMemoryAccountStore.linkedClerk("liu", "s", true));
        accounts.put(InMemoryAccountStore.linkedClerk("zhao", "d", false));
        assertThat(identities.isValid(earlier)).isFalse();
        assertThat(identities.resolve("s", Map.of())).map(UserAccount::personId).contains("p-liu");
        assertThat(identities.resolve("d", Map.of())).as("disabled").isEmpty();
        assertThat(identities.resolve("citizen", Map.of("preferred_username", "liu")))
                .map(UserAccount::personId)
                .contains(federated.pseudonym("citizen"));
    }

    @Test
    void identifierClaimRaisesTheAssuranceLevel() {
        FederatedAccounts federated = federatedAccounts(CITIZENS);
        assertThat(federated
                        .toAccount("s", Map.of("citizen_id", "A1234", "name", "Ann"))
                        .orElseThrow()
                        .profile())
                .isEqualTo(
                        new UserAccount.Profile(Map.of("und", "Ann"), UserAccount.AssuranceLevel.SUBSTANTIAL, "A1234"));
        assertThat(federated.profile(Map.of("citizen_id", "A1234", "preferred_username", "Chosen")))
                .as("a name that the user has chosen")
                .isEqualTo(UserAccount.Profile.unverified(Map.of("und", "Chosen")));
        assertThat(federated
                        .toAccount("s", Map.of("other", "A1234"))
                        .orElseThrow()
                        .profile())
                .isEqualTo(UserAccount.Profile.unverified(Map.of()));
    }

    @Test
    void applicantsIdentityAndConfirmedAddressAreStoredAndDisablingThemEndsTheirAccess() {
        InMemoryAccountStore accounts = new InMemoryAccountStore();
        FederatedIdentityResolver identities = new FederatedIdentityResolver(federatedAccounts(CITIZENS), accounts);
        Map<String, Object> claims =
                new HashMap<>(Map.of("citizen_id", "A1234", "name", "Ann", "email", "a@example.org"));
        UserAccount guest = identities.resolve("s", claims).orElseThrow();

        identities.recordIdentity(guest, claims);
        assertThat(accounts.findLocal(guest.personId()).orElseThrow().email()).isEmpty();
        claims.put("email_verified", true);
        identities.recordIdentity(guest, claims);

        UserAccount stored = accounts.findLocal(guest.personId()).orElseThrow();
        assertThat(stored.profile().verifiedIdentifier()).isEqualTo("A1234");
        assertThat(stored.email()).contains("a@example.org");
        accounts.put(stored.nextGeneration(stored.access(), false));
        assertThat(identities.isValid(guest)).isFalse();
        assertThat(identities.resolve("s", claims)).isEmpty();
    }

    @Test
    void staffWithALocalAccountUnderTheirAddressMustLinkIt() {
        var identities = new FederatedIdentityResolver(
                federatedAccounts(CLERK, AMR),
                new InMemoryAccountStore(InMemoryAccountStore.clerk("wang@office.example", "hash")));
        Map<String, Object> claims = new HashMap<>(clerkOf("/amr"));
        claims.putAll(Map.of("preferred_username", "wang", "email", "wang@office.example"));

        assertThat(identities.resolve("s", claims)).isEmpty();
    }

    @Test
    void staffAreStoredSoThatTheyCanBeDisabled() {
        InMemoryAccountStore accounts = new InMemoryAccountStore();
        var identities = new FederatedIdentityResolver(federatedAccounts(CLERK, AMR), accounts);
        Map<String, Object> claims = new HashMap<>(clerkOf("/amr"));
        claims.put("name", "Ann");

        identities.recordIdentity(identities.resolve("s", claims).orElseThrow(), claims);

        assertThat(accounts.staff())
                .extracting(UserAccount::profile)
                .containsExactly(UserAccount.Profile.unverified(Map.of("und", "Ann")));
    }

    @Test
    void linkDoesNotCaptureAnotherPersonWhoSignsInAtTheProvider() {
        InMemoryAccountStore accounts = new InMemoryAccountStore(InMemoryAccountStore.clerk("liu", "hash"));
        var identities = new FederatedIdentityResolver(federatedAccounts(CITIZENS), accounts);
        var request = new FederatedIdentityResolver.LinkRequest("p-liu", 0);

        assertThat(identities.link(request, "passer-by", Map.of("preferred_username", "zhao")))
                .isFalse();
        assertThat(identities.link(request, "unconfirmed", Map.of("email", "liu")))
                .isFalse();
        assertThat(identities.link(request, "s", Map.of("preferred_username", "liu")))
                .isTrue();
    }

    @Test
    void verifiedCitizenWhoIsHiredAndGetsALocalAccountKeepsTheirOwnCases() {
        InMemoryAccountStore accounts = new InMemoryAccountStore();
        var identities = new FederatedIdentityResolver(federatedAccounts(CLERK, AMR, CITIZENS), accounts);
        Map<String, Object> claims =
                new HashMap<>(Map.of("citizen_id", "A1234", "name", "Ann", "preferred_username", "ann"));
        UserAccount citizen = identities.resolve("s", claims).orElseThrow();
        identities.recordIdentity(citizen, claims);

        claims.putAll(clerkOf("/amr"));
        accounts.put(InMemoryAccountStore.clerk("ann", "hash"));

        assertThat(identities.resolve("s", claims)).map(UserAccount::actor).contains(citizen.actor());
    }

    @Test
    void providerIsNotAskedInClearAcrossTheNetwork() {
        for (String issuer : List.of("http://id.example.org", "http://localhost.example.org", "http://localhost@x")) {
            assertThatThrownBy(() -> forIssuer(issuer)).hasMessageContaining("https");
        }
    }
}
