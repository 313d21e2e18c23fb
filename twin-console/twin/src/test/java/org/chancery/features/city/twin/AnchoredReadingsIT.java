package org.chancery.features.city.twin;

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
import org.chancery.audit.VerifyCommand;
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.node.EngineNode;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.api.HouseholdService;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.features.city.twin.projection.TwinJournalReplica;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.verify.AnchorVerifier;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestSeed;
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
    private static final Instant START = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private static final ManuallySetClock CLOCK = new ManuallySetClock(START);
    private static final CityEntity HOME =
            CityEntity.of(CityVocabulary.METER, "home").withProperty(CityVocabulary.PERSONAL, true);
    private static final List<SensorReading> READINGS = new ArrayList<>();

    @TempDir
    private static Path directory;

    private static LedgerNode quorum;
    private static Engine engine;
    private static TwinJournalReplica leader;
    private static TwinJournalReplica second;
    private static long before;

    @BeforeAll
    static void recordOneMinute() {
        quorum = LedgerNode.start(LedgerNodeConfig.singleMachine("chancery.test/main", directory.resolve("data")));
        engine = EngineNode.start(
                new EngineConfig("engine-1", new EngineConfig.Database.Memory(), CLOCK, List.of(), Map.of(), false),
                quorum.ledger(),
                quorum.subjectKeys());
        leader = TwinJournalReplica.start(
                new TwinConfig(directory.resolve("leader"), CLOCK),
                engine.ledger().sideLedgers(),
                engine.service(HouseholdService.class),
                () -> engine.ledgers().add(Actor.TWIN, TwinJournal.LEDGER));
        SensorReading first = reading(DEVICES, START, 1);
        append(List.of(new TwinEvent.EntityUpserted(HOME), first));
        second = TwinJournalReplica.start(
                new TwinConfig(directory.resolve("second"), CLOCK),
                quorum.ledger("voter-2").sideLedgers(),
                engine.service(HouseholdService.class),
                () -> {});
        CLOCK.set(START.plusSeconds(60));
        TwinAwait.until(
                "the minute before is anchored", () -> proof(leader, first).isPresent());
        before = quorum.ledger().head().size();

        Random random = new Random(SEED);
        for (int part = 0; part < 20; part++) {
            CLOCK.set(START.plusSeconds(60 + 3 * part));
            int from = READINGS.size();
            while (READINGS.size() < from + DEVICES / 20) {
                READINGS.add(reading(READINGS.size(), CLOCK.instant(), random.nextInt(100_000) / 100.0));
            }
            List<SensorReading> batch = new ArrayList<>(READINGS.subList(from, READINGS.size()));
            batch.add(new SensorReading(
                    HOME.id(),
                    CityVocabulary.ENERGY,
                    CLOCK.instant(),
                    1834.5 + part,
                    part + 1,
                    ReadingQuality.TRUSTED));
            append(batch);
        }
        assertThat(proof(leader, READINGS.getFirst())).as("within the minute").isEmpty();
        CLOCK.set(START.plusSeconds(120));
        TwinAwait.until(
                "it is anchored", () -> proof(leader, READINGS.getLast()).isPresent());
    }

    @AfterAll
    static void stop() {
        second.close();
        leader.close();
        engine.close();
        quorum.close();
    }

    private static SensorReading reading(int device, Instant at, double value) {
        return new SensorReading(
                CityVocabulary.id(CityVocabulary.METER, "m" + device),
                CityVocabulary.ENERGY,
                at,
                value,
                7,
                ReadingQuality.TRUSTED);
    }

    /** Retries, since leadership may move, especially in a new group. */
    private static void append(List<? extends TwinEvent> events) {
        TwinAwait.until("a leader takes them", () -> {
            try {
                leader.append(events);
                return true;
            } catch (EngineException.NoQuorum | EngineException.UnknownOutcome notNow) {
                return false;
            }
        });
    }

    private static Optional<TwinReadModel.Proof> proof(TwinJournalReplica node, SensorReading reading) {
        return node.readModel().proof(reading.device(), reading.attribute(), reading.at());
    }

    private static List<Leaf> records(long from) {
        return quorum.ledger().leaves(from, quorum.ledger().head().size());
    }

    private static String runVerify(String text, int exitCode) throws IOException {
        Path file = Files.writeString(directory.resolve("reading.receipt"), text);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        int actualCode = VerifyCommand.run(
                Locale.ENGLISH,
                out,
                out,
                List.of(
                        file.toString(),
                        "--policy",
                        directory.resolve("data/witnesses.policy").toString()));
        assertThat(actualCode).as(output.toString(StandardCharsets.UTF_8)).isEqualTo(exitCode);
        return output.toString(StandardCharsets.UTF_8);
    }

    /** The last three steps start another twin on the same ledger or stop voters, so nothing can follow them. */
    @Test
    void readingsAreAnchoredProvedAndErased() throws Exception {
        checkTwinAddsOnlyItsOwnLedger();
        checkOneAnchorProvesSampledReadings();
        checkHouseholdErasureKeepsOtherProofs();
        checkAlteredValueIsRejected();
        checkSecondNodeAgrees();
        checkPortConflictReleasesResources();
        checkUsersCanReadOnlyEvidence();
        checkNothingIsVisibleWithoutQuorum();
    }

    private void checkTwinAddsOnlyItsOwnLedger() {
        assertThat(records(0))
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .filteredOn(record -> record.contains("\"type\":\"ledger-added\""))
                .singleElement()
                .asString()
                .contains("\"name\":\"readings\"", "\"org\":\"city\"", "\"role\":\"CITY_OPERATOR\"");
        assertThatThrownBy(() -> engine.ledgers().add(Actor.TWIN, "other"))
                .isInstanceOf(EngineException.NotPermitted.class);
    }

    private void checkOneAnchorProvesSampledReadings() throws IOException {
        List<Leaf> anchors = records(before).stream()
                .filter(leaf -> !AnchorVerifier.findAll(leaf.publicPart()).isEmpty())
                .toList();
        assertThat(anchors).hasSize(1);
        for (int index : new Random(SEED).ints(0, DEVICES).distinct().limit(100).toArray()) {
            SensorReading reading = READINGS.get(index);
            TwinReadModel.Proof proof = proof(leader, reading).orElseThrow();
            assertThat(proof.anchor()).isEqualTo(anchors.getFirst().index());
            assertThat(runVerify(proof.text(), 0))
                    .startsWith("VALID")
                    .contains("The device " + reading.device() + " reported energy = " + reading.value() + " for ");
            assertThat(proof.text()).containsOnlyOnce("urn:ngsi-ld:");
        }
    }

    private void checkHouseholdErasureKeepsOtherProofs() throws IOException {
        Instant at = READINGS.getFirst().at();
        String own = leader.readModel()
                .proof(HOME.id(), CityVocabulary.ENERGY, at)
                .orElseThrow()
                .text();
        assertThat(runVerify(own, 0)).contains(HOME.id() + " reported energy = 1834.5 for ");

        HouseholdService households = engine.service(HouseholdService.class);
        engine.service(DeviceService.class)
                .issueKeys(actorWithRole(Role.ADMINISTRATOR, "admin"), List.of(HOME.id()), "");
        String erasure = households.requestErasure(
                actorWithRole(Role.DATA_OFFICER, "one"), HOME.id(), 1, ErasureService.LegalBasis.PERSON_REQUEST);
        households.confirmErasure(actorWithRole(Role.DATA_OFFICER, "other"), erasure);

        try (TwinJournalReplica rebuilt = TwinJournalReplica.start(
                new TwinConfig(directory.resolve("anew"), CLOCK),
                quorum.ledger("voter-3").sideLedgers(),
                households,
                () -> {})) {
            TwinAwait.until(
                    "it has read all",
                    () -> !rebuilt.readModel()
                            .now()
                            .reported(READINGS.getLast().device())
                            .isEmpty());
            for (TwinJournalReplica node : List.of(leader, rebuilt)) {
                assertThat(node.readModel().readings(HOME.id(), CityVocabulary.ENERGY, Instant.MIN, Instant.MAX, 99))
                        .hasSize(20)
                        .allMatch(reading -> reading.number().isEmpty());
                assertThatThrownBy(() -> node.readModel().proof(HOME.id(), CityVocabulary.ENERGY, at))
                        .isInstanceOf(EngineException.NotFound.class);
                TwinAwait.until(
                        "it has the anchor",
                        () -> proof(node, READINGS.getFirst()).isPresent());
                runVerify(proof(node, READINGS.getFirst()).orElseThrow().text(), 0);
            }
        }
        runVerify(own, 0);
    }

    private static Actor actorWithRole(Role role, String person) {
        return new Actor(person, "office", Set.of(role), Set.of());
    }

    private void checkAlteredValueIsRejected() throws IOException {
        String genuine = proof(leader, READINGS.get(4711)).orElseThrow().text();
        assertThat(runVerify(genuine.replace("\"value\":\"", "\"value\":\"1"), 1))
                .contains("the reading is not among those")
                .doesNotContain("reported");
    }

    private void checkSecondNodeAgrees() throws IOException {
        SensorReading last = READINGS.getLast();
        TwinAwait.until(
                "it has read all",
                () -> !second.readModel().now().reported(last.device()).isEmpty());
        assertThat(second.isWritable()).isFalse();
        for (TwinJournalReplica node : List.of(leader, second)) {
            CityState now = node.readModel().now();
            CityState then = node.readModel().at(START.plusSeconds(89));
            assertThat(READINGS).allMatch(one -> now.reported(one.device()).equals(Map.of(CityVocabulary.ENERGY, one)));
            assertThat(READINGS.stream()
                            .filter(one -> then.reported(one.device()).containsValue(one)))
                    .isEqualTo(READINGS.subList(0, DEVICES / 2));
        }
        TwinAwait.until("it has read the anchor", () -> proof(second, last).isPresent());
        runVerify(proof(second, last).orElseThrow().text(), 0);
    }

    private void checkNothingIsVisibleWithoutQuorum() {
        quorum.stop("voter-2");
        quorum.stop("voter-3");
        SensorReading uncommitted = reading(DEVICES + 1, CLOCK.instant(), 1);
        assertThatThrownBy(() -> leader.append(List.of(uncommitted))).isInstanceOf(EngineException.NoQuorum.class);
        assertThat(leader.isWritable()).isFalse();
        assertThat(leader.readModel().now().reported(uncommitted.device())).isEmpty();
        assertThat(leader.readModel().now().reported(READINGS.getLast().device()))
                .hasSize(1);
    }

    private void checkPortConflictReleasesResources() throws IOException {
        Path own = directory.resolve("refused");
        try (ServerSocket taken = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            IngestConfig there = new IngestConfig(
                    new IngestConfig.Embedded("127.0.0.1", taken.getLocalPort(), Optional.empty()),
                    IngestConfig.DEFAULT.skew(),
                    IngestConfig.DEFAULT.capacity());

            assertThatThrownBy(() -> TwinNode.start(new TwinConfig(own, CLOCK).withIngest(there), engine))
                    .isInstanceOf(IngestConfig.InvalidSettingsException.class)
                    .hasMessageContaining(":" + taken.getLocalPort());
        }
        assertThat(own.resolve("history.sqlite")).exists();
        assertThat(own.resolve("history.sqlite-wal")).as("of one that is open").doesNotExist();
    }

    private void checkUsersCanReadOnlyEvidence() {
        try (TwinNode twin = TwinNode.start(new TwinConfig(directory.resolve("refused"), CLOCK), engine)) {
            TwinReadModel shown = twin.readModel(Actor.TWIN);
            assertThat(shown.document(AlertEvidence.COLLECTION, "unknown")).isEmpty();
            assertThatThrownBy(() -> shown.documents("ngsi-subscriptions")).hasMessageContaining("is internal");
            assertThatThrownBy(() -> shown.document("sequences", "any")).hasMessageContaining("is internal");
        }
    }
}
