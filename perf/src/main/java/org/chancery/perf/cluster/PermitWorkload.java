package org.chancery.perf.cluster;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.node.EngineNode;

/** Runs the permit of the engine comparison, which uses no register and no other case. */
public final class PermitWorkload {

    private PermitWorkload() {}

    /** Returns the configuration of an engine that has only this service, with its H2 database in the directory. */
    public static EngineConfig config(Path directory) {
        return new EngineConfig(
                "engine-1",
                new EngineConfig.Database.H2(directory),
                Clock.systemUTC(),
                List.of(BenchModel.PERMIT.bundle()),
                Map.of(),
                false);
    }

    /** Runs the engine's first case to its end. */
    public static void runCase(EngineNode engine) {
        ChanceryClient client = new ChanceryClient(engine, ChanceryClient.clerk(0), number -> work(engine, number));
        BenchModel.PERMIT.runCase(client, 1, nanos -> {});
    }

    private static void work(EngineNode engine, String caseNumber) {
        ActorContext.runAs(ChancerySubject.WORKER, () -> {
            OperatonClient.work(engine.processEngine(), ChancerySubject.WORKER.personId(), caseNumber);
            return null;
        });
    }
}
