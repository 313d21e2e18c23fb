package org.chancery.perf.gate;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.chancery.engine.Actor;
import org.chancery.engine.Backtests;
import org.chancery.engine.Edition;
import org.chancery.engine.Engine;
import org.chancery.engine.ModelFiles;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.perf.Machine;
import org.chancery.processes.est.EstService;

/** {@code bench backtest [CASES]}: how many whole cases of P01 a backtest tries in a second, on a ledger of three voters. */
public final class BacktestBench {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
    private static final String TABLE = "est-invoice-quota.dmn";
    private static final int CLIENTS = 4;

    private BacktestBench() {}

    public static void run(String[] arguments) throws Exception {
        int cases = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 1_000;
        Path folder = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "backtest");
        System.out.println(Machine.told(folder));
        try (Quorum quorum = Quorum.start(QuorumConfig.singleMachine("bench.example/main", folder));
                Engine engine = Variant.engine(folder.resolve("engine"), quorum.ledger(), quorum.personKeys())) {
            long began = System.nanoTime();
            fill(new P01Load(engine.cases(), engine.tasks()), cases);
            System.out.printf("%d cases of %d records each made in %.0f s%n", cases, P01Load.TRANSACTIONS, since(began));
            ModelFiles inForce = engine.workbench().drafts().files(ANALYST, new Edition.Deployed(EstService.KEY, 1));
            ModelFiles stricter =
                    inForce.with(Map.of(TABLE, inForce.texts().get(TABLE).replace(" 70<", " 50<").replace("..70)", "..50)")));
            Backtests backtests = engine.workbench().backtests();
            measure(backtests, "a threshold changed, first run", stricter, cases);
            measure(backtests, "unchanged", inForce, cases);
            measure(backtests, "a threshold changed", stricter, cases);
        }
    }

    private static void fill(P01Load load, int cases) throws Exception {
        List<Callable<Void>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            int client = i;
            clients.add(() -> {
                for (int serial = client; serial < cases; serial += CLIENTS) {
                    load.runOne(client, serial);
                }
                return null;
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            for (Future<Void> client : threads.invokeAll(clients)) {
                client.get();
            }
        }
    }

    private static void measure(Backtests backtests, String name, ModelFiles files, int cases)
            throws InterruptedException {
        long began = System.nanoTime();
        String id = backtests.start(ANALYST, new Backtests.Order(EstService.KEY, files, Instant.EPOCH, cases, false));
        while (backtests.run(ANALYST, id).state() == Backtests.State.RUNNING) {
            Thread.sleep(10);
        }
        double seconds = since(began);
        Backtests.Summary found =
                backtests.run(ANALYST, id).result().orElseThrow().summary();
        System.out.printf("%s: %.1f s, %.0f cases/s; %s%n", name, seconds, found.cases() / seconds, found);
    }

    private static double since(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
