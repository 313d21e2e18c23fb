package org.chancery.engine.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.OfficeFixture;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.task.StandardAction;
import org.chancery.engine.conformance.LedgerConformance;
import org.chancery.engine.fixtures.SevenDayCalendar;
import org.chancery.engine.fixtures.ValidatingMember;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What deploys, runs (I8); what runs, verifies (I5), and has the history that Operaton would write. {@code ./chancery bench models} runs more seeds. */
@EachDatabase
class RandomModelsTest {
    private static final int COUNT = Integer.getInteger("chancery.random-models", 15);
    private static final long FIRST = Long.getLong("chancery.random-models.first", 3);
    private static final int MODELS_PER_NODE = 25; // deployments and scans slow down as a node fills

    /** Seeds that once failed, or those named in the property. */
    private static final long[] REGRESSIONS = Stream.of(System.getProperty(
                            "chancery.random-models.seeds",
                            "21,168,210,220,241,268,324,365,377,886,952,1019,1095,1187,1505,1859")
                    .split(","))
            .mapToLong(Long::parseLong)
            .toArray();

    /** Other even seeds get two staff tasks. These failed without them. */
    private static final Set<Long> WITHOUT_REVIEW = Set.of(168L, 210L, 220L, 268L, 324L, 952L);

    /** An office takes its business calendar and handlers from a bundled service. */
    private static final ServiceBundle BUNDLE = new ServiceBundle(
            "calendar",
            Map.of("empty.form", "{\"id\":\"empty\",\"components\":[]}".getBytes(StandardCharsets.UTF_8)),
            Map.of("listen", context -> context.setVariable("heard", true)),
            Optional.of(new SevenDayCalendar(OfficeFixture.ZONE)));

    private final Set<Enum<?>> used = new HashSet<>();
    /** The number of seeds in which each kind of intervention has succeeded. */
    private final Map<String, Integer> succeeded = new TreeMap<>();

    private int generated;
    private int deployed;
    private int forged;

    /** Dynamic tests have no time limit, which a long run would exceed. */
    @TestFactory
    Stream<DynamicTest> modelIsRefusedOrRunsAndIsCertified(@TempDir Path directory) {
        Stream<DynamicTest> batches = LongStream.iterate(
                        FIRST, seed -> seed < FIRST + COUNT, seed -> seed + MODELS_PER_NODE)
                .mapToObj(seed -> DynamicTest.dynamicTest(
                        "from seed " + seed, () -> runBatch(seed, Files.createTempDirectory(directory, "node"))));
        return Stream.concat(batches, Stream.of(DynamicTest.dynamicTest("coverage", this::checkCoverage)));
    }

    private void runBatch(long first, Path directory) throws Exception {
        List<String> failures = new ArrayList<>();
        try (OfficeFixture office = new OfficeFixture(directory, BUNDLE);
                OperatonHistoryOracle oracle = new OperatonHistoryOracle(office.node.processEngine())) {
            LongStream seeds = LongStream.range(first, Math.min(first + MODELS_PER_NODE, FIRST + COUNT));
            LongStream extra = LongStream.of(REGRESSIONS).filter(seed -> first == FIRST && seed >= FIRST + COUNT);
            for (long seed : LongStream.concat(seeds, extra).toArray()) {
                generated++;
                RandomModel model = new RandomModel(seed);
                if (seed % 2 == 0 && !WITHOUT_REVIEW.contains(seed)) {
                    RandomStandardAction.addReview(model, new Random(seed));
                }
                long from = office.ledger.head().size();
                try {
                    run(office, model, seed, from);
                } catch (Throwable failure) {
                    Path saved = save(seed, model, records(office, from), failure);
                    if (!(failure instanceof EngineException.ModelRefused)) {
                        failures.add(saved + ": " + failure);
                    }
                }
            }
            oracle.assertSameHistory();
            // An administrator migrates only the cases of their own organisation.
            failures.addAll(
                    ValidatingMember.findViolations(office.ledger, directory, owned -> owned.matches("it|service:.*")));
            assertThat(office.node.integrity().check(Duration.ofMinutes(5)).hasDifferences())
                    .as("integrity alarm")
                    .isFalse();
            EngineNode.checkPremises(office.ledger, office.keys, Locale.ENGLISH, office.clock)
                    .findings()
                    .forEach(finding -> failures.add("with all values: " + finding));
        }
        failures.forEach(System.out::println);
        assertThat(failures).isEmpty();
    }

    private void run(OfficeFixture office, RandomModel model, long seed, long from) throws Throwable {
        office.deploy(model.files);
        deployed++;
        used.addAll(model.used);
        List<RandomIntervention> interventions = new ArrayList<>();
        interventions.add(new RandomMigration(office, model, new Random(~seed)));
        for (StandardAction action : StandardAction.values()) {
            Random own = new Random(new SplittableRandom(seed * 31 + action.ordinal()).nextLong());
            interventions.add(new RandomStandardAction(office, action, own));
        }
        Random random = new Random(seed);
        String number = new RandomCaseDriver(office, model, random, interventions).run();
        assertThat(office.check(number).deviations()).isEmpty();
        assertThat(office.check(number).unchecked()).isEmpty();

        for (RandomIntervention intervention : interventions) {
            succeeded.merge(intervention.name(), intervention.hasSucceeded() ? 1 : 0, Integer::sum);
            if (intervention.hasSucceeded()) {
                List<JsonNode> changed = records(office, from);
                assertThat(replay(office, changed, number)).isEmpty();
                intervention.forge(changed);
                assertThat(replay(office, changed, number))
                        .as("after forging the %s", intervention.name())
                        .isNotEmpty();
            }
        }

        List<JsonNode> records = records(office, from);
        List<Map.Entry<String, JsonNode>> values = records.stream()
                .flatMap(record -> record.path("transitions").valueStream())
                .flatMap(step ->
                        Stream.of(step.path("facts"), step.path("decision").path("outputs")))
                .flatMap(JsonNode::propertyStream)
                .filter(fact -> model.computed.contains(fact.getKey()))
                .toList();
        if (!values.isEmpty()) {
            assertThat(replay(office, records, number)).as("before the change").isEmpty();
            Map.Entry<String, JsonNode> fact = values.get(random.nextInt(values.size()));
            fact.setValue(JsonCodec.JSON.valueToTree(
                    fact.getValue().isBoolean() ? !fact.getValue().asBoolean() : 4711));
            assertThat(replay(office, records, number))
                    .as("after changing %s", fact.getKey())
                    .isNotEmpty();
            forged++;
        }
    }

    private static List<CheckerFinding> replay(OfficeFixture office, List<JsonNode> records, String number) {
        LedgerConformance witness = office.newWitness();
        records.forEach(record -> witness.read(witness.next(), record.toString().getBytes(StandardCharsets.UTF_8)));
        return witness.result(office.pseudonym(number)).orElseThrow().deviations();
    }

    private static List<JsonNode> records(OfficeFixture office, long from) {
        return LongStream.range(from, office.ledger.head().size())
                .mapToObj(leaf -> JsonCodec.parseRecord(leaf, office.ledger.record(leaf)))
                .toList();
    }

    private void checkCoverage() {
        System.out.printf("%d models, %d deployed, %d changed values detected%n", generated, deployed, forged);
        succeeded.forEach((kind, seeds) -> System.out.printf("%s succeeded in %d seeds%n", kind, seeds));
        assertThat(deployed * 100).as("deployed, in percent of %d", generated).isGreaterThanOrEqualTo(generated * 90);
        if (COUNT >= 15) { // fewer serve to repeat a failure
            assertThat(forged).isGreaterThan(COUNT / 3);
            succeeded.forEach((kind, seeds) -> assertThat(seeds).as(kind).isGreaterThanOrEqualTo(COUNT / 10));
            assertThat(used)
                    .contains(RandomModel.Construct.values())
                    .contains(RandomModel.DataConstruct.values())
                    .contains(RandomModel.Variant.values())
                    .contains(RandomModel.Feature.values())
                    .contains(RandomModel.Start.values())
                    .contains(RandomValueType.values());
        }
    }

    private static Path save(long seed, RandomModel model, List<JsonNode> records, Throwable failure)
            throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "random-models", Long.toString(seed)));
        for (Map.Entry<String, String> file : model.files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        Files.writeString(directory.resolve("inputs.json"), JsonCodec.write(model.inputs));
        Files.write(
                directory.resolve("records.jsonl"),
                records.stream().map(JsonNode::toString).toList());
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(directory.resolve("failure.txt")))) {
            failure.printStackTrace(out);
        }
        return directory;
    }
}
