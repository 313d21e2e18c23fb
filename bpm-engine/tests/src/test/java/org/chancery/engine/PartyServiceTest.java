package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.cases.PartyService.Party;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.integrity.ConformanceReport;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.notification.NotificationService.Kind;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.node.ShardedEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.TaskService;

/** Tests cases with several parties, in a shard other than the main one. */
@EachDatabase
class PartyServiceTest {

    private static final Actor ADMIN = new Actor("p-admin", "it", Set.of(Role.ADMINISTRATOR), Set.of());
    private static final Actor OFFICER = new Actor("p-officer", "privacy", Set.of(Role.DATA_OFFICER), Set.of());
    private static final Actor CLERK = new Actor("p-clerk", "amr", Set.of(Role.CLERK), Set.of("amr"));
    private static final Actor CITIZEN_CLERK =
            new Actor("p-both", "amr", Set.of(Role.CLERK, Role.APPLICANT), Set.of("amr"));

    private static InMemoryLedger ledger;
    private static InMemorySideLedgers sides;
    private static InMemorySubjectKeyStore keys;
    private static FakeNotificationChannels channels;
    private static ShardedEngine engine;
    private static PartyService parties;

    private final Actor seller = citizen();
    private final Actor buyer = citizen();
    private final Actor guarantor = citizen();
    private String number;

    @BeforeAll
    static void start(@TempDir Path directory) {
        ledger = new InMemoryLedger();
        sides = new InMemorySideLedgers();
        keys = new InMemorySubjectKeyStore();
        channels = new FakeNotificationChannels();
        ledger.sides(sides);
        startOnEmptyDatabase(directory);
        engine.shards().add(ADMIN, "east", Set.of("31"));
        east();
    }

    private static void startOnEmptyDatabase(Path directory) {
        Map<String, byte[]> files = new HashMap<>(SaleModels.files(SaleModels.BPMN));
        files.compute("offer.form", (_, form) -> withPlanField(form, false));
        files.compute("agree.form", (_, form) -> withPlanField(form, true));
        ServiceBundle bundle = new ServiceBundle("sale", files, Map.of());
        engine = ShardedEngine.start(
                TestEngines.config(DatabaseFixture.in(directory), bundle)
                        .withTimers(TestTimers.FAST)
                        .withChannels(List.of(channels.channel("mail"))),
                ledger,
                keys);
        parties = engine.service(PartyService.class);
    }

    private static byte[] withPlanField(byte[] form, boolean readOnly) {
        return new String(form, StandardCharsets.UTF_8)
                .replaceFirst("\\[", "[{\"type\":\"filepicker\",\"key\":\"plan\",\"readonly\":" + readOnly + "},")
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Also asserts that an empty database gets the same parties from the ledger (I3), and that witnesses agree (I5). */
    @AfterAll
    static void rebuildAndStop(@TempDir Path empty) {
        Map<String, List<Party>> before = allParties();
        engine.close();
        startOnEmptyDatabase(empty);
        try (ShardedEngine stopping = engine) {
            LicenceNodeFixture.assertMatchesLedger(east());
            assertThat(allParties()).isNotEmpty().isEqualTo(before);
            assertThat(EngineNode.checkConformance(eastLedger(), Locale.ENGLISH, Clock.systemUTC())
                            .findings())
                    .filteredOn(finding -> finding.kind() != ConformanceReport.Kind.OMISSION)
                    .isEmpty();
        } finally {
            channels.close();
        }
    }

    private static Map<String, List<Party>> allParties() {
        return engine.cases().list(ADMIN, "", 0, 500).stream()
                .map(CaseService.Summary::number)
                .collect(Collectors.toMap(one -> one, one -> parties.list(ADMIN, one)));
    }

    @BeforeEach
    void submit() {
        Map<String, Object> form = Map.of("district", "3101", "sellerId", "seller-id", "sellerPhone", "seller-phone");
        number = RelocationServiceFixture.RETRY.call(() ->
                engine.cases().start(seller, "sale", form, UUID.randomUUID().toString()));
        assertThat(engine.shards().shardOf(number)).isEqualTo("east");
    }

    @Test
    void invitationIsOnlyForTheApplicantAndWorksOnce() {
        String invitation = invitation("buyer");
        assertThat(invitation).hasSize(43).isNotEqualTo(invitation("guarantor"));
        assertThat(parties.list(CLERK, number))
                .hasSize(2)
                .allMatch(party -> party.invitation().isEmpty());
        assertThat(parties.list(ADMIN, number))
                .allMatch(party -> party.invitation().isEmpty());
        assertThat(catchThrowable(() -> parties.list(buyer, number))).isInstanceOf(EngineException.NotFound.class);
        assertRejected("party.invalid-invitation", () -> parties.join(buyer, number, ""));
        assertRejected("party.invalid-invitation", () -> parties.join(buyer, "no-such-case", invitation));
        assertRejected("party.already-in-case", () -> parties.join(seller, number, invitation));
        assertRejected("party.citizens-only", () -> parties.join(CLERK, number, invitation));

        assertThat(parties.preview(buyer, number, invitation).party()).isEqualTo("buyer");
        parties.join(buyer, number, invitation);

        assertRejected("party.invalid-invitation", () -> parties.join(guarantor, number, invitation));
        assertRejected("party.already-in-case", () -> parties.join(buyer, number, invitation("guarantor")));
        assertThat(parties.list(buyer, number))
                .allMatch(party -> party.invitation().isEmpty());
        assertThat(engine.cases().auditTrail(seller, number))
                .filteredOn(step -> step.transition().equals("party-joined"))
                .extracting(CaseService.Step::actor)
                .containsExactly(buyer.personId());
        assertThat(LongStream.range(0, eastLedger().head().size())
                        .mapToObj(leaf -> new String(eastLedger().record(leaf), StandardCharsets.UTF_8)))
                .noneMatch(record -> record.contains(invitation) || record.contains(buyer.personId()));
    }

    @Test
    void applicantReplacesOnlyAnUnacceptedInvitation() {
        String old = invitation("buyer");
        assertRejected("party.not-invitable", () -> parties.replaceInvitation(CLERK, number, "buyer"));
        assertRejected("party.not-invitable", () -> parties.replaceInvitation(seller, number, "tenant"));
        parties.replaceInvitation(seller, number, "buyer");
        assertRejected("party.invalid-invitation", () -> parties.join(buyer, number, old));
        join(buyer, "buyer");
        assertRejected("party.not-invitable", () -> parties.replaceInvitation(seller, number, "buyer"));
        IntStream.range(0, 20).forEach(time -> parties.replaceInvitation(seller, number, "guarantor"));
        assertRejected("party.too-many-invitations", () -> parties.replaceInvitation(seller, number, "guarantor"));
    }

    @Test
    void oneOfTwoSimultaneousAcceptancesWins() {
        String invitation = invitation("buyer");
        assertThat(OrganisationFixture.race(
                        () -> parties.join(buyer, number, invitation),
                        () -> parties.join(guarantor, number, invitation)))
                .extracting(thrown -> OrganisationFixture.errorCode(thrown.orElse(null)))
                .containsExactlyInAnyOrder("", "party.invalid-invitation");
    }

    @RepeatedTest(10)
    void taskReachesAPartyWhoJoinsWhileItIsCreated() {
        join(buyer, "buyer");
        String invitation = invitation("guarantor");
        assertThat(OrganisationFixture.race(
                        () -> parties.join(guarantor, number, invitation), () -> complete(buyer, "agree", Map.of())))
                .allMatch(Optional::isEmpty);
        assertThat(openTasks(guarantor)).containsExactly("vouch");
    }

    @Test
    void onlyThePartyDoesItsTask() {
        String task = task("agree");
        TaskService direct = ((EngineNode) east()).processEngine().getTaskService();
        assertRejected("task.other-person", () -> complete(seller, "agree", Map.of()));
        assertRejected(
                "task.other-person",
                () -> ActorContext.runAs(seller, () -> {
                    direct.claim(task, seller.personId());
                    return task;
                }));
        join(guarantor, "guarantor");
        join(buyer, "buyer");
        for (Actor other : List.of(seller, guarantor, CLERK, ADMIN)) {
            assertThat(openTasks(other)).doesNotContain("agree");
            assertRejected("task.other-person", () -> engine.tasks().open(other, task));
            assertRejected("task.other-person", () -> complete(other, "agree", Map.of()));
            assertRejected(
                    "task.other-person",
                    () -> ActorContext.runAs(other, () -> {
                        direct.complete(task);
                        return task;
                    }));
        }
        assertRejected(
                "task.party",
                () -> ActorContext.runAs(ADMIN, () -> {
                    direct.setAssignee(task, seller.personId());
                    return task;
                }));

        assertThat(openTasks(buyer)).containsExactly("agree");
        complete(buyer, "agree", Map.of());
        complete(guarantor, "vouch", Map.of());
        assertRejected("task.other-person", () -> complete(buyer, "confirm", Map.of()));
    }

    @Test
    void clerkWhoIsAPartyCannotWorkOnTheCase() {
        assertThat(openTasks(CITIZEN_CLERK)).containsExactly("check");
        join(CITIZEN_CLERK, "buyer");
        assertThat(openTasks(CITIZEN_CLERK)).containsExactly("agree");
        await().untilAsserted(() -> assertThat(indexedTasks(CITIZEN_CLERK)).containsExactly("agree"));
        assertRejected("task.own-case", () -> engine.tasks().claim(CITIZEN_CLERK, task("check")));
        assertRejected("task.own-case", () -> complete(CITIZEN_CLERK, "check", Map.of()));
    }

    @Test
    void clerkWhoHasWorkedOnTheCaseCannotJoin() {
        engine.tasks().claim(CITIZEN_CLERK, task("check"));
        engine.tasks().release(CITIZEN_CLERK, task("check"));
        assertRejected("party.worked-on-case", () -> join(CITIZEN_CLERK, "buyer"));
    }

    @Test
    void eachPersonSeesOnlyTheirOwnPersonalFields() {
        assertThat(engine.cases().list(buyer, "", 0, 10)).isEmpty();
        join(buyer, "buyer");
        join(guarantor, "guarantor");
        assertThat(engine.cases().list(buyer, "", 0, 10))
                .extracting(CaseService.Summary::number)
                .containsExactly(number);
        assertThat(engine.tasks().open(buyer, task("agree")).values()).containsOnlyKeys("sellerId");
        complete(buyer, "agree", Map.of("buyerId", "buyer-id"));
        complete(guarantor, "vouch", Map.of("guarantorId", "guarantor-id"));

        assertThat(values(seller)).containsExactly("3101", "seller-id", "seller-phone");
        assertThat(values(buyer)).containsExactly("3101", "buyer-id");
        assertThat(values(guarantor)).containsExactly("3101", "guarantor-id");
        assertThat(engine.tasks().open(seller, task("confirm")).values()).containsEntry("buyerId", "buyer-id");
    }

    @Test
    void partyDoesNotSeeWhatTheOfficeFoundOutAboutThePersonTheyNamed() {
        join(buyer, "buyer");
        join(guarantor, "guarantor");
        complete(buyer, "agree", Map.of("buyerId", "listed-id"));
        complete(guarantor, "vouch", Map.of());
        complete(seller, "confirm", Map.of());

        assertThat(engine.tasks().open(CLERK, task("enter")).values()).containsEntry("buyerListed", true);
        assertThat(values(buyer)).containsExactly("3101", "listed-id");
    }

    @Test
    void documentsAreOpenOnlyToTheirAuthorAndTheOffice() {
        DocumentService documents = engine.service(DocumentService.class);
        join(buyer, "buyer");
        join(guarantor, "guarantor");
        String deed = documents.attach(seller, number, "deed.pdf", "%PDF-deed".getBytes(StandardCharsets.UTF_8));
        String loan = documents.attach(buyer, number, "loan.pdf", "%PDF-loan".getBytes(StandardCharsets.UTF_8));
        assertThat(documents.content(buyer, number, loan).name()).isEqualTo("loan.pdf");
        assertThat(documents.content(CLERK, number, loan).name()).isEqualTo("loan.pdf");
        assertRejected("document.not-shown", () -> documents.content(seller, number, loan));
        assertRejected("document.not-shown", () -> documents.content(guarantor, number, loan));
        assertRejected("document.not-shown", () -> documents.content(buyer, number, deed));
    }

    @Test
    void partyOpensTheFilesThatItsOpenTaskShows() {
        DocumentService documents = engine.service(DocumentService.class);
        join(buyer, "buyer");
        join(guarantor, "guarantor");
        String plan = documents.attachFor(
                seller, number, "plan", "plan.pdf", "%PDF-plan".getBytes(StandardCharsets.UTF_8), Set.of());

        assertThat(documents.content(buyer, number, plan).name()).isEqualTo("plan.pdf");
        assertRejected("document.not-shown", () -> documents.content(guarantor, number, plan));
        complete(buyer, "agree", Map.of());
        assertRejected("document.not-shown", () -> documents.content(buyer, number, plan));
    }

    @Test
    void partyIsNotifiedOfTheirTaskAndTheOutcome() {
        NotificationService notifications = engine.service(NotificationService.class);
        join(buyer, "buyer");
        join(guarantor, "guarantor");
        channels.registerContact(
                notifications, guarantor, new NotificationService.Contact("mail", "g@example.org", "en"));
        channels.registerContact(notifications, seller, new NotificationService.Contact("mail", "s@example.org", "en"));
        assertThat(kinds(guarantor)).isEmpty();
        finish();

        assertThat(kinds(buyer)).containsExactly(Kind.CLOSED, Kind.TASK);
        assertThat(kinds(seller)).containsExactly(Kind.CLOSED, Kind.CONTINUED, Kind.TASK, Kind.RECEIVED);
        await().untilAsserted(() -> assertThat(channels.sentMessages(number))
                .extracting(
                        mail -> mail.to().address() + " " + mail.notification().kind())
                .containsExactlyInAnyOrder(
                        "g@example.org TASK",
                        "g@example.org CLOSED",
                        "s@example.org RECEIVED",
                        "s@example.org TASK",
                        "s@example.org CONTINUED",
                        "s@example.org CLOSED"));
    }

    @Test
    void erasingAPartyLeavesTheOthersReadable() {
        join(buyer, "buyer");
        join(guarantor, "guarantor");
        finish();
        String subject = parties.list(buyer, number).getFirst().subjectId();
        ErasureService.LegalBasis basis = ErasureService.LegalBasis.PERSON_REQUEST;
        assertRejected("erasure.own-case", () -> engine.erasures().request(guarantor, number, subject, basis, false));
        assertRejected("erasure.own-case", () -> engine.erasures().request(seller, number, subject, basis, false));

        engine.erasures().confirm(OFFICER, engine.erasures().request(buyer, number, subject, basis, false));

        assertThat(engine.cases().view(buyer, number).fields())
                .filteredOn(field -> field.state() == Field.State.ERASED)
                .extracting(Field::name)
                .containsExactly("buyerId");
        assertThat(values(seller)).contains("seller-id");
        assertThat(values(guarantor)).contains("guarantor-id");
    }

    private void finish() {
        complete(buyer, "agree", Map.of("buyerId", "buyer-id"));
        complete(guarantor, "vouch", Map.of("guarantorId", "guarantor-id"));
        complete(seller, "confirm", Map.of());
        complete(CLERK, "check", Map.of());
        complete(CLERK, "enter", Map.of());
    }

    private static Actor citizen() {
        return new Actor("p-" + UUID.randomUUID(), "public", Set.of(Role.APPLICANT), Set.of());
    }

    private static Engine east() {
        return RelocationServiceFixture.RETRY.call(() -> engine.shards().engine("east"));
    }

    private static InMemoryLedger eastLedger() {
        return (InMemoryLedger) sides.ledger("east").orElseThrow();
    }

    private String invitation(String party) {
        return parties.list(seller, number).stream()
                .filter(one -> one.name().equals(party))
                .findFirst()
                .flatMap(Party::invitation)
                .orElseThrow();
    }

    private void join(Actor actor, String party) {
        parties.join(actor, number, invitation(party));
    }

    private String task(String element) {
        return ((EngineNode) east())
                .processEngine()
                .getTaskService()
                .createTaskQuery()
                .processInstanceBusinessKey(number)
                .taskDefinitionKey(element)
                .singleResult()
                .getId();
    }

    private void complete(Actor actor, String element, Map<String, Object> values) {
        engine.tasks().complete(actor, task(element), values);
    }

    private List<String> openTasks(Actor actor) {
        return engine.tasks().inbox(actor, number).stream()
                .map(UserTaskService.Task::element)
                .toList();
    }

    private List<String> indexedTasks(Actor actor) {
        return engine
                .service(InboxService.class)
                .page(actor, InboxService.Filter.of(InboxService.Scope.TO_DO), InboxService.Sort.URGENCY, 0, 100)
                .rows()
                .stream()
                .map(InboxService.Row::task)
                .filter(task -> task.caseNumber().equals(number))
                .map(UserTaskService.Task::element)
                .toList();
    }

    private List<String> values(Actor actor) {
        return engine.cases().view(actor, number).fields().stream()
                .flatMap(field -> field.value().stream())
                .toList();
    }

    private List<Kind> kinds(Actor actor) {
        return engine.service(NotificationService.class).list(actor, 10).stream()
                .map(NotificationService.CaseNotification::kind)
                .toList();
    }

    private static void assertRejected(String code, ThrowingCallable action) {
        assertThat(OrganisationFixture.errorCode(catchThrowable(action))).isEqualTo(code);
    }
}
