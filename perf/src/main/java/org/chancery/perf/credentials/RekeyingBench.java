package org.chancery.perf.credentials;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.registers.CsvLoader;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterLoadService;
import org.chancery.features.registers.RegisterLoadService.Load;
import org.chancery.features.registers.engine.RegisterSentences;
import org.chancery.ledger.Sha256;
import org.chancery.perf.Timing;
import org.chancery.perf.WitnessedBenchNode;
import org.chancery.perf.faults.ChildJvms;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;

/**
 * Replaces a batch of enrolled keys with one register load, and kills the node when half of it is written. The measured time
 * runs from blocking the batch to the last row, and includes the restart.
 */
public final class RekeyingBench {

    private static final String KEYS = "identity-keys";
    private static final String FILE = "new-keys.csv";
    private static final String STARTED = "re-keying";
    private static final String HALF = "half is written";
    private static final String DONE = "every key is written once";
    /** What fits one request to the API. */
    private static final int ROWS_PER_PART = 10_000;

    private static final Duration TARGET = Duration.ofMinutes(15);
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final Engine engine;
    private final int keys;
    private final RegisterLoadService loads;
    private final Actor proposer = ScenarioActors.named("data");

    private RekeyingBench(Engine engine, int keys) {
        this.engine = engine;
        this.keys = keys;
        loads = engine.service(RegisterLoadService.class);
    }

    /** Returns the targets that were missed. */
    public static List<String> run(Path directory, int keys) throws IOException, InterruptedException {
        ProcessBuilder node = new ProcessBuilder(ChildJvms.command(
                        RekeyingBench.class, List.of("-Xmx3g"), List.of(directory.toString(), Integer.toString(keys))))
                .redirectErrorStream(true);
        Process first = node.start();
        long start;
        try {
            boolean started = awaitLine(first, STARTED);
            start = System.nanoTime();
            if (!started || !awaitLine(first, HALF)) {
                return List.of("the node is killed during the load");
            }
        } finally {
            first.destroyForcibly().waitFor();
        }
        Process second = node.start();
        try {
            boolean complete = awaitLine(second, DONE);
            double seconds = Timing.secondsSince(start);
            System.out.printf("%d keys replaced in %.0f s, with a kill%n", keys, seconds);
            second.inputReader().lines().forEach(System.out::println);
            return Stream.of(
                            complete ? "" : DONE,
                            seconds < TARGET.toSeconds() ? "" : "re-keying within 15 minutes",
                            second.waitFor() == 0 ? "" : "witnesses find nothing")
                    .filter(target -> !target.isEmpty())
                    .toList();
        } finally {
            second.destroyForcibly();
        }
    }

    private static boolean awaitLine(Process node, String expected) {
        return node.inputReader().lines().peek(System.out::println).anyMatch(expected::equals);
    }

    /** Runs the node, which begins the work in a new directory and otherwise only waits for its end. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path directory = Path.of(arguments[0]);
        Map<String, String> files = new HashMap<>(ShippedPacks.files(KEYS).filterBySuffix(RegisterDeclaration.SUFFIX));
        files.put("keys.bpmn", """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="bench" id="d">
                  <process id="keys" isExecutable="true"><startEvent id="start"/><endEvent id="end"/>
                    <sequenceFlow id="flow" sourceRef="start" targetRef="end"/></process>
                </definitions>""");
        boolean resumed = Files.exists(directory.resolve("engine"));
        boolean conformant;
        try (WitnessedBenchNode node = WitnessedBenchNode.start(
                directory,
                List.of(new ServiceBundle(KEYS, ModelFiles.of(files).resources(), Map.of())),
                StandardFieldChecks.all(Clock.systemUTC(), LegalClock.china()))) {
            RekeyingBench bench = new RekeyingBench(node.engine(), Integer.parseInt(arguments[1]));
            if (!resumed) {
                bench.begin();
            }
            bench.finish();
            conformant = node.awaitWitnesses();
        }
        System.exit(conformant ? 0 : 1);
    }

    private void begin() throws IOException, InterruptedException {
        String enrolment = load("old-keys.csv", "keyId,keyBatch", i -> keyId("old", i) + ",roca");
        await(enrolment, load -> load.state() == RegisterLoadService.State.DONE);
        System.out.println(STARTED);
        RegisterSentences.load(
                engine,
                "key-batches",
                Map.of(
                        "keyBatch",
                        "roca",
                        "blockedFrom",
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString()));
        String replacement =
                load(FILE, "keyId,keyBatch,replaces", i -> keyId("new", i) + ",renewed," + keyId("old", i));
        if (await(replacement, load -> load.written().created() >= keys / 2).state()
                == RegisterLoadService.State.WRITING) {
            System.out.println(HALF);
        }
    }

    private void finish() throws IOException, InterruptedException {
        Load replacement = new RetryingClient(TIMEOUT)
                .call(() -> loads.list(proposer, KEYS)).stream()
                        .filter(load -> load.fileName().equals(FILE))
                        .findFirst()
                        .orElseThrow();
        RegisterLoadService.Report written = await(
                        replacement.id(), load -> load.state() == RegisterLoadService.State.DONE)
                .written();
        System.out.println(written.created() == keys && written.rows() == keys ? DONE : written.toString());
    }

    private static String keyId(String generation, int index) {
        return Sha256.base64Url(generation + index);
    }

    private String load(String name, String header, IntFunction<String> row) throws IOException {
        CsvLoader loader = new CsvLoader(engine, proposer, KEYS, false, rows -> {});
        // Sorted by key, as docs/how-to/use-registers.md advises for large files.
        List<String> rows = IntStream.range(0, keys).mapToObj(row).sorted().toList();
        Optional<String> load = Optional.empty();
        for (int from = 0; from < keys; from += ROWS_PER_PART) {
            byte[] part = rows.subList(from, Math.min(keys, from + ROWS_PER_PART)).stream()
                    .collect(Collectors.joining("\n", header + "\n", ""))
                    .getBytes(StandardCharsets.UTF_8);
            load = Optional.of(
                    loader.addPart(load, name, () -> new ByteArrayInputStream(part), from + ROWS_PER_PART >= keys)
                            .load()
                            .orElseThrow());
        }
        loads.approve(ScenarioActors.named("data#2"), load.orElseThrow());
        return load.get();
    }

    private Load await(String load, Predicate<Load> condition) throws IOException, InterruptedException {
        Timing.await("the load", TIMEOUT, 200, () -> condition.test(loads.get(proposer, load)));
        return loads.get(proposer, load);
    }
}
