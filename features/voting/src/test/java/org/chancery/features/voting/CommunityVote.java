package org.chancery.features.voting;

import static org.awaitility.Awaitility.await;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.registers.RegisterLoadService;
import org.chancery.features.registers.engine.RegisterSentences;
import org.chancery.features.voting.ElectionService.Phase;
import org.chancery.features.voting.ElectionService.Round;
import org.chancery.features.voting.cli.VerifyElectionCommand;
import org.chancery.features.voting.engine.ElectionSimulator;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.chancery.terminal.CliTerminal;

/** A case of the pack {@code e-voting} that the clerk has accepted. */
record CommunityVote(Engine engine, String number, String id) {

    static final List<String> ROLL = List.of(
            "650102199003074516",
            "650102199003070013",
            "650102199003070021",
            "65010219900307003X",
            "650102199003077055",
            "650102199003077063",
            "650102199003077071",
            "65010219900307708X");
    static final String COMMUNITY = "SQ-01";
    static final String STRANGER = "650102199003079990";
    static final String NAME = "示范社区口袋公园 <b>2027</b>";
    static final String QUESTION = "是否同意将示范路旧车棚改建为口袋公园？ Should the old bicycle shed become a park?";
    static final Actor CLERK = ScenarioActors.named("civil");
    static final Duration PERIOD = Duration.ofMinutes(10);
    static final Duration PATIENCE = Duration.ofMinutes(2);

    /** A busy machine can lose its quorum for a moment. */
    private static final RetryingClient CLIENT = new RetryingClient(PATIENCE);

    /** What {@code chancery verify election} has returned and printed. */
    record Verdict(int exitCode, String output) {}

    /**
     * Configures a node whose model, like the pack of 1.0.0, names no minimum, counts any number of paper ballots, and
     * ends without a result if too few online ballots count.
     */
    static EngineConfig config(String node, Path directory, Clock clock) {
        LegalClock legal =
                new LegalClock(TestCalendar.coveringToday(), LegalClock.SHANGHAI, LegalClock.DEFAULT_CLOSING_TIME);
        ModelFiles pack = ShippedPacks.files("e-voting");
        String model = pack.texts()
                .get("e-voting.bpmn")
                .replace("civil, court, archive", "civil, court, audit")
                .replaceAll("<camunda:property name=\"(minimumBallots|keepFewUnopened)\".*", "")
                .replace("</bpmn:process>", """
                        <bpmn:boundaryEvent id="tooFew" attachedToRef="tally">
                          <bpmn:errorEventDefinition errorRef="error-too-few"/></bpmn:boundaryEvent>
                        <bpmn:sequenceFlow id="f-tooFew" sourceRef="tooFew" targetRef="notifyCancelled"/>
                        </bpmn:process><bpmn:error id="error-too-few" errorCode="too-few"/>""");
        return new EngineConfig(
                        node,
                        DatabaseFixture.in(directory),
                        clock,
                        List.of(ShippedPacks.bundle(pack.with(Map.of("e-voting.bpmn", model)), legal)),
                        StandardFieldChecks.all(clock, legal),
                        true)
                .withDataDirectory(directory)
                .withTimers(TestTimers.FAST);
    }

    static InMemoryLedger newLedger() {
        InMemoryLedger ledger = new InMemoryLedger();
        ledger.sides(new InMemorySideLedgers());
        return ledger;
    }

    static void load(Engine engine, Map<String, String> cells) {
        Map<String, String> row = new HashMap<>(cells);
        row.putIfAbsent("voterCommunity", COMMUNITY);
        load(engine, "voters", row);
    }

    private static void load(Engine engine, String register, Map<String, String> cells) {
        RegisterSentences.load(engine, register, cells);
        await().atMost(PATIENCE)
                .until(() -> engine.service(RegisterLoadService.class).list(CLERK, register).stream()
                        .allMatch(load -> load.state() == RegisterLoadService.State.DONE));
    }

    static void loadRoll(Engine engine) {
        load(engine, "communities", Map.of("community", COMMUNITY, "communityName", "示范社区", "committee", "居委会"));
        ROLL.forEach(identifier -> load(engine, Map.of("citizenId", identifier, "voterName", "陈示例")));
    }

    static CommunityVote begin(Engine engine) {
        Map<String, Object> form = Map.of(
                "contactName",
                "马示例",
                "voteName",
                NAME,
                "question",
                QUESTION,
                "votingPeriod",
                "PT10M",
                "community",
                COMMUNITY,
                "explanation",
                "费用约 12 万元。",
                "pollingPlace",
                "居委会一楼");
        Actor organiser = PermitFixture.newStaffApplicant();
        String key = UUID.randomUUID().toString();
        String number = CLIENT.call(() -> engine.cases().start(organiser, "e-voting", form, key));
        complete(engine, CLERK, number, Map.of("examination", "accept"));
        CommunityVote vote = ofCase(engine, number);
        await().atMost(PATIENCE)
                .until(() -> vote.elections().get(vote.id()).round().isPresent());
        return vote;
    }

    static CommunityVote ofCase(Engine engine, String number) {
        return new CommunityVote(
                engine,
                number,
                engine.service(ElectionService.class)
                        .findByCase(number)
                        .orElseThrow()
                        .id());
    }

    CommunityVote open() {
        simulator().generateKey();
        awaitPhase(Phase.OPEN);
        return this;
    }

    /** Casts a ballot for each voter from the first index to the one before the second. */
    void voteOnline(int from, int to, int option) {
        IntStream.range(from, to).forEach(index -> simulator().vote(voter(index), option));
    }

    void countPaper(int yes, int no, int blank) {
        complete(engine, CLERK, number, Map.of("paperYes", yes, "paperNo", no, "paperBlank", blank));
        complete(engine, ScenarioActors.named("audit"), number, Map.of("countCheck", "right"));
    }

    void decrypt(int... seats) {
        awaitPhase(Phase.DECRYPTING);
        for (int seat : seats) {
            simulator().submit(seat, Round.DECRYPTION);
        }
        awaitPhase(Phase.DECIDED);
    }

    void awaitPhase(Phase phase) {
        await().atMost(PATIENCE).until(() -> elections().get(id).phase(), phase::equals);
    }

    ElectionService elections() {
        return engine.service(ElectionService.class);
    }

    ElectionService.Board board() {
        return elections().findBoard(id).orElseThrow();
    }

    ElectionSimulator simulator() {
        return new ElectionSimulator(engine, id, ScenarioActors::named);
    }

    Actor voter(int index) {
        return simulator().voter(ROLL.get(index));
    }

    private static void complete(Engine engine, Actor clerk, String number, Map<String, Object> form) {
        String task = await().atMost(PATIENCE)
                .until(() -> engine.tasks().inbox(clerk, number), tasks -> !tasks.isEmpty())
                .getFirst()
                .id();
        CLIENT.complete(engine.tasks(), clerk, task, form);
    }

    static Verdict verify(Object... arguments) {
        StringWriter output = new StringWriter();
        int exitCode = new VerifyElectionCommand()
                .createCommand(CliTerminal.system())
                .setOut(new PrintWriter(output))
                .execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
        return new Verdict(exitCode, output.toString());
    }
}
