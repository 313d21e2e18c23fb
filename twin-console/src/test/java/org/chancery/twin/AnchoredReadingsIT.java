package org.chancery.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineNode;
import org.chancery.engine.Erasures;
import org.chancery.engine.Households;
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.verify.VerifyCommand;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestSeed;
import org.chancery.twin.state.Replica;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records one minute of readings from 10,000 devices on three real voters, anchors it through the engine and checks it
 * with the public verifier.
 */
@Tag(Suite.CLUSTER)
class AnchoredReadingsIT {

    private static final int DEVICES = 10_000;
    private static final long SEED = TestSeed.get();
    private static final Instant BEGIN = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private static final SetClock CLOCK = new SetClock(BEGIN);
    private static final Entity HOME = Entity.of(Terms.METER, "home").having(Terms.PERSONAL, true);
    private static final List<Reading> READINGS = new ArrayList<>();

    @TempDir
    private static Path folder;

    private static Quorum quorum;
    private static Engine engine;
    private static Replica leader;
    private static Replica second;
    private static long before;

    @BeforeAll
    static void aMinute() {
        quorum = Quorum.start(QuorumConfig.singleMachine("chancery.test/main", folder.resolve("data")));
        engine = EngineNode.start(
                new EngineConfig("engine-1", new EngineConfig.Database.Memory(), CLOCK, List.of(), Map.of(), false),
                quorum.ledger(),
                quorum.personKeys());
        leader = Replica.start(
                new TwinConfig(folder.resolve("leader"), CLOCK),
                engine.ledger().sides(),
                engine.controlRoom().households(),
                () -> engine.ledgers().add(ControlRoom.TWIN, Journal.LEDGER));
        Reading first = reading(DEVICES, BEGIN, 1);
        append(List.of(new Event.Described(HOME), first));
        second = Replica.start(
                new TwinConfig(folder.resolve("second"), CLOCK),
                quorum.ledger("voter-2").sides(),
                engine.controlRoom().households(),
                () -> {});
        CLOCK.set(BEGIN.plusSeconds(60));
        Until.holds("the minute before is anchored", () -> proof(leader, first).isPresent());
        before = quorum.ledger().head().size();

        Random random = new Random(SEED);
        for (int part = 0; part < 20; part++) {
            CLOCK.set(BEGIN.plusSeconds(60 + 3 * part));
            int from = READINGS.size();
            while (READINGS.size() < from + DEVICES / 20) {
                READINGS.add(reading(READINGS.size(), CLOCK.instant(), random.nextInt(100_000) / 100.0));
            }
            List<Reading> batch = new ArrayList<>(READINGS.subList(from, READINGS.size()));
            batch.add(new Reading(HOME.id(), Terms.ENERGY, CLOCK.instant(), 1834.5 + part, part + 1, Quality.TRUSTED));
            append(batch);
        }
        assertThat(proof(leader, READINGS.getFirst())).as("within the minute").isEmpty();
        CLOCK.set(BEGIN.plusSeconds(120));
        Until.holds("it is anchored", () -> proof(leader, READINGS.getLast()).isPresent());
    }

    @AfterAll
    static void stop() {
        second.close();
        leader.close();
        engine.close();
        quorum.close();
    }

    private static Reading reading(int device, Instant at, double value) {
        return new Reading(Terms.id(Terms.METER, "m" + device), Terms.ENERGY, at, value, 7, Quality.TRUSTED);
    }

    /** Retries, since leadership may move, especially in a new group. */
    private static void append(List<? extends Event> events) {
        Until.holds("a leader takes them", () -> {
            try {
                leader.append(events);
                return true;
            } catch (EngineException.NoQuorum | EngineException.UnknownOutcome notNow) {
                return false;
            }
        });
    }

    private static Optional<Mirror.Proof> proof(Replica node, Reading reading) {
        return node.mirror().proof(reading.device(), reading.attribute(), reading.at());
    }

    private static List<Leaf> records(long from) {
        return quorum.ledger().leaves(from, quorum.ledger().head().size());
    }

    private static String verified(String text, int exitCode) throws IOException {
        Path file = Files.writeString(folder.resolve("reading.receipt"), text);
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        int ended =
                VerifyCommand.run(Locale.ENGLISH, out, out, List.of(file.toString(), "--key", quorum.verifierKey()));
        assertThat(ended).as(said.toString(StandardCharsets.UTF_8)).isEqualTo(exitCode);
        return said.toString(StandardCharsets.UTF_8);
    }

    /** The last three steps start another twin on the same ledger or stop voters, so nothing can follow them. */
    @Test
    void readingsAreAnchoredProvedAndErased() throws Exception {
        theTwinHasAddedItsLedgerAsWhatItIsAndMayAddNoOther();
        oneRecordOfTheMainLedgerAnchorsThemAllAndAHundredAreProved();
        aHouseholdsReadingIsProved_untilTwoOfficersEraseIt_andThenAllOthersOfItsEntryStillAre();
        aChangedValueFails();
        aSecondNodeShowsAndProvesTheSame();
        aTwinWhosePortIsTakenSaysSoAndLeavesNothingOpen();
        peopleAreShownNoShelfButThatOfEvidence();
        withoutAQuorumNothingShows();
    }

    private void theTwinHasAddedItsLedgerAsWhatItIsAndMayAddNoOther() {
        assertThat(records(0))
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filteredOn(record -> record.contains("\"type\":\"ledger-added\""))
                .singleElement()
                .asString()
                .contains("\"name\":\"readings\"", "\"org\":\"city\"", "\"role\":\"CITY_OPERATOR\"");
        assertThatThrownBy(() -> engine.ledgers().add(ControlRoom.TWIN, "other"))
                .isInstanceOf(EngineException.NotPermitted.class);
    }

    private void oneRecordOfTheMainLedgerAnchorsThemAllAndAHundredAreProved() throws IOException {
        List<Leaf> anchors = records(before).stream()
                .filter(leaf -> !Anchor.in(leaf.publicPart()).isEmpty())
                .toList();
        assertThat(anchors).hasSize(1);
        for (int place : new Random(SEED).ints(0, DEVICES).distinct().limit(100).toArray()) {
            Reading reading = READINGS.get(place);
            Mirror.Proof proof = proof(leader, reading).orElseThrow();
            assertThat(proof.anchor()).isEqualTo(anchors.getFirst().index());
            assertThat(verified(proof.text(), 0))
                    .startsWith("VALID")
                    .contains("The device " + reading.device() + " reported energy = " + reading.value() + " for ");
            assertThat(proof.text()).containsOnlyOnce("urn:ngsi-ld:");
        }
    }

    private void aHouseholdsReadingIsProved_untilTwoOfficersEraseIt_andThenAllOthersOfItsEntryStillAre()
            throws IOException {
        Instant at = READINGS.getFirst().at();
        String own =
                leader.mirror().proof(HOME.id(), Terms.ENERGY, at).orElseThrow().text();
        assertThat(verified(own, 0)).contains(HOME.id() + " reported energy = 1834.5 for ");

        Households households = engine.controlRoom().households();
        engine.controlRoom().devices().issue(holding(Role.ADMINISTRATOR, "admin"), List.of(HOME.id()), "");
        String erasure =
                households.request(holding(Role.DATA_OFFICER, "one"), HOME.id(), 1, Erasures.Ground.PERSON_REQUEST);
        households.confirm(holding(Role.DATA_OFFICER, "other"), erasure);

        try (Replica anew = Replica.start(
                new TwinConfig(folder.resolve("anew"), CLOCK),
                quorum.ledger("voter-3").sides(),
                households,
                () -> {})) {
            Until.holds(
                    "it has read all",
                    () -> !anew.mirror()
                            .now()
                            .reported(READINGS.getLast().device())
                            .isEmpty());
            for (Replica node : List.of(leader, anew)) {
                assertThat(node.mirror().readings(HOME.id(), Terms.ENERGY, Instant.MIN, Instant.MAX, 99))
                        .hasSize(20)
                        .allMatch(reading -> reading.number().isEmpty());
                assertThatThrownBy(() -> node.mirror().proof(HOME.id(), Terms.ENERGY, at))
                        .isInstanceOf(EngineException.NotFound.class);
                Until.holds(
                        "it has the anchor",
                        () -> proof(node, READINGS.getFirst()).isPresent());
                verified(proof(node, READINGS.getFirst()).orElseThrow().text(), 0);
            }
        }
        verified(own, 0);
    }

    private static Actor holding(Role role, String person) {
        return new Actor(person, "office", Set.of(role), Set.of());
    }

    private void aChangedValueFails() throws IOException {
        String genuine = proof(leader, READINGS.get(4711)).orElseThrow().text();
        assertThat(verified(genuine.replace("\"value\":\"", "\"value\":\"1"), 1))
                .contains("the reading is not among those")
                .doesNotContain("reported");
    }

    private void aSecondNodeShowsAndProvesTheSame() throws IOException {
        Reading last = READINGS.getLast();
        Until.holds(
                "it has read all",
                () -> !second.mirror().now().reported(last.device()).isEmpty());
        assertThat(second.isWritable()).isFalse();
        for (Replica node : List.of(leader, second)) {
            State now = node.mirror().now();
            State then = node.mirror().at(BEGIN.plusSeconds(89));
            assertThat(READINGS).allMatch(one -> now.reported(one.device()).equals(Map.of(Terms.ENERGY, one)));
            assertThat(READINGS.stream()
                            .filter(one -> then.reported(one.device()).containsValue(one)))
                    .isEqualTo(READINGS.subList(0, DEVICES / 2));
        }
        Until.holds("it has read the anchor", () -> proof(second, last).isPresent());
        verified(proof(second, last).orElseThrow().text(), 0);
    }

    private void withoutAQuorumNothingShows() {
        quorum.stop("voter-2");
        quorum.stop("voter-3");
        Reading unheard = reading(DEVICES + 1, CLOCK.instant(), 1);
        assertThatThrownBy(() -> leader.append(List.of(unheard))).isInstanceOf(EngineException.NoQuorum.class);
        assertThat(leader.isWritable()).isFalse();
        assertThat(leader.mirror().now().reported(unheard.device())).isEmpty();
        assertThat(leader.mirror().now().reported(READINGS.getLast().device())).hasSize(1);
    }

    private void aTwinWhosePortIsTakenSaysSoAndLeavesNothingOpen() throws IOException {
        Path own = folder.resolve("refused");
        try (ServerSocket taken = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            IntakeConfig there = new IntakeConfig(
                    new IntakeConfig.Embedded("127.0.0.1", taken.getLocalPort(), Optional.empty()),
                    IntakeConfig.USUAL.skew(),
                    IntakeConfig.USUAL.room());

            assertThatThrownBy(() -> TwinNode.start(new TwinConfig(own, CLOCK).reachedBy(there), engine))
                    .isInstanceOf(IntakeConfig.Unusable.class)
                    .hasMessageContaining(":" + taken.getLocalPort());
        }
        assertThat(own.resolve("history.sqlite")).exists();
        assertThat(own.resolve("history.sqlite-wal")).as("of one that is open").doesNotExist();
    }

    private void peopleAreShownNoShelfButThatOfEvidence() {
        try (TwinNode twin = TwinNode.start(new TwinConfig(folder.resolve("refused"), CLOCK), engine)) {
            Mirror shown = twin.mirror(ControlRoom.TWIN);
            assertThat(shown.kept(Evidence.SHELF, "unknown")).isEmpty();
            assertThatThrownBy(() -> shown.kept("ngsi-subscriptions")).hasMessageContaining("is internal");
            assertThatThrownBy(() -> shown.kept("sequences", "any")).hasMessageContaining("is internal");
        }
    }
}
