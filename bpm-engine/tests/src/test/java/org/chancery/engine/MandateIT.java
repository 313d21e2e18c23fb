package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.ApplicationFixture.ADMIN;
import static org.chancery.engine.ApplicationFixture.CLERK;
import static org.chancery.engine.ApplicationFixture.FORM;
import static org.chancery.engine.ApplicationFixture.assertRejected;
import static org.chancery.engine.ApplicationFixture.citizen;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.MandateService.Mandate;
import org.chancery.engine.api.account.MandateService.Terms;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.transparency.PublicCaseService;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests one person acting for another, with the mandate in the main shard and the case in a second one. */
@EachDatabase
@Tag(Suite.CLUSTER)
class MandateIT {

    private static final String NAME = "Li Lei";

    private static ApplicationFixture office;
    private static CaseService cases;
    private static MandateService mandates;

    private final Actor mother = verified();
    private final Actor son = verified();
    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);

    @BeforeAll
    static void start(@TempDir Path directory) {
        office = new ApplicationFixture(directory);
        cases = office.cases;
        mandates = office.engine.service(MandateService.class);
    }

    @AfterAll
    static void checkAndStop() {
        office.close();
    }

    @Test
    void caseBelongsToThePrincipalAndRecordsBothPeople() {
        grant(mother, son, "asks");
        String number = cases.startForPrincipal(son, mother.personId(), "asks", FORM, "key");
        cases.startForPrincipal(son, mother.personId(), "asks", FORM, "key"); // a retry adds no case and no notice
        office.complete(CLERK, number);
        office.complete(son, number);

        assertThat(office.engine.shards().shardOf(number)).isEqualTo("east");
        assertThat(List.of(mother, son))
                .allSatisfy(user -> assertThat(numbers(user)).containsExactly(number));
        assertThat(cases.findCounterFiling(CLERK, number))
                .contains(new CaseService.CounterFiling(son.personId(), mother.personId()));
        assertThat(cases.auditTrail(mother, number))
                .extracting(CaseService.Step::actor)
                .contains(son.personId())
                .doesNotContain(mother.personId());
        assertThat(office.record(number, "entered").path("actor").propertyNames())
                .containsExactlyInAnyOrder("org", "key", "agent");
        assertThat(office.engine.service(IdentityBindingService.class).listNotices(mother))
                .extracting(SecurityNotice::type)
                .containsExactly(SecurityNotice.Type.FILED_BY_AGENT, SecurityNotice.Type.MANDATE_GRANTED);
    }

    @Test
    void coversOnlyItsServices() {
        grant(mother, son, "asks");
        String other = office.apply(mother, "grants");

        assertRejected("mandate.missing", () -> apply(son, mother, "grants"));
        assertThat(numbers(son)).isEmpty();
        assertThatThrownBy(() -> cases.view(son, other)).isInstanceOf(EngineException.NotFound.class);
    }

    @Test
    void endedMandateLeavesTheAgentNothingAndThePrincipalEverything() {
        String mandate = grant(mother, son, "asks");
        String number = apply(son, mother, "asks");
        office.complete(CLERK, number);
        String task = office.engine.tasks().inbox(son, number).getFirst().id();

        mandates.end(mother, mandate);

        assertThat(numbers(son)).isEmpty();
        assertThat(office.inbox(son)).isEmpty();
        assertThat(office.engine.service(PublicCaseService.class).findTrackingCode(son, number))
                .isEmpty();
        assertRejected("mandate.missing", () -> apply(son, mother, "asks"));
        assertThatThrownBy(() -> office.engine.tasks().complete(son, task, Map.of()))
                .isInstanceOf(EngineException.class);
        office.complete(mother, number);
    }

    @Test
    void givesNoRightBeforeItsFirstDay() {
        mandates.grant(
                mother,
                NAME,
                son.personId(),
                new Terms(mother.personId(), Set.of("asks"), today.plusDays(2), today.plusDays(3)));

        assertThat(mandates.list(son)).extracting(Mandate::state).containsExactly(MandateService.State.SCHEDULED);
        assertRejected("mandate.missing", () -> apply(son, mother, "asks"));
    }

    @Test
    void lapsesWhenAMailboxAloneRecoversEitherAccount() {
        Actor daughter = verified();
        grant(mother, son, "asks");
        grant(mother, daughter, "asks");

        office.engine.accounts().recover(son.personId() + "@example.org", "new");
        assertRejected("mandate.missing", () -> apply(son, mother, "asks"));
        apply(daughter, mother, "asks");

        office.engine.accounts().recover(mother.personId() + "@example.org", "new");
        assertThat(numbers(daughter)).isEmpty();
        assertThat(mandates.list(daughter)).extracting(Mandate::state).containsExactly(MandateService.State.LAPSED);
    }

    @Test
    void onlyThePrincipalGivesItAndOnlyItsTwoSidesEndIt() {
        Actor stranger = verified();
        String mandate = grant(mother, son, "asks");

        assertRejected(
                "mandate.not-entitled", () -> mandates.grant(son, NAME, stranger.personId(), terms(mother, "asks")));
        assertRejected(
                Actor.SECOND_FACTOR_REQUIRED,
                () -> mandates.grant(mother.withoutSecondFactor(), NAME, stranger.personId(), terms(mother, "asks")));
        assertThat(List.of(stranger, ADMIN, CLERK))
                .allSatisfy(other -> assertThatThrownBy(() -> mandates.end(other, mandate))
                        .isInstanceOf(EngineException.NotFound.class));
        mandates.end(son, mandate);
        assertThat(mandates.listPrincipals(son)).isEmpty();
    }

    @Test
    void needsTheAgentsNameAsWellAsTheirNumber() {
        assertThatThrownBy(() -> mandates.grant(mother, "Someone Else", son.personId(), terms(mother, "asks")))
                .isInstanceOfSatisfying(
                        EngineException.InvalidInput.class,
                        invalid ->
                                assertThat(invalid.problems().getFirst().code()).isEqualTo("mandate.no-match"));
    }

    @Test
    void clerkCannotDecideForSomeoneWhomTheyRepresentInPrivate() {
        Actor clerk = new Actor("p-" + UUID.randomUUID(), "amr", CLERK.roles(), CLERK.groups());
        UserAccount work = UserAccount.of(clerk, "clerk" + clerk.personId(), Map.of("en", NAME), "hash");
        office.engine
                .accounts()
                .provision(
                        List.of(work.with(work.access().withEmployeeIdentifier("USA-123456789, " + son.personId()))));
        String mandate = grant(mother, son, "asks");
        String number = office.apply(mother, "asks");

        assertRejected("task.own-case", () -> office.complete(clerk, number));
        mandates.end(son, mandate);
        assertRejected("task.own-case", () -> office.complete(clerk, number));
    }

    /** The person id also serves as the identity number. */
    private static Actor verified() {
        Actor person = citizen();
        Map<String, String> names = Map.of("en", NAME);
        office.engine
                .accounts()
                .provision(List.of(UserAccount.of(person, person.personId() + "@example.org", names, "hash")
                        .with(new UserAccount.Profile(names, UserAccount.AssuranceLevel.HIGH, person.personId()))));
        return person.withSecondFactorAt(Instant.now());
    }

    private Terms terms(Actor principal, String service) {
        return new Terms(principal.personId(), Set.of(service), today, today.plusDays(30));
    }

    private String grant(Actor principal, Actor agent, String service) {
        return mandates.grant(principal, NAME, agent.personId(), terms(principal, service));
    }

    private static String apply(Actor agent, Actor principal, String service) {
        return cases.startForPrincipal(
                agent, principal.personId(), service, FORM, UUID.randomUUID().toString());
    }

    private static List<String> numbers(Actor user) {
        return cases.list(user, "", 0, 10).stream()
                .map(CaseService.Summary::number)
                .toList();
    }
}
