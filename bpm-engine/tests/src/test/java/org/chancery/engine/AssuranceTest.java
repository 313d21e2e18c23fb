package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.account.SecurityNotice.Type;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.AssuranceLevel;
import org.chancery.engine.api.account.UserAccount.Profile;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Field.Verification;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.fixtures.CompactBpmn;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests who gets a verified identity, and what the engine demands of applicants (I11). */
class AssuranceTest {

    private static final String NUMBER = "650102199003074516";
    private static final Map<String, Object> OWN = Map.of("name", "Chen Siyuan", "number", NUMBER);
    private static final Actor FIRST = TestActors.person("p-first", "identity", Role.CLERK, "identity");
    private static final Actor SECOND = TestActors.person("p-second", "identity", Role.CLERK, "identity");
    private static final Actor COUNTER = TestActors.person("p-counter", "amr", Role.CLERK, "amr-counter");
    private static final Actor PRESENT = FOUNDER.withSecondFactorAt(Instant.MAX);

    private static final String PROOFING = """
            <process id="%1$s" isExecutable="true">
              <startEvent id="%1$s1" FORM(apply)/>
              <userTask id="%1$s2" camunda:candidateGroups="identity" FORM(show)/>
              <userTask id="%1$s3" camunda:candidateGroups="%2$s" FORM(show)>%3$s</userTask>
              <serviceTask id="%1$s4" camunda:delegateExpression="${bindIdentity}">[identityField=number;nameField=name]</serviceTask>
              <endEvent id="%1$s5"/>
              FLOWS(%1$s1 %1$s2 %1$s3 %1$s4 %1$s5)
            </process>""";

    private static final String SERVICE = """
            <process id="%1$s" isExecutable="true">
              [%2$s]
              <startEvent id="%1$s1" FORM(apply)/>
              <userTask id="%1$s2" camunda:assignee="${applicant}" FORM(apply)/>
              <userTask id="%1$s3" FORM(agree)>[party=buyer]</userTask>
              <endEvent id="%1$s4"/>
              FLOWS(%1$s1 %1$s2 %1$s3 %1$s4)
            </process>""";

    private static final String SHOW_FORM = """
            {"id": "show", "type": "default", "components": [
              {"type": "textfield", "key": "name", "readonly": true},
              {"type": "textfield", "key": "number", "readonly": true}]}""";

    private static final Map<String, String> FILES = Map.of(
            "services.bpmn",
            CompactBpmn.expand("""
                                    <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                                        xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
                                    %s</definitions>""".formatted(String.join(
                    "\n",
                    PROOFING.formatted("proofing", "identity", "[separateFrom=proofing2]"),
                    PROOFING.formatted("unseparated", "identity", ""),
                    PROOFING.formatted("outsider", "amr", "[separateFrom=outsider2]"),
                    SERVICE.formatted("open", "assurance=low"),
                    SERVICE.formatted("fetching", "assurance=low").replace("FORM(apply)", "FORM(consent)"),
                    SERVICE.formatted("permit", "assurance=substantial"),
                    SERVICE.formatted("passport", "assurance=high"),
                    SERVICE.formatted("withdrawal", "payout=true")))),
            "apply.form",
            """
                            {"id": "apply", "type": "default", "components": [
                              {"type": "textfield", "key": "name", "properties": {"fromAccount": "name"}},
                              {"type": "textfield", "key": "number", "properties": {"fromAccount": "identifier"}}]}""",
            "consent.form",
            """
                            {"id": "consent", "type": "default", "components": [
                              {"type": "checkbox", "key": "mayFetch", "properties": {"consent": true}}]}""",
            "agree.form",
            "{\"id\": \"agree\", \"type\": \"default\", \"components\": []}",
            "show.form",
            SHOW_FORM);

    private static final ServiceBundle PACK =
            new ServiceBundle("proofing", ModelFiles.of(FILES).resources(), Map.of(), Optional.empty(), Map.of());

    private final SharedEngine engine = SharedEngine.borrow(PACK, Map.of());
    private final IdentityBindingService identities = engine.service(IdentityBindingService.class);

    @BeforeEach
    void register() {
        engine.accounts()
                .provision(List.of(UserAccount.of(FOUNDER, "chen@example.org", Map.of("und", "Mallory"), "hash")));
    }

    @AfterEach
    void giveBack() {
        engine.close();
    }

    @Test
    void twoClerksOfTheIdentityGroupBindTheProvenNameAndNumber() {
        String number = start(FOUNDER, "proofing", OWN);

        complete(FIRST, number, Map.of());
        assertRefused(() -> engine.tasks().complete(FIRST, engine.task(SECOND, number), Map.of()), "task.four-eyes");
        assertThat(profile().assurance()).isEqualTo(AssuranceLevel.LOW);
        complete(SECOND, number, Map.of());

        assertThat(profile().assurance()).isEqualTo(AssuranceLevel.HIGH);
        assertThat(profile().verifiedIdentifier()).isEqualTo(NUMBER);
        assertThat(profile().names().values()).containsExactly("Chen Siyuan");
        assertThat(identities.listNotices(FOUNDER))
                .extracting(SecurityNotice::type)
                .containsExactly(Type.IDENTITY_VERIFIED);
    }

    @Test
    void accountThatWasRecoveredAfterTheClerksSawItsUserIsNotVerified() {
        String number = start(FOUNDER, "proofing", OWN);
        complete(FIRST, number, Map.of());
        engine.accounts().recover("chen@example.org", "thief");
        for (int notices = 0; notices < 25; notices++) {
            engine.accounts().changePassword(FOUNDER, "thief");
        }

        assertRefused(() -> complete(SECOND, number, Map.of()), "identity.account-changed");
    }

    @Test
    void verifiedUserNeedsASecondFactorToAskForTheirErasure() {
        verify();
        String number = start(FOUNDER, "open", OWN);
        Consumer<Actor> ask = user -> engine.erasures()
                .request(user, number, user.personId(), ErasureService.LegalBasis.PERSON_REQUEST, false);

        assertRefused(() -> ask.accept(FOUNDER), Actor.SECOND_FACTOR_REQUIRED);
        ask.accept(PRESENT);
    }

    @Test
    void clerkCannotDecideTheCaseOfTheirPrivateAccount() {
        verify();
        UserAccount clerk = UserAccount.of(FIRST, "first", Map.of("und", "Chen Siyuan"), "hash");
        engine.accounts()
                .provision(List.of(
                        clerk.with(new UserAccount.Access("identity", FIRST.roles(), FIRST.groups(), "", NUMBER))));
        String number = start(FOUNDER, "proofing", OWN);

        assertRefused(() -> engine.tasks().claim(FIRST, engine.task(FIRST, number)), "task.own-case");
        assertRefused(() -> engine.accounts().erase(FOUNDER, FOUNDER.personId()), "user.employee");
        engine.accounts().recover("chen@example.org", "lowered");
        assertRefused(() -> complete(FIRST, number, Map.of()), "task.own-case");
        complete(SECOND, number, Map.of());
    }

    @Test
    void noModelBindsWithoutTwoSeparatedTasksOfTheIdentityGroup() {
        Map.of("unseparated", FIRST, "outsider", TestActors.AMR_LI).forEach((service, last) -> {
            String number = start(FOUNDER, service, OWN);
            complete(FIRST, number, Map.of());

            assertRefused(() -> complete(last, number, Map.of()), "task.two-people");
        });

        assertThat(profile().assurance()).isEqualTo(AssuranceLevel.LOW);
    }

    @Test
    void modelMustShowEveryClerkWhatItBindsAndLetNobodyChangeIt() {
        Actor analyst = TestActors.person("p-analyst", "office", Role.ANALYST);
        for (String form : List.of(SHOW_FORM.replace("\"number\"", "\"other\""), SHOW_FORM.replace("true", "false"))) {
            ModelFiles changed = ModelFiles.of(FILES).with(Map.of("show.form", form));

            assertThat(engine.service(ModelCheckService.class)
                            .check(analyst, changed)
                            .errors())
                    .extracting(ModelRefused.Finding::code)
                    .contains("model.identity-unseen");
        }
    }

    @Test
    void applicationIsRefusedBelowTheLevel() {
        assertRefused(() -> start(FOUNDER, "permit", OWN), AssuranceRequirement.UNVERIFIED);
        assertRefused(() -> start(PRESENT, "withdrawal", OWN), AssuranceRequirement.UNVERIFIED);
        start(FOUNDER, "open", OWN);

        identities.recordProviderIdentity(
                FOUNDER, new Profile(Map.of("und", "Chen Siyuan"), AssuranceLevel.SUBSTANTIAL, NUMBER));

        start(FOUNDER, "permit", OWN);
        assertRefused(() -> start(FOUNDER, "passport", OWN), AssuranceRequirement.UNVERIFIED);
    }

    @Test
    void verifiedApplicantCannotEnterAnotherPersonsNameOrNumberInAnyForm() {
        verify();
        String number = start(FOUNDER, "permit", OWN);

        Map.of("name", "identity.other-name", "number", "identity.other-identifier")
                .forEach((field, code) -> {
                    assertRefused(() -> start(FOUNDER, "permit", Map.of(field, "Someone else")), code);
                    assertRefused(() -> complete(FOUNDER, number, Map.of(field, "Someone else")), code);
                });
    }

    @Test
    void recoveredAccountCannotContinueItsCaseAndAPartyNeedsTheLevelToo() {
        verify();
        String number = start(FOUNDER, "permit", OWN);
        PartyService parties = engine.service(PartyService.class);
        String invitation =
                parties.list(FOUNDER, number).getFirst().invitation().orElseThrow();

        engine.accounts().recover("chen@example.org", "thief");

        assertRefused(() -> complete(FOUNDER, number, OWN), "identity.lowered");
        assertRefused(
                () -> parties.join(TestActors.OTHER_APPLICANT, number, invitation), AssuranceRequirement.UNVERIFIED);
    }

    @Test
    void recoveredAccountReadsItsClosedAndVerifiedCasesOnlyAfterANewProof() {
        String closed = start(FOUNDER, "proofing", OWN);
        complete(FIRST, closed, Map.of());
        complete(SECOND, closed, Map.of());
        String verified = start(FOUNDER, "permit", OWN);
        String ordinary = start(FOUNDER, "open", OWN);

        engine.accounts().recover("chen@example.org", "thief");

        for (String number : List.of(closed, verified)) {
            assertRefused(() -> engine.cases().view(FOUNDER, number), "identity.lowered");
            assertRefused(() -> engine.cases().auditTrail(FOUNDER, number), "identity.lowered");
        }
        assertThat(engine.cases().summary(FOUNDER, ordinary).number()).isEqualTo(ordinary);
        verify();
        assertThat(engine.cases().summary(FOUNDER, closed).number()).isEqualTo(closed);
    }

    @Test
    void payoutNeedsTheApplicantInPersonWithAFreshSecondFactor() {
        Actor saver = TestActors.OTHER_APPLICANT;
        TestActors.verify(engine, saver, "Chen Siyuan", NUMBER);
        Actor stale = saver.withSecondFactorAt(Instant.now().minus(Actor.SECOND_FACTOR_VALIDITY));

        assertRefused(() -> start(saver, "withdrawal", OWN), Actor.SECOND_FACTOR_REQUIRED);
        assertRefused(() -> start(stale, "withdrawal", OWN), Actor.SECOND_FACTOR_REQUIRED);
        assertRefused(
                () -> engine.cases()
                        .startOnBehalf(COUNTER.withSecondFactorAt(Instant.MAX), saver, "withdrawal", OWN, "key"),
                "identity.payout-on-behalf");

        String number = start(saver.withSecondFactorAt(Instant.now()), "withdrawal", OWN);
        assertRefused(() -> complete(stale, number, OWN), Actor.SECOND_FACTOR_REQUIRED);
    }

    @Test
    void payoutsWaitAfterANewBindingAndAfterAFactorThatAPasswordAloneHasAdded() {
        verify();
        assertRefused(() -> start(PRESENT, "withdrawal", OWN), "identity.payouts-delayed");
        new AssuranceRequirement(AssuranceLevel.HIGH, true)
                .check(profile(), Instant.now().plus(IdentityBindingService.PAYOUT_DELAY));

        Actor saver = TestActors.OTHER_APPLICANT.withSecondFactorAt(Instant.MAX);
        TestActors.verify(engine, saver, "Saver", "1234");
        identities.announceSecondFactor(saver);
        start(saver, "withdrawal", Map.of());
        identities.announceSecondFactor(saver.withoutSecondFactor());
        assertRefused(() -> start(saver, "withdrawal", Map.of()), "identity.payouts-delayed");
    }

    @Test
    void identityFieldCountsAsVerifiedOnlyIfItsOwnerEnteredIt() {
        String early = start(FOUNDER, "open", OWN);
        assertThat(verifications(early)).containsExactly(Verification.TYPED, Verification.TYPED);

        verify();

        assertThat(verifications(early)).containsExactly(Verification.VERIFIED, Verification.VERIFIED);
        assertThat(verifications(start(FOUNDER, "open", Map.of("name", "Chen Siyuan", "number", "1234"))))
                .containsExactly(Verification.VERIFIED, Verification.TYPED);
        assertThat(verifications(engine.cases().startOnBehalf(COUNTER, FOUNDER, "permit", OWN, "key")))
                .containsExactly(Verification.TYPED, Verification.TYPED);
    }

    @Test
    void consentIsTickedOnlyInPersonAndWithAFreshSecondFactor() {
        Map<String, Object> ticked = Map.of("mayFetch", true);
        Actor clerk = COUNTER.withSecondFactorAt(Instant.MAX);

        assertRefused(
                () -> engine.cases().startOnBehalf(clerk, FOUNDER, "fetching", ticked, "key"),
                "identity.consent-on-behalf");
        assertRefused(() -> start(FOUNDER, "fetching", ticked), Actor.SECOND_FACTOR_REQUIRED);
        start(PRESENT, "fetching", ticked);

        String filed = engine.cases().startOnBehalf(clerk, FOUNDER, "fetching", Map.of("mayFetch", false), "key");
        assertRefused(() -> complete(FOUNDER, filed, ticked), Actor.SECOND_FACTOR_REQUIRED);
        complete(PRESENT, filed, ticked);
    }

    @Test
    void numberMovesOnlyAfterItsHolderHasHadTimeToObject() {
        verify();
        identities.provision("p-new", "Chen Siyuan", "");

        identities.announceMove("p-new", NUMBER, "CASE-1");

        assertThat(identities.bind("p-new", "Chen Siyuan", NUMBER, "CASE-1")).isFalse();
        assertThat(identities.listNotices(FOUNDER).getFirst().type()).isEqualTo(Type.MOVE_REQUESTED);
        identities.keepIdentifier(FOUNDER);
        assertThat(profile().pendingMove()).isEmpty();
    }

    private void verify() {
        TestActors.verify(engine, FOUNDER, "Chen Siyuan", NUMBER);
    }

    private Profile profile() {
        return engine.accounts()
                .findByPersonId(FOUNDER.personId())
                .orElseThrow()
                .profile();
    }

    private List<Verification> verifications(String number) {
        return engine.cases().view(FOUNDER, number).fields().stream()
                .map(CaseService.Field::verification)
                .toList();
    }

    private String start(Actor applicant, String service, Map<String, Object> form) {
        return engine.cases().start(applicant, service, form, UUID.randomUUID().toString());
    }

    private void complete(Actor actor, String number, Map<String, Object> values) {
        engine.tasks().complete(actor, engine.task(actor, number), values);
    }

    private static void assertRefused(Runnable command, String code) {
        assertThatThrownBy(command::run)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        error -> assertThat(
                                        error instanceof EngineException.InvalidInput invalid
                                                ? invalid.problems().getFirst().code()
                                                : error.code())
                                .isEqualTo(code));
    }
}
