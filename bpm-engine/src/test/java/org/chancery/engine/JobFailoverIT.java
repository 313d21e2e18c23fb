package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.Mending.OPERATOR;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.Notices.Contact;
import org.chancery.engine.Notices.Delivery;
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.State;
import org.chancery.engine.casework.BareEngine;
import org.chancery.engine.trial.TestTimers;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Quorum;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.persistence.entity.JobEntity;
import org.operaton.bpm.engine.runtime.Job;

/** Tests that jobs, timers, escalations, batches and mail run only on the leader, and resume after failover. */
@Tag(Suite.CLUSTER)
class JobFailoverIT extends OnThreeNodes {

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="%s" name="Later" isExecutable="true">
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="later"/>
                %s
                <sequenceFlow id="f2" sourceRef="later" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";
    private static final String JOB = """
            <serviceTask id="later" camunda:delegateExpression="${work}" camunda:asyncBefore="true"/>""";
    private static final String TIMER = """
            <intermediateCatchEvent id="later">
              <extensionElements>
                <camunda:executionListener event="end" delegateExpression="${work}"/></extensionElements>
              <timerEventDefinition><timeDuration>PT2S</timeDuration></timerEventDefinition>
            </intermediateCatchEvent>""";
    private static final String CLOCKED = """
            <userTask id="later" camunda:candidateGroups="amr" camunda:formRef="apply"
              camunda:formRefBinding="deployment"><extensionElements>
              <camunda:executionListener event="start" delegateExpression="${clock}"/></extensionElements></userTask>""";
    private static final String WAIT = """
            <userTask id="later" camunda:candidateGroups="amr" camunda:formRef="apply"
              camunda:formRefBinding="deployment"/>""";

    private static final String FORM = """
            {"id":"apply","components":[{"type":"textfield","key":"company","properties":{"privacy":"public"}}]}""";

    /** The number of notifications that a leader dispatches at once. */
    private static final int A_TRIP = 16;

    private record Blocked(int node, String caseNumber) {}

    private final Set<Blocked> blocked = ConcurrentHashMap.newKeySet();
    private final AtomicInteger suspended = new AtomicInteger();
    private final CompletableFuture<Integer> inTheMiddle = new CompletableFuture<>();
    private final TrialPost post = new TrialPost();
    private final Actor stuck = Permit.newcomer();
    private final Actor waiting = Permit.newcomer();

    @Override
    void start(int node) {
        Quorum quorum = Quorum.start(config(node));
        ServiceBundle bundle = new ServiceBundle(
                "later",
                BareEngine.files(
                        "job.bpmn", BPMN.formatted("job", JOB),
                        "timer.bpmn", BPMN.formatted("timer", TIMER),
                        "clocked.bpmn", BPMN.formatted("clocked", CLOCKED),
                        "wait.bpmn", BPMN.formatted("wait", WAIT),
                        "plain.bpmn", BPMN.formatted("plain", "<task id=\"later\"/>"),
                        "apply.form", FORM),
                Map.of(
                        "work", context -> work(node, quorum.ledger(), context),
                        "clock", context -> context.startClock(Limits.of("amr", Limits.Days.working(1)))),
                Optional.of(new DaysOfASecond()));
        EngineConfig.Database database =
                new EngineConfig.Database.H2(folder(node).resolve("engine"));
        EngineConfig config = new EngineConfig(
                        "engine-" + node, database, Clock.systemUTC(), List.of(bundle), Map.of(), true)
                .notifying(List.of(post.channel("mail")))
                .withTimers(TestTimers.FAST);
        Ledger ledger = stalling(node, quorum.ledger());
        nodes.put(node, new Node(quorum, ShardedEngine.start(config, ledger, quorum.personKeys())));
    }

    /** Commits the third suspension, but withholds the result from the proposer while it remains leader. */
    private Ledger stalling(int node, Ledger ledger) {
        InvocationHandler handler = (proxy, method, args) -> {
            Object answer;
            try {
                answer = method.invoke(ledger, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (method.getName().equals("append")
                    && args[0] instanceof Entry entry
                    && new String(entry.publicPart(), StandardCharsets.UTF_8).contains("case-suspended")
                    && suspended.incrementAndGet() == 3) {
                inTheMiddle.complete(node);
                while (ledger.writableTerm().equals(Optional.of(args[1]))) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
                }
            }
            return answer;
        };
        return (Ledger) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Ledger.class}, handler);
    }

    /** Completes only on a node that outlives another, regardless of earlier elections or machine speed. */
    private void work(int node, Ledger ledger, Work.Context context) {
        Optional<Long> term = ledger.writableTerm();
        Blocked here = new Blocked(node, context.caseNumber());
        blocked.add(here);
        try {
            while (nodes.size() == 3 || !nodes.containsKey(node)) {
                if (term.isEmpty() || !term.equals(ledger.writableTerm())) {
                    throw new EngineException.NotCurrent(null);
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        } finally {
            blocked.remove(here);
        }
        context.set("node", node);
        context.set("serial", context.registers().next("effects"));
    }

    @Test
    void aLockedJobATimerAnEscalationAndNoticesTakeEffectOnceUnderTheNextLeader() throws Exception {
        String toldBefore = late("ash");
        holdUpTheMail();
        String job = Moving.file(engine(1), FOUNDER, "job", Map.of("company", "oak"));
        holderOf(job);
        await(
                "each node knows of a lock that outlasts our patience",
                () -> nodes.keySet().stream().allMatch(this::hasLongLock));
        awaitOneExecutor();
        awaitEscalated(toldBefore);
        String timer = Moving.file(engine(1), FOUNDER, "timer", Map.of("company", "elm"));
        String dueMeanwhile = late("yew");

        nodes.remove(holderOf(job)).die();

        await(
                "no job is left",
                () -> nodes.keySet().stream()
                        .allMatch(node ->
                                engine(node).catchUp(PATIENCE) && jobs(node).isEmpty()));
        awaitOneExecutor();
        awaitEscalated(late("fir")); // shows that the new leader has scanned; the most overdue cases come first
        whatWaitedLeavesOnceAndWhatMayHaveLeftNeverAgain();
        for (int node : nodes.keySet()) {
            ShardedEngine engine = engine(node);
            for (String number : List.of(job, timer)) {
                assertThat(engine.cases().trail(AUDITOR, number))
                        .filteredOn(step -> Set.of("passed", "completed").contains(step.transition()))
                        .map(Cases.Step::element)
                        .containsOnlyOnce("later");
                assertThat(((Number) Moving.variable(engine, number, "node")).intValue())
                        .isIn(nodes.keySet());
            }
            assertThat(Stream.of(job, timer).map(number -> Moving.variable(engine, number, "serial")))
                    .containsExactlyInAnyOrder(1L, 2L);
            assertThat(Stream.of(toldBefore, dueMeanwhile))
                    .allSatisfy(
                            number -> assertThat(escalations(engine, number)).containsExactly("PROMISED", "STATUTORY"));
            LicenceNode.agrees(engine);
        }
    }

    @Test
    void aBatchGoesOnUnderTheNextLeaderAndDoesEachItemOnce() throws Exception {
        List<String> numbers = Stream.generate(() -> Moving.file(engine(1), FOUNDER, "wait", Map.of("company", "ash")))
                .limit(8)
                .toList();
        catchUp();
        Operations standby = standbys().getFirst().workplace().operations();
        DryRun shown = standby.dryRun(OPERATOR, Request.suspension("wait", 1, true));
        String id = UUID.randomUUID().toString();
        Moving.PATIENT.act(() -> standby.order(OPERATOR, id, shown, Ground.MAINTENANCE));

        nodes.remove(inTheMiddle.get(PATIENCE.toSeconds(), TimeUnit.SECONDS)).die();
        for (int node : nodes.keySet()) {
            Operations operations = engine(node).workplace().operations();
            await(
                    "the batch is finished",
                    () -> operations
                            .batch(OPERATOR, id)
                            .filter(batch -> batch.state() == State.FINISHED)
                            .isPresent());
            assertThat(operations.batch(OPERATOR, id).orElseThrow())
                    .extracting(Batch::done, Batch::failed)
                    .containsExactly(8L, 0L);
            for (String number : numbers) {
                assertThat(Moving.steps(engine(node), number, "case-suspended"))
                        .extracting(Cases.Step::actor)
                        .containsExactly(OPERATOR.personId());
            }
            LicenceNode.agrees(engine(node));
        }
    }

    /** Submits a case whose time limits expire in one second. */
    private String late(String company) {
        return Moving.file(engine(nodes.keySet().iterator().next()), FOUNDER, "clocked", Map.of("company", company));
    }

    private void awaitEscalated(String number) throws InterruptedException {
        await(
                "each node knows that it is late",
                () -> nodes.keySet().stream()
                        .map(this::engine)
                        .allMatch(engine -> engine.catchUp(PATIENCE)
                                && !escalations(engine, number).isEmpty()));
    }

    private static List<Object> escalations(Engine engine, String number) {
        return engine.cases().trail(AUDITOR, number).stream()
                .filter(step -> step.transition().equals("clock-escalated"))
                .map(step -> step.details().get("limit"))
                .toList();
    }

    @AfterEach
    void letGo() {
        post.close();
    }

    /** Blocks the channel on one notification, and queues more than one batch behind it. */
    private void holdUpTheMail() throws InterruptedException {
        reach(stuck, "stuck");
        reach(waiting, "waiting");
        Moving.file(engine(1), stuck, "plain", Map.of("company", "birch"));
        await("a trip that hangs", () -> mails(stuck).containsValue(Delivery.UNCONFIRMED));
        for (int filed = 0; filed <= A_TRIP; filed++) {
            Moving.file(engine(1), waiting, "plain", Map.of("company", "fir " + filed));
        }
    }

    /** An extra election on a slow machine can lose one batch, whose notifications are marked unconfirmed. */
    private void whatWaitedLeavesOnceAndWhatMayHaveLeftNeverAgain() throws InterruptedException {
        await("all are taken", () -> !mails(waiting).containsValue(Delivery.WAITING));
        await("some have left", () -> mails(waiting).containsValue(Delivery.SENT));
        assertThat(mails(waiting)).hasSize(A_TRIP + 1).doesNotContainValue(Delivery.NOT_SENT);
        assertThat(mails(stuck).values()).containsExactly(Delivery.UNCONFIRMED);
        for (Actor applicant : List.of(stuck, waiting)) {
            mails(applicant)
                    .forEach((number, state) ->
                            assertThat(post.handed(number)).hasSizeBetween(state == Delivery.SENT ? 1 : 0, 1));
        }
    }

    /** Registers through a standby. The applicant's first case ends at once, so no mail is sent for it. */
    private void reach(Actor applicant, String name) throws InterruptedException {
        Engine standby = standbys().getFirst();
        Moving.file(standby, applicant, "plain", Map.of("company", name));
        Contact contact = new Contact("mail", name + "@example.org", "en");
        Moving.PATIENT.act(() -> post.reach(standby.workplace().notices(), applicant, contact));
    }

    /** Returns the mail delivery status by case number. */
    private Map<String, Delivery> mails(Actor applicant) {
        return nodes.values().iterator().next().engine().workplace().notices().list(applicant, Notices.MOST).stream()
                .filter(notice -> !notice.deliveries().isEmpty())
                .collect(Collectors.toMap(
                        Notices.Notice::caseNumber,
                        notice -> notice.deliveries().get("mail")));
    }

    /** Waits until this case's job is blocked on the leader, and returns that node. */
    private int holderOf(String number) throws InterruptedException {
        List<Integer> found = new ArrayList<>();
        await(
                "the leader is at the job",
                () -> found.addAll(nodes.keySet().stream()
                        .filter(node -> leads(node) && blocked.contains(new Blocked(node, number)))
                        .toList()));
        return found.getFirst();
    }

    private void awaitOneExecutor() throws InterruptedException {
        await("the leader's job executor runs, and no other", () -> {
            List<Integer> running = nodes.keySet().stream()
                    .filter(node -> operaton(node).getJobExecutor().isActive())
                    .toList();
            return running.size() == 1 && leads(running.getFirst());
        });
    }

    private boolean hasLongLock(int node) {
        Date late = Date.from(Instant.now().plus(PATIENCE.multipliedBy(2)));
        return jobs(node).stream()
                .map(job -> ((JobEntity) job).getLockExpirationTime())
                .anyMatch(expiry -> expiry != null && expiry.after(late));
    }

    private List<Job> jobs(int node) {
        return operaton(node).getManagementService().createJobQuery().list();
    }

    private boolean leads(int node) {
        return engine(node).availability() == Availability.OPEN;
    }

    private ProcessEngineConfigurationImpl operaton(int node) {
        EngineNode main = (EngineNode) engine(node).shards().engine(Shards.MAIN);
        return (ProcessEngineConfigurationImpl) main.processEngine().getProcessEngineConfiguration();
    }

    private ShardedEngine engine(int node) {
        return (ShardedEngine) nodes.get(node).engine();
    }
}
