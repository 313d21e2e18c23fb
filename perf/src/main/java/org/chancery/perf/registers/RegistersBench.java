package org.chancery.perf.registers;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.node.EngineNode;
import org.chancery.features.registers.CsvLoader;
import org.chancery.features.registers.RegisterLoadService;
import org.chancery.features.registers.RegisterService;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.Timing;

/** Loads a closed register from a file, on one node with three voters and two checking witnesses, and queries it. */
public final class RegistersBench {

    private static final String REGISTER = "parcels";
    private static final Actor PROPOSER = new Actor("p-proposer", "land", Set.of(Actor.Role.CLERK), Set.of("land"));
    private static final Actor APPROVER = new Actor("p-approver", "land", Set.of(Actor.Role.CLERK), Set.of("land"));
    private static final Duration TIMEOUT = Duration.ofHours(1);
    private static final int QUERIES = 5_000;

    private static final ModelFiles PACK = ModelFiles.of(Map.of("land.bpmn", """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="bench" id="d">
             <process id="land" isExecutable="true"><startEvent id="start"/><endEvent id="end"/>
              <sequenceFlow id="flow" sourceRef="start" targetRef="end"/></process>
            </definitions>""", "parcels.register", """
            {"id":"parcels","register":{"key":"number","custodian":"land","invariants":{"area":"area > 0"}},
             "components":[{"type":"textfield","key":"number","properties":{"privacy":"public"}},
              {"type":"textfield","key":"address","properties":{"privacy":"public"}},
              {"type":"number","key":"area","properties":{"privacy":"public"}}]}"""));

    private final Engine engine;
    private final int entries;
    private final List<String> missed = new ArrayList<>();

    private RegistersBench(Engine engine, int entries) {
        this.engine = engine;
        this.entries = entries;
    }

    /** Returns the targets that were missed. The launcher limits the heap to 512 MB. */
    public static List<String> run(Path directory, int entries) throws IOException, InterruptedException {
        System.out.println(MachineInfo.describe(directory));
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.H2(directory.resolve("engine/h2")),
                Clock.systemUTC(),
                List.of(new ServiceBundle("land", PACK.resources(), Map.of())),
                Map.of(),
                true);
        try (LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine("bench.example/main", directory));
                Engine engine = EngineNode.start(config, node.ledger(), node.subjectKeys())) {
            ConformanceService.of(node.ledger().witnesses()).startChecking(engine::newConformanceChecker);
            RegistersBench bench = new RegistersBench(engine, entries);
            bench.load(bench.writeFile(directory.resolve("parcels.csv")));
            bench.awaitRoot();
            bench.awaitWitnesses();
            bench.query();
            return bench.missed;
        }
    }

    private static String key(int number) {
        return "650102GB%08d".formatted(number);
    }

    private Path writeFile(Path file) throws IOException {
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            out.write("number,address,area\n");
            for (int number = 0; number < entries; number++) {
                out.write(key(number) + ",天山路" + number % 5_000 + "号," + (40 + number % 900) + ".5\n");
            }
        }
        return file;
    }

    private void load(Path file) throws IOException, InterruptedException {
        long start = System.nanoTime();
        String load = new CsvLoader(engine, PROPOSER, REGISTER, false, rows -> {})
                .propose("parcels.csv", () -> Files.newInputStream(file))
                .load()
                .orElseThrow();
        double staged = Timing.secondsSince(start);
        System.out.printf("dry run and staging: %.0f s%n", staged);
        RegisterLoadService loads = engine.service(RegisterLoadService.class);
        loads.approve(APPROVER, load);
        Timing.await(
                "the load", TIMEOUT, 500, () -> loads.get(APPROVER, load).state() == RegisterLoadService.State.DONE);
        double total = Timing.secondsSince(start);
        System.out.printf(
                "writing: %.0f s, %.0f rows/s; with the dry run and staging, %.0f rows/s%n",
                total - staged, entries / (total - staged), entries / total);
        expect(loads.get(APPROVER, load).written().created() == entries, "every row is written");
        expect(entries / total >= 5_000, "5,000 rows/s");
    }

    private void awaitWitnesses() throws IOException, InterruptedException {
        long start = System.nanoTime();
        long size = engine.ledger().head().size();
        ConformanceService witnesses = ConformanceService.of(engine.ledger().witnesses());
        Timing.await(
                "the witnesses",
                TIMEOUT,
                500,
                () -> witnesses.conformanceStatements().stream()
                                .filter(statement -> statement.head().size() >= size)
                                .count()
                        == engine.ledger().witnesses().status().size());
        System.out.printf("witnesses finish %.0f s after that%n", Timing.secondsSince(start));
        expect(
                witnesses.conformanceStatements().stream()
                        .allMatch(statement -> statement.findings().isEmpty()),
                "witnesses find nothing");
    }

    private void awaitRoot() {
        RegisterService registers = engine.service(RegisterService.class);
        long start = System.nanoTime();
        new RetryingClient(TIMEOUT).call(() -> registers.extract(PROPOSER, REGISTER, key(entries - 1)));
        System.out.printf("a root covers the last row %.0f s later%n", Timing.secondsSince(start));
    }

    private void query() {
        RegisterService registers = engine.service(RegisterService.class);
        measure(
                "lookup",
                10,
                key -> registers
                        .find(PROPOSER, REGISTER, key, Optional.empty(), Optional.empty())
                        .orElseThrow());
        measure("extract", 50, key -> registers.extract(PROPOSER, REGISTER, key));
        measure("extract of an absent entry", 50, key -> registers.extract(PROPOSER, REGISTER, key + "x"));
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        System.out.printf(
                "heap: %d MB in use of %d%n",
                runtime.totalMemory() - runtime.freeMemory() >> 20, runtime.maxMemory() >> 20);
    }

    private void measure(String name, int maxMillis, Consumer<String> query) {
        Random random = new Random(name.hashCode());
        LatencyHistogram latency = new LatencyHistogram();
        for (int i = 0; i < QUERIES; i++) {
            String key = key(random.nextInt(entries));
            long start = System.nanoTime();
            query.accept(key);
            latency.record(System.nanoTime() - start);
        }
        System.out.printf("%s: p50 %.1f ms, p95 %.1f ms%n", name, latency.percentile(0.5), latency.percentile(0.95));
        expect(latency.percentile(0.95) < maxMillis, name + " under " + maxMillis + " ms");
    }

    private void expect(boolean met, String target) {
        if (!met) {
            missed.add(target);
        }
    }
}
