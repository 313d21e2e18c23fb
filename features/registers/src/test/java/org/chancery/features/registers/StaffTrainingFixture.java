package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.WorkbenchServices;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.node.EngineNode;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StarterServiceTemplate;
import org.chancery.processes.scenario.PackScenarioRunner;
import org.chancery.rules.TestCalendar;

/** Takes people through the shipped course, and proposes releases for them to approve. */
record StaffTrainingFixture(Engine engine) {

    static final String CERTIFICATES = "staff-certificates";
    static final String NOT_CERTIFIED = "release.not-certified";
    static final Actor TRAINER = new Actor("p-trainer", "training", Set.of(Role.CLERK), Set.of("training"));
    static final ModelFiles STARTER = StarterServiceTemplate.files("practice", "Stalls", "amr");

    static final String REFUSAL = """
            it is 2026-11-23 09:00
            the applicant files
                applicantName = Ann Example
                caseTitle = Fruit stall
                request = A large stall
                area = 30
            amr does examine
                decision = refuse
                ground = It blocks the road
            """;

    static final Map<String, Object> ANSWERS = Map.of(
            "quorumAnswer", "b",
            "databaseAnswer", "a",
            "privacyAnswer", "c",
            "gapAnswer", "b",
            "approverAnswer", "c",
            "backtestAnswer", "a",
            "openCasesAnswer", "b",
            "mistakeAnswer", "c");

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Leaves direct deployment on, which the certificate must override. */
    static EngineConfig config(String node, Path directory, Clock clock) {
        List<ServiceBundle> services = Stream.concat(
                        Stream.of(ShippedPacks.files("staff-training")),
                        PackScenarioRunner.requiredByFeatures().stream())
                .map(pack -> ShippedPacks.bundle(pack, TestCalendar.legalClock()))
                .toList();
        return new EngineConfig(node, DatabaseFixture.in(directory), clock, services, Map.of(), false)
                .withApproverCertificate(CERTIFICATES)
                .withDirectDeployment(true);
    }

    static Actor newLearner() {
        return new Actor("p-" + UUID.randomUUID(), "office", Set.of(Role.ANALYST, Role.APPLICANT), Set.of());
    }

    /** Returns the starter service with the edits that the lab's text asks for. */
    static ModelFiles solution() {
        ModelFiles files = edit(STARTER, "practice-start.form", "\"components\": [", """
                "components": [{"type": "number", "id": "c-area", "key": "area", "label": "Area",
                "properties": {"privacy": "public"}, "validate": {"required": true}},""");
        files = edit(files, "practice-triage.dmn", "\"boolean\"><text>urgent", "\"number\"><text>area");
        files = edit(files, "practice-triage.dmn", ">true<", ">&lt; 10<");
        files = edit(files, "practice-triage.dmn", ">false<", ">&gt;= 10<");
        files = edit(files, "practice.bpmn", "<bpmn:incoming>f-accepted</bpmn:incoming>", "");
        files = edit(files, "practice.bpmn", "targetRef=\"examine\" />", """
                targetRef="small" />
                <bpmn:exclusiveGateway id="small" default="f-large" />
                <bpmn:sequenceFlow id="f-large" sourceRef="small" targetRef="examine" />
                <bpmn:sequenceFlow id="f-small" sourceRef="small" targetRef="issuePermit">
                  <bpmn:conditionExpression xsi:type="bpmn:tFormalExpression"
                      language="feel">handling = "fast"</bpmn:conditionExpression>
                </bpmn:sequenceFlow>""");
        return files.with(Map.of("refusal.scenario", REFUSAL));
    }

    static ModelFiles edit(ModelFiles files, String file, String old, String replacement) {
        assertThat(files.texts().get(file)).containsOnlyOnce(old);
        return files.with(Map.of(file, files.texts().get(file).replace(old, replacement)));
    }

    static void assertRejected(String code, ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        rejection -> assertThat(rejection.code()).isEqualTo(code));
    }

    DraftService drafts() {
        return engine.service(DraftService.class);
    }

    ReleaseService releases() {
        return engine.service(ReleaseService.class);
    }

    String createDraft(Actor learner, ModelFiles files) {
        return drafts().create(learner, "practice", "Lab", files.texts());
    }

    String apply(Actor applicant, String service, Map<String, Object> form) {
        return engine.cases().start(applicant, service, form, UUID.randomUUID().toString());
    }

    /** Returns a case that waits for the learner's lab. */
    String enrol(Actor learner) {
        String number = apply(learner, "staff-training", Map.of("learnerName", "陆示例", "experience", "some"));
        complete(TRAINER, number, Map.of("admission", "lab"));
        return number;
    }

    /** Returns the learner's next task after the grading. */
    UserTaskService.Task submitLab(Actor learner, String number) {
        complete(learner, number, Map.of("labReady", true));
        Awaitility.await().atMost(TIMEOUT).pollDelay(Duration.ZERO).until(() -> {
            ((EngineNode) engine).runBackgroundTasks();
            return !engine.tasks().inbox(learner, number).isEmpty();
        });
        return awaitTask(learner, number);
    }

    /** Returns a case that waits for a trainer to certify the learner. */
    String passCourse(Actor learner) {
        String number = enrol(learner);
        createDraft(learner, solution());
        assertThat(submitLab(learner, number).element()).isEqualTo("exam");
        complete(learner, number, ANSWERS);
        return number;
    }

    Actor certify(Actor learner) {
        complete(TRAINER, passCourse(learner), Map.of("decision", "grant"));
        return learner;
    }

    void revoke(Actor holder) {
        String number = apply(
                PermitFixture.newStaffApplicant(),
                "staff-training-revoke",
                Map.of("holder", holder.personId(), "report", "已调离"));
        complete(TRAINER, number, Map.of("decision", "grant"));
    }

    void complete(Actor actor, String number, Map<String, Object> values) {
        engine.tasks().complete(actor, awaitTask(actor, number).id(), values);
    }

    UserTaskService.Task awaitTask(Actor actor, String number) {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> engine.tasks().inbox(actor, number), tasks -> !tasks.isEmpty())
                .getFirst();
    }

    String field(Actor learner, String number, String key) {
        return engine.cases().view(learner, number).fields().stream()
                .filter(field -> field.name().equals(key))
                .findFirst()
                .flatMap(CaseService.Field::value)
                .orElse("");
    }

    /** Proposes a new service in the name of an analyst without a certificate. */
    ReleaseService.Release propose(Optional<LocalDate> effective) {
        String service = "s" + UUID.randomUUID().toString().substring(0, 8);
        Map<String, String> files = new HashMap<>(
                StarterServiceTemplate.files(service, "Permit", "amr").texts());
        files.keySet().removeIf(name -> name.endsWith(ModelFiles.SCENARIO));
        Actor author = RegisterFixture.ANALYST;
        String draft = drafts().create(author, service, "A permit", files);
        releases()
                .propose(
                        author,
                        new ReleaseService.Terms(
                                "A new bylaw",
                                effective,
                                ReleaseService.MigrationPolicy.KEEP,
                                Optional.empty(),
                                Map.of()),
                        WorkbenchServices.of(engine)
                                .collectEvidence(
                                        author, drafts().get(author, draft).latestRevision()));
        return releases().listByDraft(author, draft).getFirst();
    }

    boolean isActive(ReleaseService.Release release) {
        return !releases().periods(release.service()).isEmpty();
    }
}
