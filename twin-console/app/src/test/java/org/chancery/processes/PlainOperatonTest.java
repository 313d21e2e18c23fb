package org.chancery.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.processes.scenario.ScenarioEngineFixture;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.delegate.JavaDelegate;
import org.operaton.bpm.engine.impl.cfg.StandaloneInMemProcessEngineConfiguration;
import org.operaton.bpm.engine.repository.DeploymentBuilder;
import org.operaton.bpm.engine.task.Task;

/** Runs our models on unmodified Operaton without our code; only the task templates are stubbed. */
class PlainOperatonTest {

    private static final Date NEXT_YEAR = new Date(System.currentTimeMillis() + 365L * 86_400_000);
    private static final Map<String, Object> DATES = Map.of("promisedDue", NEXT_YEAR, "statutoryDue", NEXT_YEAR);
    private static final List<String> EXECUTED = new ArrayList<>();

    private static ProcessEngine engine;

    @BeforeAll
    static void start() {
        Map<Object, Object> beans = new HashMap<>();
        Map.<String, Map<String, Object>>of(
                        "startLegalClock",
                        DATES,
                        "issue",
                        Map.of("licenceNumber", "000001"),
                        "notify",
                        Map.of(),
                        "readDate",
                        Map.of("checkedOn", LocalDate.of(2026, 11, 23)),
                        "compareIdentity",
                        Map.of("applicantVerified", true),
                        "findEntry",
                        Map.of(),
                        "createEntry",
                        Map.of(),
                        "issueDocument",
                        Map.of())
                .forEach((name, results) -> beans.put(name, (JavaDelegate) at -> {
                    EXECUTED.add(at.getCurrentActivityId());
                    at.setVariables(results);
                    if (at.getCurrentActivityId().equals("checkAddress")) {
                        at.setVariables(Map.of("found", true, "firstNumber", 1, "lastNumber", 200));
                    }
                }));
        StandaloneInMemProcessEngineConfiguration plain = new StandaloneInMemProcessEngineConfiguration();
        plain.setProcessEngineName("plain");
        plain.setJdbcUrl("jdbc:h2:mem:plain");
        plain.setBeans(beans);
        engine = plain.buildProcessEngine();
        LegalClock legal = TestCalendar.legalClock();
        Stream.of(
                        StarterServiceTemplate.files("stall", "Stall", "amr").resources(),
                        ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, legal)
                                .resources())
                .forEach(files -> {
                    DeploymentBuilder deployment = engine.getRepositoryService().createDeployment();
                    files.forEach(
                            (name, content) -> deployment.addInputStream(name, new ByteArrayInputStream(content)));
                    deployment.deploy();
                });
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    @Test
    void serviceMadeOfTemplatesRuns() {
        assertThat(run("stall", Map.of("urgent", false), Map.of("decision", "grant")))
                .containsExactly("startClock", "examine", "issuePermit", "tellGranted");
        assertThat(run("stall", Map.of("urgent", false), Map.of("decision", "refuse")))
                .containsExactly("startClock", "examine", "tellRefused");
    }

    @Test
    void startingABusinessRunsWithItsTablesAndConditions() {
        Map<String, Object> facts = new HashMap<>(ScenarioEngineFixture.defaultApplication());
        facts.put("staffExpected", 8);
        Map<String, Object> answers = new HashMap<>(Map.of("registrarDecision", "grant"));
        Stream.of("seal", "tax", "hrss", "nhsa", "hpf", "bank")
                .forEach(step -> answers.put(step + "Outcome", "approve"));

        assertThat(run("est", facts, answers))
                .containsSubsequence(
                        "checkAddress", "startClock", "register", "enterCompany", "issueLicence", "tellGranted")
                .contains("seal", "tax", "hrss", "nhsa", "hpf", "bank")
                .doesNotContain("reviewRefusal");
    }

    /**
     * Runs a process to its end, completing every task with the same values.
     *
     * @return the executed steps
     */
    private static List<String> run(String key, Map<String, Object> facts, Map<String, Object> answers) {
        EXECUTED.clear();
        engine.getRuntimeService().startProcessInstanceByKey(key, facts);
        for (List<Task> open = openTasks(); !open.isEmpty(); open = openTasks()) {
            EXECUTED.add(open.getFirst().getTaskDefinitionKey());
            engine.getTaskService().complete(open.getFirst().getId(), answers);
        }
        assertThat(engine.getRuntimeService().createProcessInstanceQuery().count())
                .isZero();
        return List.copyOf(EXECUTED);
    }

    private static List<Task> openTasks() {
        return engine.getTaskService().createTaskQuery().list();
    }
}
