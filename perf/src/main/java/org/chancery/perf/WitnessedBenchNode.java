package org.chancery.perf;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;

/** One node with three voters and two checking witnesses, on H2. */
public record WitnessedBenchNode(LedgerNode ledgerNode, Engine engine) implements AutoCloseable {

    public static WitnessedBenchNode start(
            Path directory, List<ServiceBundle> services, Map<String, FieldValidator> checks) throws IOException {
        System.out.println(MachineInfo.describe(directory));
        EngineConfig config = new EngineConfig(
                "engine-1",
                new EngineConfig.Database.H2(directory.resolve("engine/h2")),
                Clock.systemUTC(),
                services,
                checks,
                true);
        LedgerNode node = LedgerNode.start(LedgerNodeConfig.singleMachine("bench.example/main", directory));
        Engine engine = EngineNode.start(config, node.ledger(), node.subjectKeys());
        ConformanceService.of(node.ledger().witnesses()).startChecking(engine::newConformanceChecker);
        return new WitnessedBenchNode(node, engine);
    }

    /** Waits until every witness has checked the whole log, and returns whether none has a finding. */
    public boolean awaitWitnesses() throws IOException, InterruptedException {
        long size = engine.ledger().head().size();
        ConformanceService witnesses = ConformanceService.of(engine.ledger().witnesses());
        Timing.await(
                "the witnesses",
                Duration.ofMinutes(30),
                200,
                () -> witnesses.conformanceStatements().stream()
                                .filter(statement -> statement.head().size() >= size)
                                .count()
                        == engine.ledger().witnesses().status().size());
        return witnesses.conformanceStatements().stream()
                .allMatch(statement -> statement.findings().isEmpty());
    }

    @Override
    public void close() {
        try (ledgerNode) {
            engine.close();
        }
    }
}
