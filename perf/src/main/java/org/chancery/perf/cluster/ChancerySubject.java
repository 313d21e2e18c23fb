package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.Consortium;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.MemberRoster;
import org.chancery.perf.Timing;
import org.chancery.perf.faults.BenchNodeServer;
import org.chancery.perf.faults.MultiProcessCluster;

/** A Chancery node with all modules, checking witnesses and immediate archiving, as a {@link ComparedNode}. */
final class ChancerySubject implements ComparedNode.Subject {

    static final Actor WORKER =
            new Actor("p-worker", BenchModel.GROUP, Set.of(Actor.Role.CLERK), Set.of(BenchModel.GROUP + "-worker"));
    private static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Actor.Role.AUDITOR), Set.of());
    private static final long POLL_MILLIS = 10;

    private final Path directory;
    private final Path socket;
    private final EngineConfig.Database database;
    private final BenchNodeServer server;
    private final EngineNode main;

    /** @param single whether this process has all three voters and two witnesses */
    ChancerySubject(Path directory, Path socket, boolean single) {
        this.directory = directory;
        this.socket = socket;
        database = new EngineConfig.Database.H2(directory.resolve("engine/h2"));
        server = new BenchNodeServer(
                single
                        ? LedgerNodeConfig.singleMachine(MultiProcessCluster.ORIGIN, directory)
                        : BenchNodeServer.ledgerConfig(directory),
                new EngineConfig(
                                "engine-1",
                                database,
                                Clock.systemUTC(),
                                Stream.of(BenchModel.values())
                                        .map(BenchModel::bundle)
                                        .toList(),
                                Map.of(),
                                true)
                        .withDataDirectory(directory.resolve("engine"))
                        .withArchiveDelay(Duration.ZERO));
        main = (EngineNode) server.engine().shards().engine(ShardRegistry.MAIN);
        Runtime.getRuntime().addShutdownHook(new Thread(server::stop, "node-stop"));
    }

    @Override
    public BenchModel.Client newClient(int number) {
        return new ChanceryClient(server.engine(), ChanceryClient.clerk(number), this::work);
    }

    /** A worker calls the leader, as its REST request would be forwarded there. */
    private void work(String caseNumber) {
        try {
            Timing.await(
                    "a leader",
                    BenchTarget.TIMEOUT,
                    POLL_MILLIS,
                    () -> workIfLeader(caseNumber) || askOthersToWork(caseNumber));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean workIfLeader(String caseNumber) {
        return main.availability() == EngineAvailability.OPEN
                && ActorContext.runAs(WORKER, () -> {
                    OperatonClient.work(main.processEngine(), WORKER.personId(), caseNumber);
                    return true;
                });
    }

    private boolean askOthersToWork(String caseNumber) throws IOException {
        try (Stream<Path> files = Files.list(socket.getParent())) {
            List<Path> others = files.filter(
                            file -> file.getFileName().toString().matches("node.*\\.sock") && !file.equals(socket))
                    .toList();
            BenchTarget cluster = new BenchTarget("another node", others, List.of());
            for (int node = 0; node < others.size(); node++) {
                if (Boolean.parseBoolean(cluster.send(node, "work " + caseNumber))) {
                    return true;
                }
            }
            return false;
        }
    }

    @Override
    public String handle(String[] request) throws Exception {
        return switch (request[0]) {
            case "work" -> Boolean.toString(workIfLeader(request[1]));
            case "archive" -> {
                main.runBackgroundTasks();
                yield "ok";
            }
            case "settle" -> settle();
            case "roster" ->
                Integer.toString(main.ledger()
                        .consortium()
                        .flatMap(Consortium::roster)
                        .map(MemberRoster::number)
                        .orElse(0));
            case "count-statements" -> sql("set query_statistics_max_entries 5000; set query_statistics true");
            case "statements" ->
                sql("select sum(EXECUTION_COUNT) from information_schema.query_statistics; set query_statistics false");
            case "tamper" ->
                sql("update ACT_RU_VARIABLE set REV_ = REV_ + 1 where ID_ = (select max(ID_) from ACT_RU_VARIABLE)");
            case "replay" ->
                new ReplayTimer(main, directory.resolve("replayed"))
                        .measureSeconds()
                        .map(Object::toString)
                        .orElse(ReplayTimer.NO_STANDBY);
            default -> server.handleNodeRequest(request);
        };
    }

    /** Waits for all work that the last cases left behind: replay, projection, the ledger state and the witnesses. */
    private String settle() throws IOException, InterruptedException {
        long size = main.ledger().head().size();
        ConformanceService witnesses = ConformanceService.of(main.ledger().witnesses());
        Timing.await("replay", BenchTarget.TIMEOUT, POLL_MILLIS, () -> main.replayLag() == 0);
        new RetryingClient(BenchTarget.TIMEOUT).run(() -> main.cases().list(AUDITOR, "", 0, 1));
        Timing.await(
                "the ledger state and the witnesses",
                BenchTarget.TIMEOUT,
                POLL_MILLIS,
                () -> main.integrity()
                                .status()
                                .state()
                                .filter(state -> state.size() >= size)
                                .isPresent()
                        && !witnesses.conformanceStatements().isEmpty()
                        && witnesses.conformanceStatements().stream()
                                .allMatch(statement -> statement.head().size() >= size));
        if (witnesses.conformanceStatements().stream()
                .anyMatch(statement -> !statement.findings().isEmpty())) {
            throw new IllegalStateException("a witness has a finding");
        }
        return "ok";
    }

    /** Runs statements behind the engine's back, and returns the last result. */
    private String sql(String script) throws SQLException {
        String result = "ok";
        try (Connection connection = DatabaseFixture.connect(database);
                Statement statement = connection.createStatement()) {
            for (String sql : script.split(";")) {
                if (statement.execute(sql) && statement.getResultSet().next()) {
                    result = statement.getResultSet().getString(1);
                }
            }
        }
        return result;
    }
}
