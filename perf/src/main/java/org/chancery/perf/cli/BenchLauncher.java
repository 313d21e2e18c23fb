package org.chancery.perf.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.perf.MachineInfo;
import org.chancery.perf.alerts.AlertsBench;
import org.chancery.perf.alerts.BeijingAirBench;
import org.chancery.perf.city.CityBench;
import org.chancery.perf.city.IngestBench;
import org.chancery.perf.city.NetworkBench;
import org.chancery.perf.cluster.AgeBench;
import org.chancery.perf.cluster.ConsortiumBench;
import org.chancery.perf.cluster.PeerBench;
import org.chancery.perf.cluster.RestartBench;
import org.chancery.perf.cluster.ShardsBench;
import org.chancery.perf.credentials.CredentialsBench;
import org.chancery.perf.credentials.RekeyingBench;
import org.chancery.perf.exchange.ExchangeBench;
import org.chancery.perf.faults.ClusterFaultRunner;
import org.chancery.perf.faults.CrashRecoveryRunner;
import org.chancery.perf.faults.DeliveryCrashPoint;
import org.chancery.perf.faults.DeliveryCrashRunner;
import org.chancery.perf.faults.FailoverBench;
import org.chancery.perf.gate.BacktestBench;
import org.chancery.perf.gate.RecordSizeBench;
import org.chancery.perf.history.LinearizabilityBench;
import org.chancery.perf.hostile.HostileBench;
import org.chancery.perf.hosts.VirtualHosts;
import org.chancery.perf.inbox.InboxBench;
import org.chancery.perf.ledger.LedgerBench;
import org.chancery.perf.ledger.LedgerBenchOptions;
import org.chancery.perf.money.AccountsBench;
import org.chancery.perf.money.MonitorsBench;
import org.chancery.perf.notifications.NotificationBench;
import org.chancery.perf.portal.PortalBench;
import org.chancery.perf.registers.ErasureBench;
import org.chancery.perf.registers.RegistersBench;
import org.chancery.perf.scenario.ScenariosBench;
import org.chancery.perf.voting.VotingBench;
import org.chancery.testkit.Tool;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Entry point of {@code ./chancery bench NAME}, with one method per benchmark; {@code scripts/bench} describes them.
 *
 * <p>The exit status is 1 for a missed target, a lost or duplicated change, or an incorrect response. It is 2 if an
 * argument is invalid or this machine lacks a prerequisite.
 */
@Command(name = "chancery bench", showDefaultValues = true, scope = CommandLine.ScopeType.INHERIT)
public final class BenchLauncher {

    private enum Database {
        H2,
        POSTGRESQL
    }

    @Spec
    private CommandLine.Model.CommandSpec spec;

    private BenchLauncher() {}

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT); // numbers in reports look the same everywhere
        System.exit(new CommandLine(new BenchLauncher())
                .registerConverter(int.class, BenchLauncher::parsePositive)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(arguments));
    }

    @Command
    int age(
            @Parameters(defaultValue = "200000") int closed,
            @Parameters(defaultValue = "10000") int open,
            @Parameters(arity = "0..1") Optional<Path> directory)
            throws Exception {
        return reportTargets(
                new AgeBench(directory.isPresent() ? directory.get() : keptDirectory("age"), closed, open).run());
    }

    @Command
    int air(@Parameters Path directory) throws Exception {
        return reportTargets(BeijingAirBench.run(directory));
    }

    @Command
    void alerts(
            @Parameters(defaultValue = "7") int days,
            @Parameters(defaultValue = "1") int seed,
            @Parameters(defaultValue = "400") int devices)
            throws Exception {
        AlertsBench.report(days, seed, devices);
    }

    @Command
    void backtest(@Parameters(defaultValue = "1000") int cases) throws Exception {
        BacktestBench.run(cases);
    }

    @Command
    int city(@Parameters(defaultValue = "5") int seeds, @Parameters(defaultValue = "1") int first) throws Exception {
        return reportTargets(CityBench.run(seeds, first));
    }

    @Command
    int network(
            @Parameters(index = "0") int seeds,
            @Parameters(index = "1..*", arity = "2..*") List<Path> files,
            @Option(names = "--fixed-time") boolean fixedTime,
            @Option(names = "--blocked-lane") boolean blockedLane,
            @Option(names = "--all-plans") boolean allPlans)
            throws Exception {
        return reportTargets(
                NetworkBench.run(new NetworkBench.Options(seeds, files, fixedTime, blockedLane, allPlans)));
    }

    @Command
    void cluster(
            @Parameters(defaultValue = "8") int clients,
            @Parameters(defaultValue = "30") int seconds,
            @Parameters(defaultValue = "3") int rounds)
            throws Exception {
        require(Tool.POSTGRESQL.isAvailable(), "this benchmark needs a PostgreSQL server, version 15 or newer");
        PeerBench.run(true, clients, seconds, rounds);
    }

    @Command
    int delivery() throws Exception {
        return exitCode(DeliveryCrashRunner.run(keptDirectory("delivery"), DeliveryCrashPoint.ALL, System.out));
    }

    @Command
    int failover(@Parameters(defaultValue = "20") int kills) throws Exception {
        return exitCode(FailoverBench.run(keptDirectory("failover"), kills));
    }

    @Command
    int faults(
            @Parameters(defaultValue = "500") int rounds,
            @Parameters(arity = "0..1") Optional<Long> seed,
            @Parameters(defaultValue = "h2") Database database)
            throws Exception {
        Path directory = keptDirectory("chancery-faults");
        try (PostgresServer server = database == Database.H2 ? null : PostgresServer.withDelayedWrites()) {
            CrashRecoveryRunner runner = new CrashRecoveryRunner(
                    directory, seed.orElseGet(System::nanoTime), System.out, Optional.ofNullable(server));
            return exitCode(runner.run(rounds));
        }
    }

    @Command
    void peer(
            @Parameters(defaultValue = "8") int clients,
            @Parameters(defaultValue = "30") int seconds,
            @Parameters(defaultValue = "3") int rounds)
            throws Exception {
        require(Tool.POSTGRESQL.isAvailable(), "this benchmark needs a PostgreSQL server, version 15 or newer");
        PeerBench.run(false, clients, seconds, rounds);
    }

    @Command
    int histories(@Parameters(arity = "0..1") Optional<Path> directory) throws Exception {
        return exitCode(LinearizabilityBench.run(directory));
    }

    @Command
    int hostile(@Parameters(defaultValue = "10") int minutes) throws Exception {
        return reportTargets(HostileBench.run(keptDirectory("hostile"), Duration.ofMinutes(minutes)));
    }

    @Command
    void inbox(
            @Parameters(defaultValue = "100000") int open,
            @Parameters(defaultValue = "1000000") int closed,
            @Parameters(defaultValue = "180") int seconds,
            @Parameters(arity = "0..1") Optional<Path> directory)
            throws Exception {
        int needed = InboxBench.minOpenTasks(seconds);
        require(open >= needed, "a run of this length needs " + needed + " open tasks");
        InboxBench.run(open, closed, seconds, directory);
    }

    @Command
    int ingest(@Parameters(defaultValue = "10000") int rate, @Parameters(defaultValue = "300") int seconds)
            throws Exception {
        return reportTargets(IngestBench.run(rate, Duration.ofSeconds(seconds)));
    }

    @Command
    void ledger(@Mixin LedgerBenchOptions options) throws Exception {
        LedgerBench.run(options);
    }

    @Command
    void notices(@Parameters(defaultValue = "500") int burst, @Parameters(defaultValue = "1000") int millis)
            throws Exception {
        NotificationBench.run(burst, millis);
    }

    @Command
    int portal(@Parameters(defaultValue = "15") int seconds, @Parameters(defaultValue = "3") int rounds)
            throws Exception {
        return reportTargets(PortalBench.run(keptDirectory("portal"), Duration.ofSeconds(seconds), rounds));
    }

    @Command
    void records(@Parameters(defaultValue = "20") int cases, @Parameters(arity = "0..1") Optional<Path> file)
            throws Exception {
        RecordSizeBench.run(cases, file);
    }

    @Command
    int erasure(@Parameters(defaultValue = "1000000") int subjects) throws Exception {
        return reportTargets(ErasureBench.run(keptDirectory("erasure"), subjects));
    }

    @Command
    int accounts(@Parameters(defaultValue = "200000") int transfers) throws Exception {
        return reportTargets(AccountsBench.run(keptDirectory("accounts"), transfers));
    }

    @Command
    int exchange(@Parameters(defaultValue = "30000") int reads) throws Exception {
        return reportTargets(ExchangeBench.run(keptDirectory("exchange"), reads));
    }

    @Command
    int credentials(@Parameters(defaultValue = "5000") int count, @Parameters(defaultValue = "760000") int keys)
            throws Exception {
        List<String> missed = new ArrayList<>(CredentialsBench.run(keptDirectory("credentials"), count));
        missed.addAll(RekeyingBench.run(keptDirectory("rekeying"), keys));
        return reportTargets(missed);
    }

    @Command
    int voting(@Parameters(defaultValue = "3135") int voters, @Parameters(defaultValue = "1") long seed)
            throws Exception {
        return reportTargets(VotingBench.run(keptDirectory("voting"), voters, seed));
    }

    @Command
    int monitors(@Parameters(defaultValue = "100000") int payments, @Parameters(defaultValue = "1") long seed)
            throws Exception {
        return reportTargets(MonitorsBench.run(keptDirectory("monitors"), payments, seed));
    }

    @Command
    int registers(@Parameters(defaultValue = "1000000") int entries) throws Exception {
        return reportTargets(RegistersBench.run(keptDirectory("registers"), entries));
    }

    @Command
    void restart(
            @Parameters(defaultValue = "registration") RestartBench.Model model,
            @Parameters(defaultValue = "10000") int cases,
            @Parameters(defaultValue = "3") int rounds,
            @Parameters(arity = "0..1") Optional<Path> directory,
            @Parameters(defaultValue = "h2") Database database)
            throws Exception {
        Path root = directory.isPresent() ? directory.get() : keptDirectory("restart");
        RestartBench.run(model, cases, rounds, root, database == Database.POSTGRESQL);
    }

    @Command
    int rolling(@Parameters(defaultValue = "2") int times) throws Exception {
        Path directory = keptDirectory("rolling");
        System.out.println(MachineInfo.describe(directory));
        return exitCode(new ClusterFaultRunner(directory, System.nanoTime(), System.out).rollingRestart(times));
    }

    @Command
    void scenarios() throws Exception {
        ScenariosBench.run();
    }

    @Command
    void consortium(
            @Parameters(defaultValue = "members") String setup,
            @Parameters(defaultValue = "16") int clients,
            @Parameters(defaultValue = "15") int seconds,
            @Parameters(defaultValue = "5") int rounds)
            throws Exception {
        require(setup.matches("members|single"), "the setup must be members or single");
        ConsortiumBench.run(setup.equals("single"), clients, seconds, rounds);
    }

    @Command
    void shards(
            @Parameters(defaultValue = "8") int shards,
            @Parameters(defaultValue = "15") int seconds,
            @Parameters(defaultValue = "4") int rounds,
            @Parameters(defaultValue = "25") int delayMillis,
            @Parameters(defaultValue = "1") int clientsPerShard)
            throws Exception {
        Optional<String> missing = VirtualHosts.findMissingPrerequisite();
        require(missing.isEmpty(), "this benchmark needs a network that it can delay: " + missing.orElse(""));
        ShardsBench.run(shards, seconds, rounds, delayMillis, clientsPerShard);
    }

    @Command
    int survive(@Parameters(defaultValue = "30") long minutes, @Parameters(arity = "0..1") Optional<Long> seed)
            throws Exception {
        ClusterFaultRunner runner =
                new ClusterFaultRunner(keptDirectory("survive"), seed.orElseGet(System::nanoTime), System.out);
        return exitCode(runner.run(Duration.ofMinutes(minutes)));
    }

    private static int parsePositive(String text) {
        if (!text.matches("[1-9]\\d{0,8}")) {
            throw new CommandLine.TypeConversionException("'" + text + "' is not a positive number");
        }
        return Integer.parseInt(text);
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new CommandLine.ParameterException(spec.commandLine(), "Nothing was started: " + problem);
        }
    }

    /** Creates a directory that is kept after the run, for diagnosis. */
    private static Path keptDirectory(String prefix) throws IOException {
        Path directory = Files.createTempDirectory(prefix);
        System.out.println("data and output in " + directory);
        return directory;
    }

    private static int reportTargets(List<String> missed) {
        System.out.println(missed.isEmpty() ? "All targets are met." : "Missed: " + String.join("; ", missed));
        return exitCode(missed);
    }

    private static int exitCode(List<String> failures) {
        return failures.isEmpty() ? 0 : 1;
    }
}
