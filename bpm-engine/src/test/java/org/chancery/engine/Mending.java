package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.nio.file.Path;
import java.sql.Connection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.State;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.casework.BareEngine;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.operaton.bpm.engine.ManagementService;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/**
 * A node with a small service that can be made to fail. It sends a letter, has two clerks review it in turn, and ends
 * with an external payment task.
 */
final class Mending implements AutoCloseable {

    static final Actor OPERATOR = BareEngine.person("p-operator", "it", Actor.Role.PROCESS_OPERATOR);

    static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="letter" name="Letter" isExecutable="true">
                <extensionElements><camunda:properties><camunda:property name="publicFacts" value="staff"/>
                  </camunda:properties></extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="send"/>
                <serviceTask id="send" camunda:asyncBefore="true" camunda:delegateExpression="${send}">
                  <extensionElements><camunda:failedJobRetryTimeCycle>R1/PT0S</camunda:failedJobRetryTimeCycle>
                  </extensionElements></serviceTask>
                <sequenceFlow id="f2" sourceRef="send" targetRef="review"/>
                <userTask id="review" camunda:candidateGroups="amr" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f3" sourceRef="review" targetRef="confirm"/>
                <userTask id="confirm" camunda:candidateGroups="amr" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"><extensionElements><camunda:properties>
                  <camunda:property name="separateFrom" value="review"/></camunda:properties></extensionElements>
                  </userTask>
                <sequenceFlow id="f4" sourceRef="confirm" targetRef="pay"/>
                <serviceTask id="pay" camunda:type="external" camunda:topic="it-pay"/>
                <sequenceFlow id="f5" sourceRef="pay" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private static final String APPLY = """
            {"id":"apply","components":[
              {"type":"textfield","key":"company","properties":{"privacy":"public","title":"true"}},
              {"type":"textfield","key":"citizen"},
              {"type":"number","key":"capital","validate":{"min":1},"properties":{"privacy":"public"}},
              {"type":"number","key":"staff","properties":{"privacy":"public"}}]}""";

    private static final String DECIDE = """
            {"id":"decide","components":[
              {"type":"number","key":"capital","readonly":true,"properties":{"privacy":"public"}},
              {"type":"textfield","key":"verdict","properties":{"privacy":"public"}}]}""";

    private static final Function<String, RuntimeException> NO_LETTER =
            name -> new IllegalStateException("no letter for " + name);

    final AtomicBoolean broken = new AtomicBoolean();

    /** Creates the exception that the broken service throws, given the citizen's name. */
    final AtomicReference<Function<String, RuntimeException>> failure = new AtomicReference<>(NO_LETTER);

    final LicenceNode node;
    Engine engine;

    /** A strong reference: the engine uses the checker for case certification only while it is referenced. */
    private Judge judge;

    private long judged;
    private final List<String> remarks = new ArrayList<>();

    Mending(Path folder) {
        node = new LicenceNode(folder);
        start();
    }

    static ServiceBundle bundle(AtomicBoolean broken) {
        return bundle(broken, NO_LETTER);
    }

    private static ServiceBundle bundle(AtomicBoolean broken, Function<String, RuntimeException> failure) {
        return new ServiceBundle("letter", files(BPMN), Map.of("send", context -> {
            if (broken.get()) {
                throw failure.apply(context.personal("citizen").orElse(""));
            }
            context.set("postage", 2);
        }));
    }

    static Map<String, byte[]> files(String bpmn) {
        return BareEngine.files("letter.bpmn", bpmn, "apply.form", APPLY, "decide.form", DECIDE);
    }

    /** Starts the node without a job executor, so the test runs jobs itself. */
    void start() {
        ServiceBundle bundle = bundle(broken, name -> failure.get().apply(name));
        engine = EngineNode.start(
                new EngineConfig("engine-1", node.where(), Clock.systemUTC(), List.of(bundle), Map.of(), false),
                node.ledger,
                node.keys);
        judge = engine.judge();
        judged = 0;
        remarks.clear();
    }

    Operations operations() {
        return engine.workplace().operations();
    }

    /** Runs one transaction through the commit gate. */
    <T> T sql(Function<Connection, T> block) {
        return new Transactions((ProcessEngineConfigurationImpl)
                        ((EngineNode) engine).processEngine().getProcessEngineConfiguration())
                .run(block);
    }

    void deploy(String bpmn) {
        engine.models().deploy(ANALYST, "letter", files(bpmn));
    }

    String file() {
        return file("letter");
    }

    String file(String service) {
        return engine.cases()
                .start(
                        FOUNDER,
                        service,
                        Map.of("company", "天山乳业", "citizen", "Aygul Tursun", "capital", 5, "staff", 3),
                        UUID.randomUUID().toString());
    }

    /** Creates a case that waits at its first user task. */
    String sent() {
        String number = file();
        runJobs();
        return number;
    }

    /** @return the number of jobs that failed */
    int runJobs() {
        ManagementService jobs = ((EngineNode) engine).processEngine().getManagementService();
        int failed = 0;
        for (var job : jobs.createJobQuery().executable().active().list()) {
            try {
                jobs.executeJob(job.getId());
            } catch (RuntimeException kept) {
                failed++;
            }
        }
        return failed;
    }

    void complete(Actor clerk, String number) {
        engine.tasks()
                .complete(clerk, engine.tasks().inbox(clerk, number).getFirst().id(), Map.of("verdict", "yes"));
    }

    List<String> tokens(String number) {
        return operations().course(OPERATOR, number).tokens();
    }

    List<Cases.Step> steps(String number, String type) {
        return engine.cases().trail(OPERATOR, number).stream()
                .filter(step -> step.transition().equals(type))
                .toList();
    }

    String order(DryRun shown) {
        return order(OPERATOR, shown, Ground.FAULT_MENDED);
    }

    String order(Actor who, DryRun shown, Ground ground) {
        String id = UUID.randomUUID().toString();
        operations().order(who, id, shown, ground);
        return id;
    }

    Batch batch(String id) {
        return operations().batch(OPERATOR, id).orElseThrow();
    }

    /** Waits for the batch to finish. Times out only if it stops making progress. */
    Batch finished(String id) throws InterruptedException {
        for (Batch seen = batch(id); seen.state() != State.FINISHED; seen = batch(id)) {
            Batch before = seen;
            LicenceNode.until("the batch gets on", () -> !batch(id).equals(before));
        }
        return batch(id);
    }

    /** Records the migration's deviations with one batch by an auditor and one by an administrator. */
    void record(Batch migration) throws InterruptedException {
        remarks();
        Batch given = finished(
                order(AUDITOR, operations().dryRun(AUDITOR, Request.proposal(migration)), Ground.MODEL_CORRECTED));
        remarks();
        finished(order(ADMIN, operations().dryRun(ADMIN, Request.confirmation(given)), given.ground()));
        remarks();
    }

    /** Returns everything that a witness would report against the whole ledger. */
    List<String> remarks() {
        for (; judged < engine.ledger().head().size(); judged++) {
            for (Judgement found :
                    judge.judge(judged, engine.ledger().leaf(judged).publicPart())) {
                if (found instanceof Judgement.Deviation deviation) {
                    remarks.add(deviation.reason());
                } else if (!(found instanceof Judgement.Lawful || found instanceof Judgement.Recorded)) {
                    remarks.add(found.toString());
                }
            }
        }
        return List.copyOf(remarks);
    }

    /** Asserts that the action is rejected with this code and that nothing is recorded. */
    void refuses(String code, ThrowingCallable act) {
        long before = engine.ledger().head().size();
        assertThatThrownBy(act)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(
                                        refusal instanceof EngineException.InvalidInput unfit
                                                ? unfit.problems().getFirst().code()
                                                : refusal.code())
                                .as(refusal.toString())
                                .isEqualTo(code));
        assertThat(engine.ledger().head().size()).isEqualTo(before);
    }

    @Override
    public void close() {
        engine.close();
    }
}
