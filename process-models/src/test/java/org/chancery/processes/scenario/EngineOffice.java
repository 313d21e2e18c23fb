package org.chancery.processes.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.AuditReport;
import org.chancery.engine.Cases;
import org.chancery.engine.Counting;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineNode;
import org.chancery.engine.FieldCheck;
import org.chancery.engine.Notices;
import org.chancery.engine.Ratings;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Tasks;
import org.chancery.engine.scenario.Cast;
import org.chancery.engine.scenario.Office;
import org.chancery.engine.scenario.Play;
import org.chancery.engine.scenario.PlayedCase;
import org.chancery.engine.scenario.Premises;
import org.chancery.engine.scenario.Scenario;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.NodeKey;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.processes.est.EstService;
import org.chancery.rules.TestCalendar;

/**
 * Runs the product's scenario runner on a real node with a quorum of three voters. Several scenarios share one
 * instance; {@link #fresh} keeps their cases apart.
 */
public final class EngineOffice implements AutoCloseable {

    public static final Actor APPLICANT = Cast.APPLICANT;
    private static final Actor AUDITOR = new Actor("p-auditor", "audit", Set.of(Role.AUDITOR), Set.of());

    private final Insistence patient = new Insistence(Duration.ofSeconds(60));
    private final ServiceBundle bundle;
    private final MovableClock clock;
    private final Quorum quorum;
    private final EngineNode engine;
    private Set<String> told = Set.of();
    private int scenario;
    private Office office;
    private final Optional<Counting> counting;
    private final List<Moment> moments = new ArrayList<>();

    /** The view of a case when this leaf was its latest record. */
    public record Moment(String number, long leaf, Cases.View view) {}

    public EngineOffice(Path data, MovableClock clock, ServiceBundle bundle, Map<String, FieldCheck> checks) {
        this(data, clock, List.of(bundle), checks);
    }

    /** @param services the services to deploy; applications are submitted to the first */
    public EngineOffice(Path data, MovableClock clock, List<ServiceBundle> services, Map<String, FieldCheck> checks) {
        this.bundle = services.getFirst();
        this.clock = clock;
        counting = bundle.counting();
        quorum = Quorum.start(QuorumConfig.singleMachine("scenarios.example/main", data));
        try {
            engine = (EngineNode) EngineNode.start(
                    new EngineConfig(
                                    "engine-1",
                                    new EngineConfig.Database.H2(data.resolve("engine")),
                                    clock,
                                    services,
                                    checks,
                                    false)
                            // witnesses check signed records like any others
                            .signingRecordsWith(NodeKey.inFile(data, "engine-1", NodeKey.Algorithm.SM2)),
                    quorum.ledger(),
                    quorum.personKeys());
        } catch (RuntimeException e) {
            quorum.close();
            throw e;
        }
    }

    /**
     * Starts a new scenario.
     *
     * @param told fields that identify a company; the scenario number is appended to their values
     */
    public void fresh(Set<String> told) {
        // The next scenario sets the clock back. Escalations that are due must be recorded before that: a later
        // background run would date them before earlier records of their case, which the checker rightly reports.
        engine.runBackgroundTasks();
        this.told = told;
        scenario++;
        office = new Office(new Premises(
                engine.models(),
                AsPeopleDo.before(Cases.class, engine.cases(), this::ofCases),
                AsPeopleDo.before(Tasks.class, engine.tasks(), this::ofTasks),
                engine.workplace().behind(this::insisting),
                engine.controlRoom().dispatch(),
                engine.processEngine(),
                engine.ledger(),
                counting,
                clock,
                clock::move,
                this::remember,
                patient::act));
    }

    private <T> T insisting(Class<T> face, T own) {
        return AsPeopleDo.before(face, own, (method, arguments, call) -> patient.on(call));
    }

    private Object ofCases(String method, Object[] arguments, Supplier<Object> own) {
        if (method.equals("start")) {
            arguments[2] = marked(arguments[2]);
        }
        Object answer = patient.on(own);
        return answer instanceof Cases.View view ? unmarked(view) : answer;
    }

    private Object ofTasks(String method, Object[] arguments, Supplier<Object> own) {
        if (!method.equals("complete")) {
            return patient.on(own);
        }
        Actor actor = (Actor) arguments[0];
        String task = (String) arguments[1];
        if (engine.tasks().open(actor, task).task().assignee().isEmpty()) {
            patient.act(() -> engine.tasks().claim(actor, task));
        }
        patient.complete(engine.tasks(), actor, task, marked(arguments[2]));
        return null;
    }

    private Cases.View unmarked(Cases.View view) {
        Cases.Summary marked = view.summary();
        Cases.Summary plain = new Cases.Summary(
                marked.number(),
                marked.service(),
                marked.title().replaceFirst("-" + scenario + "$", ""),
                marked.status(),
                marked.started(),
                marked.ended(),
                marked.promised(),
                marked.statutory());
        return new Cases.View(
                plain, view.definitionId(), view.tokens(), view.passed(), view.incidents(), view.fields());
    }

    /** Returns the names of the service's scenarios. */
    public static List<String> scenarios(ServiceBundle service) {
        return service.scenarios().keySet().stream()
                .filter(file -> !new Scenario(service.scenarios().get(file)).isOnlyUsual())
                .sorted()
                .toList();
    }

    /** Returns the default business registration application used by scenarios. */
    public static Map<String, Object> usual() {
        return Scenario.usualIn(EstService.bundle(TestCalendar.legalClock()).scenarios())
                .orElseThrow()
                .values();
    }

    public void play(ServiceBundle service, String file) {
        fresh(Set.of("companyName", "address"));
        Play play = new Play(office, service.name(), Scenario.usualIn(service.scenarios()));
        assertThat(play.run(new Scenario(service.scenarios().get(file))))
                .as(file)
                .isEmpty();
    }

    public void clock(Instant now) {
        office.clock(now);
    }

    public void file(Map<String, Object> form) {
        office.file(bundle.name(), form);
    }

    public void complete(String who, String step, Map<String, Object> values) {
        office.complete(who, step, values);
    }

    public void rate(Ratings.Grade grade, String comment, String phone) {
        office.rate(grade, comment, phone);
    }

    /** Returns the case's latest notification. */
    public Notices.Notice told() {
        return office.current().told().orElseThrow();
    }

    public Optional<Instant> promised() {
        return office.current().summary().promised();
    }

    public Optional<Instant> statutory() {
        return office.current().summary().statutory();
    }

    public Optional<String> fact(String name) {
        return office.current().fact(name);
    }

    /** Exposes the engine for checks that no scenario statement covers. */
    public Engine engine() {
        return engine;
    }

    /** Reads the last leaf before and after the view, since a background task may append one. */
    private void remember() {
        office.filed().map(PlayedCase::number).ifPresent(number -> {
            Moment moment;
            do {
                moment = new Moment(number, lastLeaf(number), engine.cases().view(APPLICANT, number));
            } while (moment.leaf() != lastLeaf(number));
            moments.add(moment);
        });
    }

    private long lastLeaf(String number) {
        return engine.cases().trail(APPLICANT, number).getLast().leaf();
    }

    /** Returns the snapshot taken at each step, in order. */
    public List<Moment> moments() {
        return List.copyOf(moments);
    }

    /** Reconstructs the case from the ledger as of the snapshot's leaf. */
    public Cases.View asItWas(Moment moment) {
        return engine.cases().view(APPLICANT, moment.number(), moment.leaf());
    }

    private Map<String, Object> marked(Object form) {
        Map<String, Object> marked = new HashMap<>();
        ((Map<?, ?>) form)
                .forEach((key, value) -> marked.put((String) key, told.contains(key) ? value + "-" + scenario : value));
        return marked;
    }

    /** Returns the public parts of all records, as a third party sees them. */
    public String publicRecords() {
        return engine.ledger().leaves(0, engine.ledger().head().size()).stream()
                .map(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("\n"));
    }

    /** Runs the conformance checker on all records; conformant records yield no finding. */
    public List<Judgement> judged() {
        return judged(engine.judge());
    }

    private List<Judgement> judged(Judge judge) {
        List<Judgement> judged = new ArrayList<>();
        for (long leaf = 0; leaf < engine.ledger().head().size(); leaf++) {
            judged.addAll(judge.judge(leaf, engine.ledger().leaf(leaf).publicPart()));
        }
        return judged;
    }

    /** Compares ledger and database row by row. */
    public AuditReport audit() {
        return engine.audit(AUDITOR);
    }

    @Override
    public void close() {
        engine.close();
        quorum.close();
    }
}
