package org.chancery.demo.office;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.scenario.ScenarioPlayback;
import org.chancery.engine.scenario.ScenarioPlayer;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.processes.ShippedPacks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/**
 * Fills a new demo with cases, in the background, by playing the scenarios that each pack lists in
 * {@code demo/cases.json}. With a {@link DemoClock}, they are spread over its past. It does nothing in a cluster, or if anyone has applied.
 */
@ConditionalOnBooleanProperty("chancery.example-cases")
class DemoCaseGenerator {

    private static final Logger LOG = LoggerFactory.getLogger(DemoCaseGenerator.class);

    /** The demo's founder files one run in this many. Invented applicants without an account file the others. */
    private static final int RUNS_PER_FOUNDER_RUN = 25;

    /**
     * One run in this many stops part-way, which leaves a case open. A scenario's first run never does, because its last
     * lines may be the only ones that use a service.
     */
    private static final int RUNS_PER_UNFINISHED_RUN = 3;

    private record Run(ModelFiles pack, DemoPlan plan, String scenario) {

        String service() {
            return pack.manifest().orElseThrow().process();
        }
    }

    private final Engine engine;
    private final ShardRegistry shards;
    private final AccountStore accounts;
    private final DemoProgress progress;
    private final Clock clock;
    private final Optional<DemoHistory> history;
    private final Thread worker =
            Thread.ofPlatform().daemon().name("demo-cases").unstarted(this::generate);

    private volatile boolean stopping;

    DemoCaseGenerator(
            Engine engine,
            ShardRegistry shards,
            AccountStore accounts,
            DemoProgress progress,
            Clock clock,
            Optional<DemoHistory> history) {
        this.engine = engine;
        this.shards = shards;
        this.accounts = accounts;
        this.progress = progress;
        this.clock = clock;
        this.history = history;
    }

    @EventListener(ApplicationReadyEvent.class)
    void start() {
        if (engine.ledger().messaging().isEmpty()) {
            worker.start();
        }
    }

    @EventListener(ContextClosedEvent.class)
    void stop() {
        stopping = true;
    }

    private void generate() {
        if (!awaitWritable() || hasApplications()) {
            return;
        }
        Random random = new Random(1);
        List<Run> runs = plannedRuns();
        Collections.shuffle(runs, random);
        ScenarioPlayer player = new ScenarioPlayer(
                engine, ((EngineNode) shards.engine(ShardRegistry.MAIN)).processEngine(), engine.ledger(), clock);
        LOG.info("Creating example cases in the background. Start with --empty to leave them out.");
        Map<String, Integer> played = new HashMap<>();
        Set<String> scenarios = new HashSet<>();
        List<DemoRun> planned = new ArrayList<>();
        for (Run run : runs) {
            int number = planned.size() + 1;
            boolean repeated = !scenarios.add(run.service() + "/" + run.scenario());
            int numberInPack = played.merge(run.service(), 1, Integer::sum);
            planned.add(new DemoRun(
                    run.service() + "/" + run.scenario(),
                    run.plan(),
                    () -> open(player, run, numberInPack, number % RUNS_PER_FOUNDER_RUN == 1),
                    repeated && number % RUNS_PER_UNFINISHED_RUN == 0 ? random.nextDouble(0.9) : 1,
                    Optional.ofNullable(
                            run.plan().history().ongoing().get(run.scenario().replace(ModelFiles.SCENARIO, "")))));
        }
        if (hasPast()) {
            history.orElseThrow().play(planned, progress, this::awaitWritable);
        } else {
            for (int i = 0; i < planned.size() && awaitWritable(); i++) {
                progress.set(i + 1, planned.size());
                playAtOnce(planned.get(i));
            }
        }
        if (!stopping) {
            ((EngineNode) shards.engine(ShardRegistry.MAIN)).publishTotals();
        }
        LOG.info("Finished creating example cases.");
    }

    private boolean hasPast() {
        return history.filter(found -> found.timeline().clock().isInThePast()).isPresent();
    }

    /** Other cases do not count, because the demo's data makes monitors open some at once. */
    private boolean hasApplications() {
        Actor auditor = account("auditor");
        return engine.cases().list(auditor, "", 0, CaseService.MAX_RESULTS).stream()
                .map(summary -> engine.cases().view(auditor, summary.number()).definitionId())
                .anyMatch(definition -> engine.models().outline(definition).hasApplicant());
    }

    /** Returns false if the node is stopping. */
    private boolean awaitWritable() {
        while (!stopping && !isWritable()) {
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
        return !stopping;
    }

    private boolean isWritable() {
        return engine.availability() == EngineAvailability.OPEN
                && engine.ledger().status().subjectKeyQuorum()
                && accounts.findByUsername("auditor").isPresent();
    }

    private List<Run> plannedRuns() {
        Set<String> deployed = engine.models().versions().stream()
                .map(ModelService.Version::key)
                .collect(Collectors.toSet());
        List<Run> runs = new ArrayList<>();
        DemoPlan.byPack()
                .forEach((pack, plan) -> plan.counts(hasPast())
                        .forEach((scenario, times) -> runs.addAll(Collections.nCopies(
                                times, new Run(ShippedPacks.files(pack), plan, scenario + ModelFiles.SCENARIO)))));
        runs.removeIf(run -> !deployed.contains(run.service()));
        return runs;
    }

    /** A run may fail because someone who is trying the demo has taken one of its tasks. */
    private void playAtOnce(DemoRun run) {
        try {
            run.playback().get().play(run.share());
        } catch (RuntimeException e) {
            if (!stopping) {
                LOG.warn("Example {} stopped early: {}", run.scenario(), e.toString());
            }
        }
    }

    /** @param number counts the runs of its pack, so that adding a pack does not change the others' data */
    private ScenarioPlayback open(ScenarioPlayer player, Run run, int number, boolean byFounder) {
        Map<String, String> files = new HashMap<>(run.pack().filterBySuffix(ModelFiles.SCENARIO));
        files.replaceAll((name, text) -> run.plan().vary(text, number));
        Actor applicant = byFounder ? account("founder") : newCitizen();
        Map<String, Actor> actors = new HashMap<>(Map.of(applicant.organisation(), applicant));
        return player.open(
                run.service(),
                files,
                run.scenario(),
                name -> name.startsWith(ScenarioActors.PARTY) || actors.containsKey(name)
                        ? actors.computeIfAbsent(name, party -> newCitizen())
                        : member(name));
    }

    private static Actor newCitizen() {
        return new Actor("p-" + UUID.randomUUID(), "public", Set.of(Actor.Role.APPLICANT), Set.of());
    }

    /** @param name see {@link ScenarioActors#named} */
    private Actor member(String name) {
        List<DemoAccounts.DemoUser> members = DemoAccounts.ALL.stream()
                .filter(user -> user.groups().containsAll(ScenarioActors.groupsOf(name)))
                .toList();
        return account((name.contains("#") ? members.getLast() : members.getFirst()).username());
    }

    private Actor account(String username) {
        return accounts.findByUsername(username).orElseThrow().actor();
    }
}
