package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.LicenceNode.until;
import static org.chancery.engine.Permit.DAY;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.OFFICER;
import static org.chancery.engine.casework.BareEngine.SECOND_OFFICER;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.NoticeChannel.Letter;
import org.chancery.engine.Notices.Contact;
import org.chancery.engine.Notices.Delivery;
import org.chancery.engine.Notices.Kind;
import org.chancery.engine.Notices.Notice;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.InMemorySides;
import org.chancery.engine.trial.KeysInMemory;
import org.chancery.engine.trial.TestTimers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which notifications applicants receive and how they are delivered. */
@EachDatabase
class NoticesTest {

    private static TrialPost post;
    private static Permit office;
    private static Notices notices;

    private final Actor applicant = Permit.newcomer();

    @BeforeAll
    static void open(@TempDir Path folder) {
        post = new TrialPost();
        office = new Permit(folder, post.channel("mail"), post.channel("slow"));
        notices = office.engine.workplace().notices();
    }

    @AfterAll
    static void close() {
        try (Permit closing = office) {
            closing.isInOrder();
        } finally {
            post.close();
        }
    }

    private static List<Letter> handed(String number) {
        return post.handed(number);
    }

    private static Notice newest(Actor actor) {
        return notices.list(actor, 1).getFirst();
    }

    private static String fileAndSendTo(Actor actor, String channel, String name) {
        String number = office.file(actor);
        post.reach(notices, actor, new Contact(channel, name + "@example.org", "en"));
        return number;
    }

    private static void delivered(Actor actor, Delivery wanted) throws InterruptedException {
        until(wanted.name(), () -> newest(actor).deliveries().containsValue(wanted));
    }

    @Test
    void eachChangeMakesOneNoticeThatSaysByWhen() {
        String number = office.file(applicant);
        Cases.Summary filed = office.engine.cases().view(applicant, number).summary();
        assertThat(newest(applicant).due()).isPresent().isEqualTo(filed.promised());

        office.complete(AMR_LI, number, Map.of("verdict", "more"));
        assertThat(newest(applicant).due())
                .isPresent()
                .isEqualTo(office.engine.tasks().inbox(applicant).getFirst().due());

        office.complete(applicant, number, Map.of("company", "天山乳业"));
        office.complete(AMR_LI, number, Map.of("verdict", "grant"));
        assertThat(notices.list(applicant, 10))
                .extracting(Notice::kind, Notice::status)
                .containsExactly(
                        tuple(Kind.CLOSED, Cases.Status.GRANTED),
                        tuple(Kind.CONTINUED, Cases.Status.OPEN),
                        tuple(Kind.ASKED, Cases.Status.SUPPLEMENT_ASKED),
                        tuple(Kind.RECEIVED, Cases.Status.OPEN));
        assertThat(notices.list(AMR_LI, 10)).isEmpty();
    }

    @Test
    void whatIsNotRecordedIsNotTold() {
        String number = office.file(applicant);
        String task = office.engine.tasks().inbox(AMR_LI, number).getFirst().id();
        office.ledger.quorum(false);
        try {
            assertThatThrownBy(() -> office.engine.tasks().complete(AMR_LI, task, Map.of("verdict", "grant")))
                    .isInstanceOf(EngineException.class);
        } finally {
            office.ledger.quorum(true);
        }
        office.granted(Permit.newcomer()); // the gate is open again
        assertThat(notices.list(applicant, 10)).map(Notice::kind).containsExactly(Kind.RECEIVED);
    }

    @Test
    void onlyTheirApplicantMarksThemRead() {
        office.granted(applicant);
        Set<String> newest = Set.of(newest(applicant).id());
        notices.markRead(AMR_LI, newest);
        assertThat(notices.unread(applicant)).isEqualTo(2);
        notices.markRead(applicant, newest);
        assertThat(notices.unread(applicant)).isOne();
        assertThat(notices.list(applicant, 10)).map(Notice::read).containsExactly(true, false);
    }

    @Test
    void eachDateThatPassesIsToldOnceWhileAChannelHangs() throws InterruptedException {
        String hanging = fileAndSendTo(Permit.newcomer(), "slow", "stuck");
        Actor finished = Permit.newcomer();
        office.granted(finished);
        String number = fileAndSendTo(applicant, "mail", "founder");
        until("the channel to hang", () -> !handed(hanging).isEmpty());

        office.pass(DAY.plusMinutes(1));
        until("the first delay", () -> handed(number).size() == 2);
        assertThat(newest(applicant).due())
                .isEqualTo(
                        office.engine.cases().view(applicant, number).summary().statutory());
        office.pass(DAY.multipliedBy(2));
        until("the second delay", () -> newest(applicant).due().isEmpty());

        assertThat(notices.list(applicant, 10)).map(Notice::kind).containsExactly(Kind.LATE, Kind.LATE, Kind.RECEIVED);
        assertThat(newest(finished).kind()).isEqualTo(Kind.CLOSED);
    }

    @Test
    void onlyWhatCertainlyDidNotLeaveIsSentAgain() throws InterruptedException {
        Actor refused = Permit.newcomer();
        Actor doubted = Permit.newcomer();
        String again = fileAndSendTo(applicant, "mail", "busy");
        String never = fileAndSendTo(refused, "mail", "nobody");
        String perhaps = fileAndSendTo(doubted, "mail", "broken");
        until(
                "first attempts",
                () -> Stream.of(again, never, perhaps)
                        .noneMatch(number -> handed(number).isEmpty()));
        delivered(refused, Delivery.NOT_SENT);
        // The retry is pending or already sent: on a slow machine the ten-second delay may have elapsed.
        until("the first outcome", () -> !newest(applicant).deliveries().containsValue(Delivery.UNCONFIRMED));

        office.pass(Duration.ofHours(2));
        delivered(applicant, Delivery.SENT);

        assertThat(handed(again)).map(letter -> letter.notice().id()).containsExactly(again + ".1", again + ".1");
        assertThat(office.publicRecords()).contains("notices-settled").doesNotContain("example.org");
        assertThat(handed(never)).hasSize(1);
        assertThat(handed(perhaps)).hasSize(1);
        assertThat(newest(doubted).deliveries()).containsEntry("mail", Delivery.UNCONFIRMED);
    }

    @Test
    void aNoticeWaitsForAKeyThatCannotBeHadJustNow() throws InterruptedException {
        String number = fileAndSendTo(applicant, "mail", "founder");
        delivered(applicant, Delivery.SENT);
        office.keys.outOfReach().add(applicant.personId());
        try {
            office.complete(AMR_LI, number, Map.of("verdict", "grant"));
            Actor later = Permit.newcomer();
            fileAndSendTo(later, "mail", "later");
            delivered(later, Delivery.SENT); // the oldest are sent first
        } finally {
            office.keys.outOfReach().clear();
        }
        assertThat(newest(applicant).deliveries()).doesNotContainValue(Delivery.NOT_SENT);

        office.pass(Duration.ofHours(2));
        delivered(applicant, Delivery.SENT);
        assertThat(handed(number)).map(letter -> letter.notice().kind()).containsExactly(Kind.RECEIVED, Kind.CLOSED);
    }

    @Test
    void theNextLeaderSendsWhatWaitsAndNotWhatMayHaveLeft(@TempDir Path folder) throws InterruptedException {
        Permit nodes = new Permit(folder, post.channel("mail"));
        String underWay;
        String waiting;
        try (Engine first = nodes.engine) {
            Notices own = first.workplace().notices();
            Actor other = Permit.newcomer();
            underWay = nodes.file(applicant);
            waiting = nodes.file(other);
            post.reach(own, applicant, new Contact("mail", "stuck@example.org", "en"));
            until("the hand-over", () -> !handed(underWay).isEmpty());
            post.reach(own, other, new Contact("mail", "other@example.org", "zh-CN"));
        }
        try (Engine next = nodes.start()) {
            until("what waited", () -> !handed(waiting).isEmpty());
            assertThat(handed(underWay)).hasSize(1);
            assertThat(next.workplace().notices().list(applicant, 1).getFirst().deliveries())
                    .containsEntry("mail", Delivery.UNCONFIRMED);
        }
    }

    @Test
    void anAddressFollowsItsApplicantIntoAnotherShardAndRatingsAreAddedUp(@TempDir Path folder)
            throws InterruptedException {
        InMemoryLedger main = new InMemoryLedger();
        main.sides(new InMemorySides());
        EngineConfig config = Moving.config("engine-1", folder, context -> {})
                .notifying(List.of(post.channel("mail")))
                .withTimers(TestTimers.FAST);
        try (ShardedEngine engine = ShardedEngine.start(config, main, new KeysInMemory())) {
            engine.shards().add(ADMIN, "east", Set.of("31"));
            Moving.PATIENT.on(() -> engine.shards().engine("east")); // the shard starts automatically
            Notices all = engine.workplace().notices();
            String here = Moving.file(engine, applicant, "leave", Moving.form("pine", "6501", "elsewhere"));
            post.reach(all, applicant, new Contact("mail", "founder@example.org", "en"));
            String there = Moving.file(engine, applicant, "leave", Moving.form("larch", "3101", "elsewhere"));

            until("both", () -> !handed(here).isEmpty() && !handed(there).isEmpty());
            assertThat(all.list(applicant, 10)).map(Notice::caseNumber).containsExactly(there, here);
            all.markRead(applicant, Set.of(there + ".1"));
            assertThat(all.unread(applicant)).isOne();
            Contact other = new Contact("mail", "moved@example.org", "en");
            assertThatThrownBy(() -> all.sendTo(applicant, other)).hasMessageContaining("notice.no-code");
            post.reach(all, applicant, other);
            assertThat(all.contacts(applicant)).as("in both shards").containsExactly(other);
            all.stopSending(applicant, "mail");
            assertThat(all.contacts(applicant)).isEmpty();

            Ratings ratings = engine.workplace().ratings();
            for (String number : List.of(here, there)) {
                Moving.decide(engine, number, "granted");
                ratings.rate(applicant, number, Ratings.Grade.DISSATISFIED, "", ""); // no follow-up is deployed here
            }
            assertThat(ratings.counts()).map(Ratings.Count::open).containsExactly(2L);
        }
    }

    @Test
    void nothingButACodeGoesToAnAddressUntilItComesBack() throws InterruptedException {
        String number = fileAndSendTo(applicant, "mail", "first");
        delivered(applicant, Delivery.SENT);
        Contact next = new Contact("mail", "mistyped@example.org", "en");
        notices.offer(applicant, next);
        String code = post.code(next);
        assertThat(notices.offered(applicant)).containsExactly(next);
        office.complete(AMR_LI, number, Map.of("verdict", "more"));
        delivered(applicant, Delivery.SENT);
        assertThat(handed(number)).map(letter -> letter.to().address()).containsOnly("first@example.org");

        Actor other = Permit.newcomer();
        office.file(other);
        assertThatThrownBy(() -> notices.confirm(other, "mail", code)).hasMessageContaining("notice.no-code");
        assertThatThrownBy(() -> notices.confirm(applicant, "mail", "")).hasMessageContaining("notice.code");
        notices.confirm(applicant, "mail", code);
        assertThat(notices.contacts(applicant)).containsExactly(next);
        assertThat(notices.offered(applicant)).isEmpty();

        notices.stopSending(applicant, "mail");
        assertThatThrownBy(() -> notices.confirm(applicant, "mail", code)).hasMessageContaining("notice.no-code");
    }

    @Test
    void codesAndGuessesAreCountedAndACodeGrowsOld() {
        office.granted(applicant);
        Contact stranger = new Contact("mail", "stranger@example.org", "en");
        notices.offer(applicant, stranger);
        for (int guess = 0; guess < 5; guess++) {
            assertThatThrownBy(() -> notices.confirm(applicant, "mail", "1")).hasMessageContaining("notice.code");
        }
        String guessedAt = post.code(stranger);
        assertThatThrownBy(() -> notices.confirm(applicant, "mail", guessedAt)).hasMessageContaining("notice.no-code");

        assertThatThrownBy(() -> notices.offer(applicant, new Contact("mail", "unknown@example.org", "en")))
                .hasMessageContaining("notice.code-not-sent");
        for (int codes = 2; codes < Notices.CODES_A_DAY; codes++) {
            notices.stopSending(applicant, "mail"); // does not reset the count
            notices.offer(applicant, stranger);
            post.code(stranger);
        }
        assertThatThrownBy(() -> notices.offer(applicant, stranger)).hasMessageContaining("notice.many-codes");

        office.pass(DAY);
        notices.offer(applicant, stranger);
        String old = post.code(stranger);
        office.pass(Notices.CODE_LIFE);
        assertThatThrownBy(() -> notices.confirm(applicant, "mail", old)).hasMessageContaining("notice.no-code");
        assertThat(notices.contacts(applicant)).isEmpty();
    }

    @Test
    void anAddressIsCheckedTakenBackAndErased() {
        Contact contact = new Contact("mail", "founder@example.org", "zh-CN");
        assertThatThrownBy(() -> notices.offer(applicant, contact)).hasMessageContaining("notice.no-case");
        String number = office.granted(applicant);
        assertThatThrownBy(() -> notices.offer(applicant, new Contact("mail", "founder", "en")))
                .hasMessageContaining("notice.address");
        assertThatThrownBy(() -> notices.offer(applicant, new Contact("dove", "a@b", "en")))
                .hasMessageContaining("notice.channel");

        post.reach(notices, applicant, contact);
        notices.stopSending(applicant, "mail");
        office.granted(applicant);
        assertThat(newest(applicant).deliveries()).isEmpty();

        post.reach(notices, applicant, contact);
        assertThat(notices.contacts(applicant)).containsExactly(contact);
        assertThat(office.engine.cases().view(applicant, number).toString()).doesNotContain("example.org");
        Erasures erasures = office.engine.erasures();
        String erasure = erasures.request(OFFICER, number, applicant.personId(), Erasures.Ground.COURT_ORDER, false);
        erasures.confirm(SECOND_OFFICER, erasure);
        assertThat(notices.contacts(applicant)).isEmpty();
        assertThatThrownBy(() -> notices.offer(applicant, contact)).hasMessageContaining("person.erased");
    }
}
