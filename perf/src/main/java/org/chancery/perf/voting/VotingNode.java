package org.chancery.perf.voting;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.features.registers.CsvLoader;
import org.chancery.features.registers.RegisterLoadService;
import org.chancery.features.registers.engine.RegisterSentences;
import org.chancery.features.voting.ElectionService;
import org.chancery.features.voting.ElectionService.Election;
import org.chancery.features.voting.engine.ElectionSimulator;
import org.chancery.ledger.LedgerException;
import org.chancery.perf.SyntheticCitizenIds;
import org.chancery.perf.Timing;
import org.chancery.perf.faults.BenchNodeServer;
import org.chancery.perf.faults.NodeResponse;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;

/** A node of {@link VotingBench}. It runs one case of the pack {@code e-voting}, and numbers its voters from 0. */
public final class VotingNode {

    private static final String OK = "ok";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String COMMUNITY = "SQ-01";
    private static final Actor CLERK = ScenarioActors.named("civil");
    private static final int ACCOUNTS_PER_COMMAND = 100;

    private final AdvancingClock clock = new AdvancingClock();
    private final BenchNodeServer node;
    private final Engine engine;

    private VotingNode(Path directory) {
        LegalClock legal = LegalClock.china();
        node = new BenchNodeServer(
                BenchNodeServer.ledgerConfig(directory),
                new EngineConfig(
                        "engine",
                        new EngineConfig.Database.H2(directory.resolve("engine/h2")),
                        clock,
                        List.of(ShippedPacks.bundle(ShippedPacks.files("e-voting"), legal)),
                        StandardFieldChecks.all(clock, legal),
                        true));
        engine = node.engine();
    }

    /** @param arguments the data directory and the socket */
    public static void main(String[] arguments) throws IOException {
        VotingNode voting = new VotingNode(Path.of(arguments[0]));
        voting.node.serve(Path.of(arguments[1]), request -> {
            try {
                return NodeResponse.success(voting.execute(request));
            } catch (EngineException | LedgerException | IOException | InterruptedException e) {
                return new NodeResponse(NodeResponse.Kind.UNKNOWN, e.toString());
            }
        });
    }

    private String execute(String[] request) throws IOException, InterruptedException {
        switch (request[0]) {
            case "enrol" -> enrol(Integer.parseInt(request[1]));
            case "begin" -> begin();
            case "parameters" -> {
                return elections()
                        .findBoard(election().id())
                        .map(ElectionService.Board::parameters)
                        .orElse("");
            }
            case "credential" -> {
                return elections()
                        .enterBooth(voter(request[1]), election().id())
                        .credential();
            }
            case "cast" -> {
                return elections().cast(voter(request[1]), election().id(), request[2]);
            }
            case "advance" -> clock.offset = Duration.ofDays(1);
            case "tally" ->
                tally(Stream.of(request).skip(1).map(Integer::valueOf).toList());
            case "board" -> export(elections().exportBoard(election().id()), request[1]);
            case "archive" -> export(elections().exportArchive(election().id()), request[1]);
            default -> {
                return node.handleNodeRequest(request);
            }
        }
        return OK;
    }

    private void enrol(int voters) throws IOException, InterruptedException {
        Timing.await(
                "the service", TIMEOUT, 100, () -> !engine.models().services().isEmpty());
        RegisterSentences.load(
                engine, "communities", Map.of("community", COMMUNITY, "communityName", "Bench", "committee", "Bench"));
        byte[] roll = IntStream.range(0, voters)
                .mapToObj(voter -> SyntheticCitizenIds.of(voter) + ",选民示例," + COMMUNITY)
                .collect(Collectors.joining("\n", "citizenId,voterName,voterCommunity\n", ""))
                .getBytes(StandardCharsets.UTF_8);
        String load = new CsvLoader(engine, CLERK, "voters", false, rows -> {})
                .addPart(Optional.empty(), "voters.csv", () -> new ByteArrayInputStream(roll), true)
                .load()
                .orElseThrow();
        RegisterLoadService loads = engine.service(RegisterLoadService.class);
        loads.approve(ScenarioActors.named("civil#2"), load);
        for (int first = 0; first < voters; first += ACCOUNTS_PER_COMMAND) {
            engine.service(AccountService.class)
                    .provision(IntStream.range(first, Math.min(voters, first + ACCOUNTS_PER_COMMAND))
                            .mapToObj(voter -> ElectionSimulator.verifiedAccount(
                                    voter(Integer.toString(voter)), SyntheticCitizenIds.of(voter)))
                            .toList());
        }
        Timing.await("the roll", TIMEOUT, 100, () -> loads.get(CLERK, load).state() == RegisterLoadService.State.DONE);
    }

    private void begin() throws IOException, InterruptedException {
        engine.cases()
                .start(
                        new Actor("p-organiser", "civil", Set.of(Actor.Role.APPLICANT), Set.of()),
                        "e-voting",
                        Map.of(
                                "contactName",
                                "马示例",
                                "voteName",
                                "Park",
                                "question",
                                "Build it?",
                                "votingPeriod",
                                "P1D",
                                "community",
                                COMMUNITY,
                                "explanation",
                                "A park",
                                "pollingPlace",
                                "The hall"),
                        "bench");
        complete(CLERK, Map.of("examination", "accept"));
        Timing.await("the roll", TIMEOUT, 100, () -> election().round().isPresent());
        simulator().generateKey();
    }

    /** @param paperVoters they all vote yes on paper, which is counted only if they are enough */
    private void tally(List<Integer> paperVoters) throws IOException, InterruptedException {
        Timing.await(
                "the close", TIMEOUT, 100, () -> !engine.tasks().inbox(CLERK).isEmpty());
        simulator()
                .voteOnPaper(paperVoters.stream().map(SyntheticCitizenIds::of).toList());
        int opened = paperVoters.size() < election().terms().minimumBallots() ? 0 : paperVoters.size();
        complete(CLERK, Map.of("paperYes", opened, "paperNo", 0, "paperBlank", 0));
        complete(ScenarioActors.named("audit"), Map.of("countCheck", "right"));
        Timing.await("the tally", TIMEOUT, 100, () -> election().phase() == ElectionService.Phase.DECRYPTING);
        IntStream.of(1, 3).forEach(seat -> simulator().submit(seat, ElectionService.Round.DECRYPTION));
        Timing.await("the result", TIMEOUT, 100, () -> election().phase() == ElectionService.Phase.DECIDED);
    }

    private static void export(Consumer<OutputStream> writer, String file) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(Path.of(file)))) {
            writer.accept(out);
        }
    }

    private void complete(Actor clerk, Map<String, Object> form) {
        engine.tasks().complete(clerk, engine.tasks().inbox(clerk).getFirst().id(), form);
    }

    private ElectionService elections() {
        return engine.service(ElectionService.class);
    }

    private Election election() {
        return elections().list(0).getFirst();
    }

    private ElectionSimulator simulator() {
        return new ElectionSimulator(engine, election().id(), ScenarioActors::named);
    }

    private static Actor voter(String number) {
        return new Actor("p-voter-" + number, "public", Set.of(Actor.Role.APPLICANT), Set.of())
                .withSecondFactorAt(Instant.MAX);
    }

    /** The system's time, plus an offset that ends the voting period. */
    private static final class AdvancingClock extends Clock {

        private volatile Duration offset = Duration.ZERO;

        @Override
        public Instant instant() {
            return Instant.now().plus(offset);
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return Clock.offset(Clock.system(zone), offset);
        }
    }
}
