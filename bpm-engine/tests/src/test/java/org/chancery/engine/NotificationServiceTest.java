package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.LicenceNodeFixture.awaitCondition;
import static org.chancery.engine.PermitFixture.DAY;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.OFFICER;
import static org.chancery.engine.fixtures.TestActors.SECOND_OFFICER;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.notification.NotificationChannel.Envelope;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.notification.NotificationService.CaseNotification;
import org.chancery.engine.api.notification.NotificationService.Contact;
import org.chancery.engine.api.notification.NotificationService.DeliveryStatus;
import org.chancery.engine.api.notification.NotificationService.Kind;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.ShardedEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which notifications applicants receive and how they are delivered. */
@EachDatabase
class NotificationServiceTest {

    private static FakeNotificationChannels channels;
    private static PermitFixture fixture;
    private static NotificationService notifications;

    private final Actor applicant = PermitFixture.newApplicant();

    @BeforeAll
    static void open(@TempDir Path directory) {
        channels = new FakeNotificationChannels();
        fixture = new PermitFixture(directory, channels.channel("mail"), channels.channel("slow"));
        notifications = fixture.engine.service(NotificationService.class);
    }

    @AfterAll
    static void close() {
        try (PermitFixture closing = fixture) {
            closing.assertConsistent();
        } finally {
            channels.close();
        }
    }

    private static List<Envelope> sentMessages(String number) {
        return channels.sentMessages(number);
    }

    private static CaseNotification newest(Actor actor) {
        return notifications.list(actor, 1).getFirst();
    }

    private static String submitWithContact(Actor actor, String channel, String name) {
        String number = fixture.submit(actor);
        channels.registerContact(notifications, actor, new Contact(channel, name + "@example.org", "en"));
        return number;
    }

    private static void awaitDelivery(Actor actor, DeliveryStatus wanted) throws InterruptedException {
        awaitCondition(wanted.name(), () -> newest(actor).deliveries().containsValue(wanted));
    }

    @Test
    void eachChangeCreatesOneNotificationWithItsDeadline() {
        String number = fixture.submit(applicant);
        CaseService.Summary filed =
                fixture.engine.cases().view(applicant, number).summary();
        assertThat(newest(applicant).due()).isPresent().isEqualTo(filed.promised());

        fixture.complete(AMR_LI, number, Map.of("verdict", "more"));
        assertThat(newest(applicant).due())
                .isPresent()
                .isEqualTo(fixture.engine.tasks().inbox(applicant).getFirst().due());

        fixture.complete(applicant, number, Map.of("company", "天山乳业"));
        fixture.complete(AMR_LI, number, Map.of("verdict", "grant"));
        assertThat(notifications.list(applicant, 10))
                .extracting(CaseNotification::kind, CaseNotification::status)
                .containsExactly(
                        tuple(Kind.CLOSED, CaseService.Status.COMPLETED),
                        tuple(Kind.CONTINUED, CaseService.Status.OPEN),
                        tuple(Kind.ASKED, CaseService.Status.SUPPLEMENT_ASKED),
                        tuple(Kind.RECEIVED, CaseService.Status.OPEN));
        assertThat(notifications.list(AMR_LI, 10)).isEmpty();
    }

    @Test
    void uncommittedChangeCreatesNoNotification() {
        String number = fixture.submit(applicant);
        String task = fixture.engine.tasks().inbox(AMR_LI, number).getFirst().id();
        fixture.ledger.quorum(false);
        try {
            assertThatThrownBy(() -> fixture.engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant")))
                    .isInstanceOf(EngineException.class);
        } finally {
            fixture.ledger.quorum(true);
        }
        fixture.submitAndGrant(PermitFixture.newApplicant()); // the gate is open again
        assertThat(notifications.list(applicant, 10))
                .map(CaseNotification::kind)
                .containsExactly(Kind.RECEIVED);
    }

    @Test
    void onlyTheirApplicantMarksThemRead() {
        fixture.submitAndGrant(applicant);
        Set<String> newest = Set.of(newest(applicant).id());
        notifications.markRead(AMR_LI, newest);
        assertThat(notifications.unreadCount(applicant)).isEqualTo(2);
        notifications.markRead(applicant, newest);
        assertThat(notifications.unreadCount(applicant)).isOne();
        assertThat(notifications.list(applicant, 10))
                .map(CaseNotification::read)
                .containsExactly(true, false);
    }

    @Test
    void eachMissedDeadlineIsNotifiedOnceWhileAChannelHangs() throws InterruptedException {
        String hanging = submitWithContact(PermitFixture.newApplicant(), "slow", "stuck");
        Actor finished = PermitFixture.newApplicant();
        fixture.submitAndGrant(finished);
        String number = submitWithContact(applicant, "mail", "founder");
        awaitCondition("the channel to hang", () -> !sentMessages(hanging).isEmpty());

        fixture.advanceClock(DAY.plusMinutes(1));
        awaitCondition("the first delay", () -> sentMessages(number).size() == 2);
        assertThat(newest(applicant).due())
                .isEqualTo(
                        fixture.engine.cases().view(applicant, number).summary().statutory());
        fixture.advanceClock(DAY.multipliedBy(2));
        awaitCondition("the second delay", () -> newest(applicant).due().isEmpty());

        assertThat(notifications.list(applicant, 10))
                .map(CaseNotification::kind)
                .containsExactly(Kind.LATE, Kind.LATE, Kind.RECEIVED);
        assertThat(newest(finished).kind()).isEqualTo(Kind.CLOSED);
    }

    @Test
    void onlyDefinitelyUnsentNotificationsAreRetried() throws InterruptedException {
        Actor refused = PermitFixture.newApplicant();
        Actor unconfirmed = PermitFixture.newApplicant();
        String again = submitWithContact(applicant, "mail", "busy");
        String never = submitWithContact(refused, "mail", "nobody");
        String perhaps = submitWithContact(unconfirmed, "mail", "broken");
        awaitCondition(
                "first attempts",
                () -> Stream.of(again, never, perhaps)
                        .noneMatch(number -> sentMessages(number).isEmpty()));
        awaitDelivery(refused, DeliveryStatus.NOT_SENT);
        // The retry is pending or already sent: on a slow machine the ten-second delay may have elapsed.
        awaitCondition(
                "the first outcome", () -> !newest(applicant).deliveries().containsValue(DeliveryStatus.UNCONFIRMED));

        fixture.advanceClock(Duration.ofHours(2));
        awaitDelivery(applicant, DeliveryStatus.SENT);

        assertThat(sentMessages(again))
                .map(letter -> letter.notification().id())
                .containsExactly(again + ".1", again + ".1");
        assertThat(fixture.publicRecords()).contains("notifications-settled").doesNotContain("example.org");
        assertThat(sentMessages(never)).hasSize(1);
        assertThat(sentMessages(perhaps)).hasSize(1);
        assertThat(newest(unconfirmed).deliveries()).containsEntry("mail", DeliveryStatus.UNCONFIRMED);
    }

    @Test
    void notificationWaitsForAnUnavailableKey() throws InterruptedException {
        String number = submitWithContact(applicant, "mail", "founder");
        awaitDelivery(applicant, DeliveryStatus.SENT);
        fixture.keys.unavailable().add(applicant.personId());
        try {
            fixture.complete(AMR_LI, number, Map.of("verdict", "grant"));
            Actor later = PermitFixture.newApplicant();
            submitWithContact(later, "mail", "later");
            awaitDelivery(later, DeliveryStatus.SENT); // the oldest are sent first
        } finally {
            fixture.keys.unavailable().clear();
        }
        assertThat(newest(applicant).deliveries()).doesNotContainValue(DeliveryStatus.NOT_SENT);

        fixture.advanceClock(Duration.ofHours(2));
        awaitDelivery(applicant, DeliveryStatus.SENT);
        assertThat(sentMessages(number))
                .map(letter -> letter.notification().kind())
                .containsExactly(Kind.RECEIVED, Kind.CLOSED);
    }

    @Test
    void newLeaderSendsPendingButNotPossiblySentNotifications(@TempDir Path directory) throws InterruptedException {
        PermitFixture nodes = new PermitFixture(directory, channels.channel("mail"));
        String inFlight;
        String waiting;
        try (Engine first = nodes.engine) {
            NotificationService own = first.service(NotificationService.class);
            Actor other = PermitFixture.newApplicant();
            inFlight = nodes.submit(applicant);
            waiting = nodes.submit(other);
            channels.registerContact(own, applicant, new Contact("mail", "stuck@example.org", "en"));
            awaitCondition("the hand-over", () -> !sentMessages(inFlight).isEmpty());
            channels.registerContact(own, other, new Contact("mail", "other@example.org", "zh-CN"));
        }
        try (Engine next = nodes.start()) {
            awaitCondition("what waited", () -> !sentMessages(waiting).isEmpty());
            assertThat(sentMessages(inFlight)).hasSize(1);
            assertThat(next.service(NotificationService.class)
                            .list(applicant, 1)
                            .getFirst()
                            .deliveries())
                    .containsEntry("mail", DeliveryStatus.UNCONFIRMED);
        }
    }

    @Test
    void addressFollowsItsApplicantIntoAnotherShard(@TempDir Path directory) throws InterruptedException {
        InMemoryLedger main = new InMemoryLedger();
        main.sides(new InMemorySideLedgers());
        EngineConfig config = RelocationServiceFixture.config("engine-1", directory, context -> {})
                .withChannels(List.of(channels.channel("mail")))
                .withTimers(TestTimers.FAST);
        try (ShardedEngine engine = ShardedEngine.start(config, main, new InMemorySubjectKeyStore())) {
            engine.shards().add(ADMIN, "east", Set.of("31"));
            RelocationServiceFixture.RETRY.call(() -> engine.shards().engine("east")); // the shard starts automatically
            NotificationService all = engine.service(NotificationService.class);
            String here = RelocationServiceFixture.submit(
                    engine, applicant, "leave", RelocationServiceFixture.form("pine", "6501", "elsewhere"));
            channels.registerContact(all, applicant, new Contact("mail", "founder@example.org", "en"));
            String there = RelocationServiceFixture.submit(
                    engine, applicant, "leave", RelocationServiceFixture.form("larch", "3101", "elsewhere"));

            awaitCondition(
                    "both",
                    () -> !sentMessages(here).isEmpty() && !sentMessages(there).isEmpty());
            assertThat(all.list(applicant, 10))
                    .map(CaseNotification::caseNumber)
                    .containsExactly(there, here);
            all.markRead(applicant, Set.of(there + ".1"));
            assertThat(all.unreadCount(applicant)).isOne();
            Contact other = new Contact("mail", "moved@example.org", "en");
            assertThatThrownBy(() -> all.replicateContact(applicant, other))
                    .hasMessageContaining("notification.no-code");
            channels.registerContact(all, applicant, other);
            assertThat(all.contacts(applicant)).as("in both shards").containsExactly(other);
            all.unsubscribe(applicant, "mail");
            assertThat(all.contacts(applicant)).isEmpty();

            assertThatChoicesAboutTheAccountsAddressHoldInEveryShard(engine);
        }
    }

    private static void assertThatChoicesAboutTheAccountsAddressHoldInEveryShard(ShardedEngine engine)
            throws InterruptedException {
        NotificationService all = engine.service(NotificationService.class);
        Actor quiet = register(engine, "quiet@example.org");
        all.unsubscribe(quiet, "mail");
        RelocationServiceFixture.submit(
                engine, quiet, "leave", RelocationServiceFixture.form("birch", "3101", "elsewhere"));
        assertThat(all.list(quiet, 1).getFirst().deliveries()).isEmpty();

        Actor mover = register(engine, "mover@example.org");
        String east = RelocationServiceFixture.submit(
                engine, mover, "leave", RelocationServiceFixture.form("aspen", "3101", "elsewhere"));
        awaitCondition("the account's address", () -> !sentMessages(east).isEmpty());
        Contact chosen = new Contact("mail", "new.home@example.org", "en");
        channels.registerContact(all, mover, chosen);
        String main = RelocationServiceFixture.submit(
                engine, mover, "leave", RelocationServiceFixture.form("cedar", "6501", "elsewhere"));
        awaitCondition("the chosen address", () -> !sentMessages(main).isEmpty());
        assertThat(sentMessages(east)).map(letter -> letter.to().address()).containsOnly("mover@example.org");
        assertThat(sentMessages(main)).map(Envelope::to).containsOnly(chosen);
    }

    /** Registers a citizen, who has thereby confirmed the address. */
    private static Actor register(Engine engine, String email) {
        engine.accounts().register(email, "Wu", "hash");
        return engine.accounts().findByUsername(email).orElseThrow().actor();
    }

    @Test
    void addressOfTheAccountGetsTheVeryFirstNotificationInBothLanguages() throws InterruptedException {
        Actor citizen = register(fixture.engine, "first.case@example.org");
        String number = fixture.submit(citizen);

        awaitDelivery(citizen, DeliveryStatus.SENT);

        assertThat(sentMessages(number)).isNotEmpty().allSatisfy(letter -> {
            assertThat(letter.notification().kind()).isEqualTo(Kind.RECEIVED);
            assertThat(letter.to().address()).isEqualTo("first.case@example.org");
            assertThat(letter.texts()).containsOnlyKeys("zh-CN", "en");
        });
        assertThat(fixture.publicRecords()).doesNotContain("example.org");
    }

    @Test
    void chosenAddressReplacesThatOfTheAccountAndUnsubscribingDoesNotBringItBack() {
        Actor citizen = register(fixture.engine, "chooser@example.org");
        fixture.submit(citizen);
        Contact chosen = new Contact("mail", "chosen@example.org", "en");

        channels.registerContact(notifications, citizen, chosen);
        assertThat(notifications.contacts(citizen))
                .filteredOn(contact -> contact.channel().equals("mail"))
                .containsExactly(chosen);

        notifications.unsubscribe(citizen, "mail");
        fixture.submit(citizen);
        assertThat(newest(citizen).deliveries()).containsOnlyKeys("slow");
    }

    @Test
    void addressOfTheAccountIsNotUsedAfterErasure() {
        Actor citizen = register(fixture.engine, "erased@example.org");
        String number = fixture.submitAndGrant(citizen);
        // This service asks for no personal data, so an address for another channel gives the case some to erase.
        channels.registerContact(notifications, citizen, new Contact("slow", "other@example.org", "en"));
        assertThat(notifications.contacts(citizen)).map(Contact::address).contains("erased@example.org");

        ErasureService erasures = fixture.engine.erasures();
        erasures.confirm(
                SECOND_OFFICER,
                erasures.request(OFFICER, number, citizen.personId(), ErasureService.LegalBasis.COURT_ORDER, false));

        assertThat(notifications.contacts(citizen)).isEmpty();
    }

    @Test
    void unconfirmedAddressReceivesOnlyACode() throws InterruptedException {
        String number = submitWithContact(applicant, "mail", "first");
        awaitDelivery(applicant, DeliveryStatus.SENT);
        Contact next = new Contact("mail", "mistyped@example.org", "en");
        notifications.requestVerification(applicant, next);
        String code = channels.takeCode(next);
        assertThat(notifications.unverifiedContacts(applicant)).containsExactly(next);
        fixture.complete(AMR_LI, number, Map.of("verdict", "more"));
        awaitDelivery(applicant, DeliveryStatus.SENT);
        assertThat(sentMessages(number)).map(letter -> letter.to().address()).containsOnly("first@example.org");

        Actor other = PermitFixture.newApplicant();
        fixture.submit(other);
        assertThatThrownBy(() -> notifications.confirmContact(other, "mail", code))
                .hasMessageContaining("notification.no-code");
        assertThatThrownBy(() -> notifications.confirmContact(applicant, "mail", ""))
                .hasMessageContaining("notification.code");
        notifications.confirmContact(applicant, "mail", code);
        assertThat(notifications.contacts(applicant)).containsExactly(next);
        assertThat(notifications.unverifiedContacts(applicant)).isEmpty();

        notifications.unsubscribe(applicant, "mail");
        assertThatThrownBy(() -> notifications.confirmContact(applicant, "mail", code))
                .hasMessageContaining("notification.no-code");
    }

    @Test
    void codesAndGuessesAreLimitedAndCodesExpire() {
        fixture.submitAndGrant(applicant);
        Contact thirdParty = new Contact("mail", "stranger@example.org", "en");
        notifications.requestVerification(applicant, thirdParty);
        for (int guess = 0; guess < 5; guess++) {
            assertThatThrownBy(() -> notifications.confirmContact(applicant, "mail", "1"))
                    .hasMessageContaining("notification.code");
        }
        String guessedAt = channels.takeCode(thirdParty);
        assertThatThrownBy(() -> notifications.confirmContact(applicant, "mail", guessedAt))
                .hasMessageContaining("notification.no-code");

        assertThatThrownBy(() ->
                        notifications.requestVerification(applicant, new Contact("mail", "unknown@example.org", "en")))
                .hasMessageContaining("notification.code-not-sent");
        for (int codes = 2; codes < NotificationService.MAX_CODES_PER_DAY; codes++) {
            notifications.unsubscribe(applicant, "mail"); // does not reset the count
            notifications.requestVerification(applicant, thirdParty);
            channels.takeCode(thirdParty);
        }
        assertThatThrownBy(() -> notifications.requestVerification(applicant, thirdParty))
                .hasMessageContaining("notification.many-codes");

        fixture.advanceClock(DAY);
        notifications.requestVerification(applicant, thirdParty);
        String old = channels.takeCode(thirdParty);
        fixture.advanceClock(NotificationService.CODE_VALIDITY);
        assertThatThrownBy(() -> notifications.confirmContact(applicant, "mail", old))
                .hasMessageContaining("notification.no-code");
        assertThat(notifications.contacts(applicant)).isEmpty();
    }

    @Test
    void addressIsValidatedRemovedAndErased() {
        Contact contact = new Contact("mail", "founder@example.org", "zh-CN");
        assertThatThrownBy(() -> notifications.requestVerification(applicant, contact))
                .hasMessageContaining("notification.no-case");
        String number = fixture.submitAndGrant(applicant);
        assertThatThrownBy(() -> notifications.requestVerification(applicant, new Contact("mail", "founder", "en")))
                .hasMessageContaining("notification.address");
        assertThatThrownBy(() -> notifications.requestVerification(applicant, new Contact("dove", "a@b", "en")))
                .hasMessageContaining("notification.channel");

        channels.registerContact(notifications, applicant, contact);
        notifications.unsubscribe(applicant, "mail");
        fixture.submitAndGrant(applicant);
        assertThat(newest(applicant).deliveries()).isEmpty();

        channels.registerContact(notifications, applicant, contact);
        assertThat(notifications.contacts(applicant)).containsExactly(contact);
        assertThat(fixture.engine.cases().view(applicant, number).toString()).doesNotContain("example.org");
        ErasureService erasures = fixture.engine.erasures();
        String erasure =
                erasures.request(OFFICER, number, applicant.personId(), ErasureService.LegalBasis.COURT_ORDER, false);
        erasures.confirm(SECOND_OFFICER, erasure);
        assertThat(notifications.contacts(applicant)).isEmpty();
        assertThatThrownBy(() -> notifications.requestVerification(applicant, contact))
                .hasMessageContaining("person.erased");
    }

    @Test
    void notificationIsListedForItsRetentionPeriod(@TempDir Path directory) {
        try (PermitFixture own = new PermitFixture(directory)) {
            NotificationService service = own.engine.service(NotificationService.class);
            own.submit(applicant);
            String received = service.list(applicant, 10).getLast().id();

            own.advanceClock(Duration.ofDays(365));
            assertThat(service.list(applicant, 10))
                    .extracting(CaseNotification::id)
                    .contains(received);

            own.advanceClock(Duration.ofDays(2));
            assertThat(service.list(applicant, 10))
                    .extracting(CaseNotification::id)
                    .doesNotContain(received);
            assertThat(service.unreadCount(applicant))
                    .isEqualTo(service.list(applicant, 10).size());
        }
    }
}
