package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.integrity.OfflineAuditResult;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.EngineNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ManagementService;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.runtime.Job;

/** Tests that a failed handler's message is neither stored nor returned, as it may contain personal data. */
@EachDatabase
class ServiceTaskFailureTest {

    private static final String SECRET = "430102198809120125";

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="failing" name="Failing" isExecutable="true">
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="work"/>
                <serviceTask id="work" camunda:delegateExpression="${work}"%s/>
                <sequenceFlow id="f2" sourceRef="work" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private static final String FORM = """
            {"id":"apply","components":[{"type":"textfield","key":"company","properties":{"privacy":"public"}}]}""";

    @TempDir
    private Path directory;

    private final InMemoryLedger ledger = new InMemoryLedger();
    private final InMemorySubjectKeyStore keys = new InMemorySubjectKeyStore();

    private Engine start(String async) {
        Map<String, byte[]> files = Map.of(
                "failing.bpmn", BPMN.formatted(async).getBytes(StandardCharsets.UTF_8),
                "apply.form", FORM.getBytes(StandardCharsets.UTF_8));
        ServiceBundle bundle = new ServiceBundle("failing", files, Map.of("work", context -> {
            throw new IllegalStateException("outer " + SECRET, new IllegalArgumentException(SECRET + " is no number"));
        }));
        return EngineNode.start(TestEngines.config(DatabaseFixture.in(directory), bundle), ledger, keys);
    }

    @Test
    void errorAdvisesTheUserWithoutExceptionDetails() {
        try (Engine engine = start("")) {
            assertThatThrownBy(() -> engine.cases().start(FOUNDER, "failing", Map.of("company", "x"), "a"))
                    .isInstanceOfSatisfying(EngineException.Failed.class, failed -> {
                        assertThat(failed.code()).isEqualTo("service-task-failed");
                        assertThat(failed.details()).isEmpty();
                        assertThat(failed)
                                .as("for the log")
                                .hasStackTraceContaining("service-task-failed: IllegalArgumentException");
                    })
                    .hasMessage("service-task-failed");
        }
    }

    @Test
    void failedJobKeepsTheClassAndThePlaceOnly() {
        try (Engine engine = start(" camunda:asyncBefore=\"true\"")) {
            String number = engine.cases().start(FOUNDER, "failing", Map.of("company", "x"), "a");
            ProcessEngine process = ((EngineNode) engine).processEngine();
            ManagementService jobs = process.getManagementService();
            Job job = jobs.createJobQuery().singleResult();
            for (int attempt = 0; attempt < 3; attempt++) {
                assertThatThrownBy(() -> jobs.executeJob(job.getId())).hasMessageNotContaining(SECRET);
            }
            assertThat(engine.cases().view(FOUNDER, number).incidents()).containsKey("work");
            String stored = jobs.getJobExceptionStacktrace(job.getId())
                    + jobs.createJobQuery().singleResult().getExceptionMessage()
                    + engine.cases().view(FOUNDER, number).incidents()
                    + process.getHistoryService().createHistoricJobLogQuery().list().stream()
                            .map(log -> String.valueOf(log.getJobExceptionMessage()))
                            .collect(Collectors.joining());
            assertThat(stored)
                    .contains("service-task-failed: IllegalArgumentException", "ServiceTaskFailureTest")
                    .doesNotContain(SECRET);
            assertThat(EngineNode.auditStopped(stopAndGetDatabase(engine), ledger, keys))
                    .isInstanceOfSatisfying(
                            OfflineAuditResult.Compared.class,
                            audit -> assertThat(audit.report().differences()).isEmpty());
        }
    }

    private EngineConfig.Database stopAndGetDatabase(Engine engine) {
        engine.close();
        return DatabaseFixture.in(directory);
    }
}
