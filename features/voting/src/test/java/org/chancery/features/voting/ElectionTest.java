package org.chancery.features.voting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;
import static org.chancery.features.voting.CommunityVote.CLERK;
import static org.chancery.features.voting.CommunityVote.PATIENCE;
import static org.chancery.features.voting.CommunityVote.PERIOD;
import static org.chancery.features.voting.CommunityVote.ROLL;
import static org.chancery.features.voting.CommunityVote.STRANGER;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.LicenceNodeFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.notification.NotificationChannel;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.gate.LedgerPlaintextFixture;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.voting.ElectionService.Booth;
import org.chancery.features.voting.ElectionService.Outcome;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.ElectionService.Round;
import org.chancery.features.voting.ElectionService.Terms;
import org.chancery.features.voting.belenios.ArchiveVerifier;
import org.chancery.features.voting.belenios.Ballot;
import org.chancery.features.voting.belenios.ElectionFixture;
import org.chancery.features.voting.belenios.ElectionParameters;
import org.chancery.features.voting.belenios.EncryptedTally;
import org.chancery.features.voting.belenios.KeyCeremony;
import org.chancery.features.voting.belenios.MessageCodec;
import org.chancery.features.voting.belenios.SimulatedTrustee;
import org.chancery.features.voting.belenios.TallyRules;
import org.chancery.features.voting.belenios.VoterCredential;
import org.chancery.features.voting.board.BulletinBoard.Turnout;
import org.chancery.features.voting.engine.ElectionSimulator;
import org.chancery.features.voting.engine.TrusteeMessages;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds elections on a gated node, with two of three trustees. */
@EachDatabase
class ElectionTest {

    private static final String MOVED_AWAY = "650102199003070048";
    private static final InMemoryLedger LEDGER = CommunityVote.newLedger();
    private static final InMemorySubjectKeyStore KEYS = new InMemorySubjectKeyStore();
    private static final AdvancingClock CLOCK = new AdvancingClock();
    private static final Mailbox MAILBOX = new Mailbox(new ConcurrentHashMap<>());
    private static EngineNode engine;
    private static ElectionService elections;

    @BeforeAll
    static void start(@TempDir Path directory) {
        engine = (EngineNode) EngineNode.start(
                CommunityVote.config("engine-1", directory, CLOCK).withChannels(List.of(MAILBOX)), LEDGER, KEYS);
        elections = engine.service(ElectionService.class);
        CommunityVote.loadRoll(engine);
        CommunityVote.load(engine, Map.of("citizenId", MOVED_AWAY, "voterName", "刘示例"));
        CommunityVote.load(engine, Map.of("citizenId", MOVED_AWAY, "voterName", "刘示例", "closed", "true"));
    }

    @AfterAll
    static void stop() {
        try (EngineNode closing = engine) {
            LicenceNodeFixture.assertMatchesLedger(closing);
            assertThat(EngineNode.checkConformance(LEDGER, Locale.ENGLISH, CLOCK)
                            .findings())
                    .isEmpty();
            assertThat(LedgerPlaintextFixture.read(LEDGER)).doesNotContain(ROLL);
        }
    }

    /** Keeps the English text of each address's latest reminder. */
    private record Mailbox(Map<String, String> reminders) implements NotificationChannel {

        @Override
        public String name() {
            return "mail";
        }

        @Override
        public boolean accepts(String address) {
            return true;
        }

        @Override
        public Outcome send(Envelope envelope) {
            return Outcome.SENT;
        }

        @Override
        public Outcome sendCode(NotificationService.Contact to, String code, Instant at) {
            return Outcome.SENT;
        }

        @Override
        public Outcome sendSecurityNotice(String address, SecurityNotice notice) {
            reminders.put(address, notice.texts().getOrDefault("en", ""));
            return Outcome.SENT;
        }
    }

    @Test
    void votersOnTheRollAreToldWhenVotingOpens() {
        String neighbour = "650102199003077098";
        String outsider = "650102199003077100";
        CommunityVote.load(engine, Map.of("citizenId", outsider, "voterName", "徐示例", "voterCommunity", "SQ-02"));
        CommunityVote.load(engine, Map.of("citizenId", neighbour, "voterName", "吴示例"));
        createAccount("p-outsider", outsider);
        createAccount("p-neighbour", neighbour);
        CommunityVote vote = CommunityVote.begin(engine);
        CommunityVote.load(engine, Map.of("citizenId", neighbour, "voterName", "吴示例", "closed", "true"));

        vote.open();

        await().atMost(CommunityVote.PATIENCE).until(() -> MAILBOX.reminders().containsKey("p-neighbour@example.org"));
        assertThat(MAILBOX.reminders()).doesNotContainKey("p-outsider@example.org");
        assertThat(MAILBOX.reminders().get("p-neighbour@example.org"))
                .contains("Voting has opened", "Rehearsal", CommunityVote.NAME);
    }

    private static void createAccount(String personId, String identifier) {
        UserAccount account = new UserAccount(
                personId,
                personId + "@example.org",
                new UserAccount.Profile(Map.of("und", "Voter"), UserAccount.AssuranceLevel.HIGH, identifier),
                UserAccount.Access.CITIZEN,
                UserAccount.Credentials.ofPassword(""),
                true,
                0,
                Optional.empty());
        engine.service(AccountService.class).provision(List.of(account));
    }

    @Test
    void refusedBallotsCountNothing() {
        CommunityVote vote = CommunityVote.begin(engine);
        Actor voter = vote.voter(0);
        assertRefused("election.not-open", () -> elections.enterBooth(voter, vote.id()));
        ElectionSimulator simulator = vote.open().simulator();
        Booth booth = elections.enterBooth(voter, vote.id());
        ElectionParameters parameters = ElectionParameters.parse(booth.parameters());
        VoterCredential credential = new VoterCredential(vote.id(), booth.credential());
        String valid = simulator.createBallot(voter, 1).text();
        Ballot neighbours = simulator.createBallot(vote.voter(1), 1);

        assertRefused(
                Actor.SECOND_FACTOR_REQUIRED, () -> elections.cast(voter.withoutSecondFactor(), vote.id(), valid));
        assertRefused(
                "election.unverified",
                () -> elections.cast(ScenarioActors.APPLICANT.withSecondFactorAt(Instant.MAX), vote.id(), valid));
        assertRefused("election.not-on-roll", () -> elections.cast(simulator.voter(STRANGER), vote.id(), valid));
        assertRefused("election.not-on-roll", () -> elections.cast(simulator.voter(MOVED_AWAY), vote.id(), valid));
        Map.of(
                        neighbours.text(),
                        "election.other-credential",
                        Ballot.sign(parameters, credential, neighbours.answers())
                                .text(),
                        "protocol.ballot-proof",
                        Ballot.create(parameters, credential, List.of(List.of(0, 1, 1)))
                                .text(),
                        "protocol.ballot-proof",
                        valid.substring(1),
                        "protocol.malformed",
                        " ".repeat(ElectionService.MAX_MESSAGE_LENGTH) + valid,
                        "protocol.malformed")
                .forEach((ballot, code) -> assertRefused(code, () -> elections.cast(voter, vote.id(), ballot)));
        CLOCK.advance(PERIOD);
        assertRefused("election.not-open", () -> elections.cast(voter, vote.id(), valid));

        assertThat(vote.board().turnout()).isEqualTo(new Turnout(8, 0, 0, 0, 0, 0));
    }

    @Test
    void repeatedBallotCountsOnceAndAnOldOneCannotBeRestored() {
        CommunityVote vote = CommunityVote.begin(engine).open();
        Actor voter = vote.voter(0);
        String first = vote.simulator().createBallot(voter, 2).text();
        String code = elections.cast(voter, vote.id(), first);
        assertThat(elections.cast(voter, vote.id(), first)).isEqualTo(code).isEqualTo(MessageCodec.fingerprint(first));

        String last = vote.simulator().vote(voter, 1);

        assertRefused("election.replaced", () -> elections.cast(voter, vote.id(), first));
        assertThat(elections.enterBooth(voter, vote.id()).lastTrackingCode()).contains(last);
        assertThat(vote.board().turnout().ballots()).isEqualTo(2);
    }

    @Test
    void paperVoteOverridesUntilTheBoxIsSealedAndThenTheLinkIsGone() {
        CommunityVote vote = CommunityVote.begin(engine).open();
        vote.voteOnline(0, 7, 1);
        String credential = elections.enterBooth(vote.voter(1), vote.id()).credential();
        List<String> both = ROLL.subList(0, 2);
        assertRefused(
                "election.polling-only",
                () -> elections.recordPaperVoters(ScenarioActors.named("court"), vote.id(), both, true));
        assertRefused(
                "election.paper-unknown",
                () -> elections.recordPaperVoters(CLERK, vote.id(), List.of(ROLL.get(2), STRANGER, ""), true));
        assertRefused("election.not-tallied", () -> elections.exportArchive(vote.id()));

        vote.simulator().voteOnPaper(both);
        elections.recordPaperVoters(CLERK, vote.id(), ROLL.subList(1, 2), false);
        assertThat(KEYS.find("election:" + vote.id())).isPresent();
        CLOCK.advance(PERIOD);
        vote.countPaper(0, 1, 0);
        vote.awaitPhase(Phase.DECRYPTING);

        assertThat(KEYS.isErased("election:" + vote.id())).isTrue();
        assertRefused("election.no-paper-votes", () -> elections.recordPaperVoters(CLERK, vote.id(), both, true));
        vote.decrypt(3, 1);
        assertThat(vote.board().outcome()).contains(new Outcome(List.of(0, 6, 0), List.of(0, 0, 1), List.of(1, 3), 0));
        assertThat(LedgerPlaintextFixture.read(LEDGER)).doesNotContain(credential);
    }

    @Test
    void oneClerkCannotCancelAnOnlineBallot() {
        CommunityVote vote = CommunityVote.begin(engine).open();
        Actor checker = ScenarioActors.named("audit");
        Actor inBoth = new Actor("p-both", "civil", Set.of(Actor.Role.CLERK), Set.of("civil", "audit"));
        List<String> onlineVoter = ROLL.subList(0, 1);
        List<String> paperVoter = ROLL.subList(5, 6);
        vote.voteOnline(0, 5, 1);
        vote.simulator().voteOnPaper(paperVoter);
        assertRefused(
                "election.paper-unrecorded", () -> elections.recordPaperVoters(checker, vote.id(), onlineVoter, true));

        elections.recordPaperVoters(CLERK, vote.id(), paperVoter, false);
        elections.recordPaperVoters(CLERK, vote.id(), onlineVoter, true);
        elections.recordPaperVoters(inBoth, vote.id(), onlineVoter, true);
        CLOCK.advance(PERIOD);
        vote.countPaper(0, 1, 0);
        assertThat(elections.get(vote.id()).phase())
                .as("after the clerk swapped two voters")
                .isEqualTo(Phase.CLOSED);

        vote.simulator().voteOnPaper(paperVoter);
        vote.countPaper(0, 1, 0);
        vote.decrypt(1, 2);
        assertThat(vote.board().outcome().orElseThrow().totals()).containsExactly(0, 5, 1);
    }

    /** Without a rule for overridden ballots, the last attack would leave the victim and four accomplices. */
    @ParameterizedTest
    @CsvSource({"4, 0", "3, 2", "8, 3"})
    void tooFewBallotsAreNeverDecryptedAlthoughTwoClerksCollude(int online, int markedAsPaper) throws IOException {
        CommunityVote vote = CommunityVote.begin(engine).open();
        vote.voteOnline(0, online, 1);
        CLOCK.advance(PERIOD);
        if (markedAsPaper > 0) {
            vote.simulator().voteOnPaper(ROLL.subList(1, 1 + markedAsPaper));
        }

        vote.countPaper(markedAsPaper, 0, 0);

        await().atMost(Duration.ofSeconds(20))
                .until(() -> elections.get(vote.id()).phase(), Phase.VOID::equals);
        assertThat(engine.cases()
                        .view(ScenarioActors.AUDITOR, vote.number())
                        .summary()
                        .status())
                .isEqualTo(CaseService.Status.TERMINATED);
        assertRefused("election.other-round", () -> elections.submit(CLERK, vote.id(), 1, Round.DECRYPTION, "{}"));
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        elections.exportArchive(vote.id()).accept(archive);
        assertThat(ArchiveVerifier.verify(new ByteArrayInputStream(archive.toByteArray()))
                        .result())
                .isEmpty();
    }

    @Test
    void clerksCannotKeepAnyoneFromVotingOnline() {
        CommunityVote vote = CommunityVote.begin(engine).open();
        elections.recordPaperVoters(CLERK, vote.id(), ROLL, true);
        vote.simulator().voteOnPaper(ROLL.subList(1, 2));

        vote.voteOnline(0, 2, 1);

        assertThat(vote.board().turnout().onlineVoters()).isEqualTo(2);
        assertThat(elections.enterBooth(vote.voter(0), vote.id()).onPaper()).isFalse();
        assertThat(elections.enterBooth(vote.voter(1), vote.id()).onPaper()).isTrue();
    }

    @Test
    void rollCannotBeEditedOnceTheTrusteesHaveBegun() {
        CommunityVote vote = CommunityVote.begin(engine);
        CLOCK.advance(Duration.ofSeconds(1));
        CommunityVote.load(engine, Map.of("citizenId", MOVED_AWAY, "voterName", "刘示例"));
        try {
            ElectionSimulator simulator = vote.open().simulator();

            assertRefused("election.not-on-roll", () -> elections.enterBooth(simulator.voter(MOVED_AWAY), vote.id()));
        } finally {
            CommunityVote.load(engine, Map.of("citizenId", MOVED_AWAY, "voterName", "刘示例", "closed", "true"));
        }
    }

    @Test
    void trusteeSignsTheMinimumAndTheRoll() {
        CommunityVote vote = CommunityVote.begin(engine);
        TallyRules rules = elections.get(vote.id()).terms().rules().orElseThrow();
        String lowered = MessageCodec.write(new SimulatedTrustee(
                        "seed",
                        KeyCeremony.Context.of(3, 2, 1),
                        Optional.of(new TallyRules(1, rules.voters(), rules.credentials())))
                .certificate());

        assertThat(rules).extracting(TallyRules::minimum, TallyRules::voters).containsExactly(5, 8);
        assertRefused("protocol.key-ceremony", () -> elections.submit(CLERK, vote.id(), 1, Round.CERTIFICATE, lowered));
    }

    @Test
    void electionOfTheFirstReleaseGetsTheLowestMinimum() {
        Terms terms = JsonCodec.read("""
                {"name": "Park", "question": "Build it?", "options": ["Yes", "No"], "roll": "voters", "threshold": 2,
                 "pollingGroup": "civil", "checkingGroup": "audit", "trustees": ["civil", "court"]}""", Terms.class);

        assertThat(terms.minimumBallots()).isEqualTo(5);
        assertThat(terms.rules()).isEmpty();
    }

    @Test
    void eachSeatTakesOnePersonOfItsGroupAndOneMessageARound() {
        CommunityVote vote = CommunityVote.begin(engine);
        ElectionSimulator simulator = vote.simulator();
        String first = MessageCodec.write(simulator.createMessage(1, Round.CERTIFICATE));
        String second = MessageCodec.write(simulator.createMessage(2, Round.CERTIFICATE));
        Actor inBoth = new Actor("p-both", "civil", Set.of(Actor.Role.CLERK), Set.of("civil", "court"));

        assertRefused(
                "election.trustees-only",
                () -> elections.submit(simulator.member(2), vote.id(), 1, Round.CERTIFICATE, first));
        assertRefused(
                "election.trustees-only", () -> elections.listTrusteeMessages(ScenarioActors.named("tax"), vote.id()));
        assertRefused(
                "election.trustees-only",
                () -> elections.listCountedBallots(ScenarioActors.named("tax"), vote.id(), 0));
        assertRefused("protocol.key-ceremony", () -> elections.submit(inBoth, vote.id(), 1, Round.CERTIFICATE, second));
        elections.submit(inBoth, vote.id(), 1, Round.CERTIFICATE, first);
        assertRefused("election.other-round", () -> elections.submit(CLERK, vote.id(), 1, Round.CERTIFICATE, first));
        assertRefused("election.other-round", () -> elections.submit(inBoth, vote.id(), 1, Round.POLYNOMIAL, "{}"));
        assertRefused("election.second-seat", () -> elections.submit(inBoth, vote.id(), 2, Round.CERTIFICATE, second));

        assertThat(elections.get(vote.id()).messageCounts()).containsExactly(1, 0, 0);
    }

    @Test
    void eachTrusteeIsToldOnlyOfTheirOwnNextStep() {
        Actor colleague = ScenarioActors.named("civil#2");
        Actor judge = new Actor("p-judge", "court", Set.of(Actor.Role.CLERK), Set.of("court"));
        engine.service(AccountService.class)
                .provision(List.of(UserAccount.of(judge, "trustee@example.org", Map.of("und", "Judge"), "")));
        CommunityVote vote = CommunityVote.begin(engine);
        Function<Actor, List<Round>> turns = user -> elections.listTurns(user).stream()
                .filter(turn -> turn.election().id().equals(vote.id()))
                .map(ElectionService.Turn::round)
                .toList();
        assertThat(turns.apply(colleague)).containsExactly(Round.CERTIFICATE);
        assertThat(turns.apply(ScenarioActors.named("tax"))).isEmpty();
        assertThat(elections.listTurns(CLERK))
                .allMatch(turn -> turn.due().orElseThrow().isAfter(CLOCK.instant()));
        await().atMost(PATIENCE).until(() -> LedgerPlaintextFixture.read(LEDGER).contains("\"action\":\"notice\""));

        vote.simulator().submit(1, Round.CERTIFICATE);
        assertThat(turns.apply(CLERK)).as("while the others do step 1").isEmpty();
        vote.simulator().submit(2, Round.CERTIFICATE);
        vote.simulator().submit(3, Round.CERTIFICATE);

        assertThat(turns.apply(CLERK)).containsExactly(Round.POLYNOMIAL);
        assertThat(turns.apply(colleague)).as("who has no code").isEmpty();
    }

    @Test
    void onlyTheCommunitysResidentsFindTheVoteAndItsOutcome() {
        String elsewhere = "650102199208154026";
        CommunityVote.load(engine, Map.of("citizenId", elsewhere, "voterName", "何示例", "voterCommunity", "SQ-02"));
        CommunityVote vote = CommunityVote.begin(engine).open();
        Actor outsider = vote.simulator().voter(elsewhere);
        assertRefused("election.not-on-roll", () -> elections.enterBooth(outsider, vote.id()));
        assertThat(elections.listForVoter(outsider)).isEmpty();

        vote.voteOnline(0, 5, 1);
        CLOCK.advance(PERIOD);
        vote.countPaper(0, 0, 0);
        vote.decrypt(1, 2);

        assertThat(elections.listForVoter(vote.voter(7)))
                .filteredOn(election -> election.id().equals(vote.id()))
                .extracting(election -> election.terms().reporting().announcement())
                .containsExactly(Map.of("en", "Adopted", "zh-CN", "通过"));
    }

    @Test
    void falseDecryptionsCountNothing() {
        CommunityVote vote = CommunityVote.begin(engine).open();
        ElectionSimulator simulator = vote.simulator();
        vote.voteOnline(0, 5, 2);
        CLOCK.advance(PERIOD);
        vote.countPaper(0, 0, 0);
        vote.awaitPhase(Phase.DECRYPTING);
        String others = MessageCodec.write(simulator.createMessage(2, Round.DECRYPTION));
        assertRefused("protocol.decryption", () -> elections.submit(CLERK, vote.id(), 1, Round.DECRYPTION, others));
        String forged = MessageCodec.write(ElectionFixture.forgeDecryption(
                new SimulatedTrustee(vote.id() + 1, KeyCeremony.Context.of(3, 2, 1), Optional.empty()),
                new TrusteeMessages(2, elections.listTrusteeMessages(CLERK, vote.id())).polynomials(),
                ElectionParameters.parse(vote.board().parameters()),
                MessageCodec.read(vote.board().tally().orElseThrow(), EncryptedTally.class)));

        elections.submit(CLERK, vote.id(), 1, Round.DECRYPTION, forged);
        vote.decrypt(2, 3);

        assertThat(vote.board().outcome()).contains(new Outcome(List.of(0, 0, 5), List.of(0, 0, 0), List.of(2, 3), 0));
    }

    @Test
    void electionOfAnEndedCaseIsCancelledAndItsKeyErased() {
        CommunityVote vote = CommunityVote.begin(engine);

        CLOCK.advance(Duration.ofDays(6));

        vote.awaitPhase(Phase.CANCELLED);
        await().atMost(PATIENCE).until(() -> KEYS.isErased("election:" + vote.id()));
        assertRefused("election.other-round", () -> vote.simulator().submit(1, Round.CERTIFICATE));
    }

    private static void assertRefused(String code, ThrowingCallable action) {
        EngineException error = catchThrowableOfType(EngineException.class, action);
        assertThat(error).as(code).isNotNull();
        assertThat(
                        error instanceof EngineException.InvalidInput invalid
                                ? invalid.problems().getFirst().code()
                                : error.code())
                .isEqualTo(code);
    }

    /** Refuses every request about one person, and keeps the identity numbers of the requests that it records. */
    private record LoggingSession(List<String> pending, List<String> log) implements DisclosureGate.Session {

        @Override
        public Map<String, String> request(DataRequest request) {
            pending.addAll(request.identifiers().values());
            return request.identifiers().containsValue(MOVED_AWAY) ? Map.of("citizenId", "policy") : Map.of();
        }

        @Override
        public void record() {
            log.addAll(pending);
        }

        @Override
        public void recordRefusals() {
            log.addAll(pending);
        }

        @Override
        public void recordIn(Connection connection) {
            log.addAll(pending);
        }
    }

    @Test
    void rejectedListOfPaperVotersPassesTheGateAndIsLogged(@TempDir Path directory) {
        EngineConfig config = CommunityVote.config("engine-2", directory, CLOCK);
        try (EngineNode node =
                (EngineNode) EngineNode.start(config, CommunityVote.newLedger(), new InMemorySubjectKeyStore())) {
            CommunityVote.loadRoll(node);
            String id = CommunityVote.begin(node).open().id();
            ElectionService service = node.service(ElectionService.class);
            List<String> log = new ArrayList<>();
            node.disclosures().install("voting", () -> new LoggingSession(new ArrayList<>(), log));

            List<String> probed = List.of(ROLL.getFirst(), STRANGER);
            assertRefused("election.paper-unknown", () -> service.recordPaperVoters(CLERK, id, probed, true));
            assertThat(log).isEqualTo(probed);
            assertRefused(
                    "election.paper-refused", () -> service.recordPaperVoters(CLERK, id, List.of(MOVED_AWAY), true));
            assertThat(log).endsWith(MOVED_AWAY);
        }
    }
}
