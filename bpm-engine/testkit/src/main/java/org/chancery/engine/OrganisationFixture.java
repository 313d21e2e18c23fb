package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;

import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.integrity.ConformanceReport;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestFiles;
import org.chancery.engine.node.EngineNode;
import org.operaton.bpm.engine.runtime.ProcessInstance;

/**
 * A gated node with services for task assignment tests. A permit is checked and approved by different users, and the
 * approver may not pay out. A survey has two parallel visits by different users. A claim can be returned for
 * correction.
 */
public final class OrganisationFixture implements AutoCloseable {

    public static final Actor CHIEF = staff("p-chief", Set.of(Role.CLERK, Role.SUPERVISOR), "amr");

    /** A clerk in the registrars' organisation but not in their group. */
    public static final Actor COUNTER = staff("p-counter", Set.of(Role.CLERK), "amr-counter");

    /** A registrar who also has every other role. */
    public static final Actor SUPERUSER = staff("p-almighty", Set.of(Role.values()), "amr", "amr-worker");

    public static final Actor CASHIER = staff("p-cashier", Set.of(Role.CLERK), "amr-worker");

    static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <error id="unpaidError" name="Unpaid" errorCode="unpaid"/>
              <process id="permit" isExecutable="true">[jurisdiction=district]
                <startEvent id="applied" APPLY/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="check"/>
                <userTask id="check" AMR/>
                <sequenceFlow id="f2" sourceRef="check" targetRef="approve"/>
                <userTask id="approve" AMR>[separateFrom=check]</userTask>
                <sequenceFlow id="f3" sourceRef="approve" targetRef="pay"/>
                <serviceTask id="pay" camunda:type="external" camunda:topic="amr-pay">[separateFrom=approve]</serviceTask>
                <boundaryEvent id="unpaid" attachedToRef="pay"><errorEventDefinition errorRef="unpaidError"/>
                  </boundaryEvent>
                <sequenceFlow id="f4" sourceRef="unpaid" targetRef="owed"/>
                <endEvent id="owed"/>
                <sequenceFlow id="f5" sourceRef="pay" targetRef="paid"/>
                <endEvent id="paid"/>
              </process>
              <process id="survey" isExecutable="true">
                <startEvent id="ordered" APPLY/>
                <sequenceFlow id="g1" sourceRef="ordered" targetRef="fork"/>
                <parallelGateway id="fork"/>
                <sequenceFlow id="g2" sourceRef="fork" targetRef="inside"/>
                <sequenceFlow id="g3" sourceRef="fork" targetRef="outside"/>
                <userTask id="inside" AMR>[separateFrom=outside]</userTask>
                <userTask id="outside" AMR/>
                <sequenceFlow id="g4" sourceRef="inside" targetRef="fileInside"/>
                <sequenceFlow id="g5" sourceRef="outside" targetRef="fileOutside"/>
                <userTask id="fileInside" AMR/>
                <userTask id="fileOutside" AMR/>
                <sequenceFlow id="g6" sourceRef="fileInside" targetRef="filed"/>
                <sequenceFlow id="g7" sourceRef="fileOutside" targetRef="filed"/>
                <endEvent id="filed"/>
              </process>
              <process id="claim" isExecutable="true">
                <startEvent id="claimed" APPLY/>
                <sequenceFlow id="h1" sourceRef="claimed" targetRef="both"/>
                <parallelGateway id="both"/>
                <sequenceFlow id="h2" sourceRef="both" targetRef="papers"/>
                <sequenceFlow id="h3" sourceRef="both" targetRef="figures"/>
                <userTask id="papers" AMR/>
                <userTask id="figures" AMR/>
                <sequenceFlow id="h4" sourceRef="papers" targetRef="tell"/>
                <sequenceFlow id="h5" sourceRef="figures" targetRef="tell"/>
                <sendTask id="tell" camunda:delegateExpression="${tell}">[defectsNotice=mend]</sendTask>
                <sequenceFlow id="h6" sourceRef="tell" targetRef="mend"/>
                <userTask id="mend" camunda:assignee="${applicant}" DECIDE/>
                <sequenceFlow id="h7" sourceRef="mend" targetRef="mended"/>
                <endEvent id="mended"/>
              </process>
            </definitions>""";

    /** A grant is proposed, vetted by a called process, and signed. Each process refers to a step of the other. */
    static final String GRANT = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <error id="doubtError" name="Doubt" errorCode="doubt"/>
              <process id="grant" isExecutable="true">
                <startEvent id="asked" APPLY/>
                <sequenceFlow id="f1" sourceRef="asked" targetRef="propose"/>
                <userTask id="propose" AMR>[separateFrom=vetting/trace]</userTask>
                <sequenceFlow id="f2" sourceRef="propose" targetRef="vet"/>
                <callActivity id="vet" calledElement="vetting"/>
                <boundaryEvent id="doubted" attachedToRef="vet"><errorEventDefinition errorRef="doubtError"/>
                  </boundaryEvent>
                <sequenceFlow id="f3" sourceRef="vet" targetRef="sign"/>
                <sequenceFlow id="f4" sourceRef="doubted" targetRef="sign"/>
                <userTask id="sign" AMR>[separateFrom=vetting/trace]</userTask>
                <sequenceFlow id="f5" sourceRef="sign" targetRef="hand"/>
                <userTask id="hand" AMR/>
                <sequenceFlow id="f6" sourceRef="hand" targetRef="handed"/>
                <endEvent id="handed"/>
              </process>
            </definitions>""";

    static final String VETTING = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <error id="doubtError" name="Doubt" errorCode="doubt"/>
              <process id="vetting" isExecutable="true">
                <startEvent id="begun"/>
                <sequenceFlow id="g1" sourceRef="begun" targetRef="read"/>
                <userTask id="read" AMR>[separateFrom=grant/propose grant/hand]</userTask>
                <sequenceFlow id="g2" sourceRef="read" targetRef="trace"/>
                <serviceTask id="trace" camunda:type="external" camunda:topic="amr-trace"><extensionElements>
                  <camunda:errorEventDefinition id="failed" errorRef="doubtError" expression="${true}"/>
                </extensionElements></serviceTask>
                <sequenceFlow id="g3" sourceRef="trace" targetRef="vetted"/>
                <endEvent id="vetted"/>
              </process>
            </definitions>""";

    private static final String APPLY = """
            {"id":"apply","components":[{"type":"textfield","key":"district","properties":{"privacy":"public"}},
              {"type":"textfield","key":"citizen"}]}""";
    private static final String DECIDE = """
            {"id":"decide","components":[{"type":"textfield","key":"citizen","readonly":true}]}""";

    public final InMemoryLedger ledger = new InMemoryLedger();
    public final EngineNode node;
    public final UserTaskService tasks;
    public final OrganisationService organisation;

    public OrganisationFixture(Path directory, Clock clock) {
        Map<String, byte[]> files = new HashMap<>(files(BPMN));
        files.put("grant.bpmn", files(GRANT).get("permits.bpmn"));
        files.put("vetting.bpmn", files(VETTING).get("permits.bpmn"));
        ServiceBundle bundle = new ServiceBundle("permits", files, Map.of("tell", context -> {}));
        node = (EngineNode) EngineNode.start(
                new EngineConfig("engine-1", DatabaseFixture.in(directory), clock, List.of(bundle), Map.of(), false),
                ledger,
                new InMemorySubjectKeyStore());
        tasks = node.tasks();
        organisation = node.organisation();
        organisation.enrol(List.of(AMR_LI, AMR_WANG, TAX_ZHAO, CHIEF, COUNTER, SUPERUSER, CASHIER, ADMIN, FOUNDER));
    }

    static Actor staff(String id, Set<Role> roles, String... groups) {
        return new Actor(id, "amr", roles, Set.of(groups));
    }

    /** @param template BPMN in which {@code [name=value]} is shorthand for an extension property */
    static Map<String, byte[]> files(String template) {
        String bpmn = template.replace("AMR", "camunda:candidateGroups=\"amr\" DECIDE")
                .replace("APPLY", "camunda:formRef=\"apply\" camunda:formRefBinding=\"deployment\"")
                .replace("DECIDE", "camunda:formRef=\"decide\" camunda:formRefBinding=\"deployment\"")
                .replaceAll(
                        "\\[(\\w+)=([\\w/ ]*)]",
                        "<extensionElements><camunda:properties><camunda:property name=\"$1\" value=\"$2\"/>"
                                + "</camunda:properties></extensionElements>");
        return TestFiles.files("permits.bpmn", bpmn, "apply.form", APPLY, "decide.form", DECIDE);
    }

    public String submit(String service) {
        return submit(service, "6501");
    }

    public String submit(String service, String district) {
        Map<String, Object> form = Map.of("district", district, "citizen", RelocationServiceFixture.CITIZEN);
        return node.cases().start(FOUNDER, service, form, UUID.randomUUID().toString());
    }

    /** Returns the id of the open task at this element. */
    public String task(String number, String element) {
        return node.processEngine()
                .getTaskService()
                .createTaskQuery()
                .processInstanceIdIn(instances(number))
                .taskDefinitionKey(element)
                .singleResult()
                .getId();
    }

    /** Returns the id of the case's open external task. */
    public String externalTask(String number) {
        return node.processEngine()
                .getExternalTaskService()
                .createExternalTaskQuery()
                .processInstanceIdIn(instances(number))
                .singleResult()
                .getId();
    }

    /** Returns the ids of the case's root process instance and the instances that it calls. */
    private String[] instances(String number) {
        String root = instance(number);
        Stream<String> called = node
                .processEngine()
                .getRuntimeService()
                .createProcessInstanceQuery()
                .superProcessInstanceId(root)
                .list()
                .stream()
                .map(ProcessInstance::getId);
        return Stream.concat(Stream.of(root), called).toArray(String[]::new);
    }

    String instance(String number) {
        return node.processEngine()
                .getRuntimeService()
                .createProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .rootProcessInstances()
                .singleResult()
                .getId();
    }

    public void complete(Actor actor, String number, String element) {
        tasks.complete(actor, task(number, element), Map.of());
    }

    public List<String> tokens(String number) {
        return node.cases().view(FOUNDER, number).tokens();
    }

    List<CaseService.Step> steps(String number, String transition) {
        return node.cases().auditTrail(FOUNDER, number).stream()
                .filter(step -> step.transition().equals(transition))
                .toList();
    }

    /** Asserts that the action is rejected with this code and that nothing is recorded. */
    void assertRejected(String code, ThrowingCallable action) {
        node.runBackgroundTasks(); // a moved clock leaves escalations due, which they would record at any moment
        long head = ledger.head().size();
        assertThat(errorCode(catchThrowable(action))).isEqualTo(code);
        assertThat(ledger.head().size()).isEqualTo(head);
    }

    /** Returns the code of a possibly wrapped rejection, or the first problem's code for invalid input. */
    static String errorCode(Throwable thrown) {
        return switch (thrown) {
            case null -> "";
            case EngineException.InvalidInput input ->
                input.problems().getFirst().code();
            case EngineException.Failed failed -> failed.toString();
            case EngineException rejection -> rejection.code();
            default -> thrown.getCause() == null ? thrown.toString() : errorCode(thrown.getCause());
        };
    }

    /** Starts the actions simultaneously and returns the exception of each, if any. */
    static List<Optional<Throwable>> race(ThrowingCallable... actions) {
        CyclicBarrier start = new CyclicBarrier(actions.length);
        List<CompletableFuture<Optional<Throwable>>> running = Stream.of(actions)
                .map(action -> CompletableFuture.supplyAsync(
                        () -> Optional.ofNullable(catchThrowable(() -> {
                            start.await();
                            action.call();
                        })),
                        Thread.ofPlatform()::start))
                .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }

    /** Asserts that the database matches the ledger (I3) and that all records are conformant (I5). */
    public void assertConsistentAndConformant(Clock clock) {
        LicenceNodeFixture.assertMatchesLedger(node);
        assertThat(EngineNode.checkConformance(ledger, Locale.ENGLISH, clock).findings())
                .filteredOn(finding ->
                        finding.kind() != ConformanceReport.Kind.OMISSION) // these models have no legal clock
                .isEmpty();
    }

    @Override
    public void close() {
        node.close();
    }
}
