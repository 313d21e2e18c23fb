package org.chancery.engine.modeldiff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.ProcessEngineConfiguration;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.migration.MigratingProcessInstanceValidationException;
import org.operaton.bpm.engine.migration.MigrationPlan;

/** Tests that a change is classed as breaking exactly when Operaton cannot migrate some running case. */
class BreakingChangeTest {

    private static final String USER = "<userTask id='user'/>";
    private static final String TIMER = "<timerEventDefinition><timeDuration>P1D</timeDuration></timerEventDefinition>";
    private static final String CONDITION =
            "<conditionalEventDefinition><condition>${false}</condition></conditionalEventDefinition>";
    private static final String LATE = "<boundaryEvent id='late' attachedToRef='inner'>" + TIMER + "</boundaryEvent>";
    private static final String THIRD = "<sequenceFlow id='c' sourceRef='quick' targetRef='join'/>";
    private static final String QUICK = "<serviceTask id='quick' c:expression='${1}'/>";
    private static final String MANY = "<multiInstanceLoopCharacteristics><loopCardinality>2</loopCardinality>"
            + "</multiInstanceLoopCharacteristics>";
    private static final String PROCESS = """
            <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' targetNamespace='t'
                xmlns:c='http://camunda.org/schema/1.0/bpmn'>
              <message id='m' name='paid'/>
              <process id='p' isExecutable='true' c:historyTimeToLive='1'>
                <startEvent id='start'/>%s%s
                <userTask id='many'>%s</userTask>
                <serviceTask id='worker' c:type='external' c:topic='pay'/>
                <serviceTask id='later' c:asyncBefore='true' c:expression='${2}'/>
                <intermediateCatchEvent id='wait'>%s</intermediateCatchEvent>
                <subProcess id='sub'><startEvent id='begin'/><userTask id='inner'/>%s</subProcess>
                <parallelGateway id='join'/>
                <sequenceFlow id='a' sourceRef='start' targetRef='join'/>
                <sequenceFlow id='b' sourceRef='worker' targetRef='join'/>%s
              </process>
            </definitions>""".formatted(USER, QUICK, MANY, TIMER, LATE, THIRD);

    private static ProcessEngine engine;
    private static String first;

    @BeforeAll
    static void start() {
        engine = ProcessEngineConfiguration.createStandaloneInMemProcessEngineConfiguration()
                .setProcessEngineName("breaking")
                .setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID())
                .setHistory(ProcessEngineConfiguration.HISTORY_NONE)
                .buildProcessEngine();
        first = deploy(PROCESS);
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    static Stream<List<String>> edits() {
        return Stream.of(
                List.of(USER, ""),
                List.of(USER, "<userTask id='other'/>"),
                List.of(USER, "<receiveTask id='user'/>"),
                List.of(USER, "<userTask id='user' c:priority='3'/>"),
                List.of(USER, "<userTask id='user'>" + MANY + "</userTask>"),
                List.of(USER, "", LATE, LATE + USER),
                List.of(QUICK, "<userTask id='quick'/>"),
                List.of(LATE, ""),
                List.of(THIRD, ""),
                List.of(MANY, ""),
                List.of(">2<", ">3<"),
                List.of("<multiInstanceLoopCharacteristics>", "<multiInstanceLoopCharacteristics isSequential='true'>"),
                List.of("'pay'", "'bill'"),
                List.of("c:type='external' c:topic='pay'", "c:expression='${3}'"),
                List.of("c:asyncBefore='true'", ""),
                List.of("${2}", "${4}"),
                List.of("P1D", "P2D"),
                List.of("'wait'>" + TIMER, "'wait'><messageEventDefinition messageRef='m'/>"),
                List.of("'wait'>" + TIMER, "'wait'>" + CONDITION),
                List.of("'sub'", "'aside'"),
                List.of("parallelGateway", "inclusiveGateway"));
    }

    @ParameterizedTest
    @MethodSource("edits")
    void severityMatchesTheEnginesMigration(List<String> edit) {
        String edited = ModelDiffFixture.applyEdits(PROCESS, edit.toArray(String[]::new));
        List<String> changes = ModelDiffFixture.between(Map.of("p.bpmn", PROCESS), Map.of("p.bpmn", edited));

        assertThat(changes.getFirst().startsWith("BREAKS")).as("%s", changes).isEqualTo(!canMigrate(deploy(edited)));
    }

    /** Tries to migrate a case that has a token in every wait state. */
    private static boolean canMigrate(String target) {
        RuntimeService runtime = engine.getRuntimeService();
        var everywhere = runtime.createProcessInstanceById(first);
        Stream.of("user", "many", "worker", "later", "wait", "inner", "join").forEach(everywhere::startBeforeActivity);
        String id = everywhere.execute().getId();
        MigrationPlan plan =
                runtime.createMigrationPlan(first, target).mapEqualActivities().build();
        try {
            runtime.newMigration(plan).processInstanceIds(id).execute();
            return true;
        } catch (MigratingProcessInstanceValidationException rejection) {
            return false;
        }
    }

    private static String deploy(String process) {
        return engine.getRepositoryService()
                .createDeployment()
                .addString("p.bpmn", process)
                .deployWithResult()
                .getDeployedProcessDefinitions()
                .getFirst()
                .getId();
    }
}
