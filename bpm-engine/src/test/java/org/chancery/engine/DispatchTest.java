package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Dispatch.Access;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.Dispatch.Effect;
import org.chancery.engine.Dispatch.Grant;
import org.chancery.engine.Dispatch.Job;
import org.chancery.engine.conformance.ModelReader;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Judge;
import org.chancery.ledger.Judgement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Tests cases that the office opens ex officio, and the twin's external tasks for them. */
@EachDatabase
@TestInstance(Lifecycle.PER_CLASS)
class DispatchTest {

    private static final String METER = "urn:ngsi-ld:Meter:7";
    private static final Duration LOCK = Duration.ofMinutes(5);

    private static final Actor OPERATOR =
            new Actor("p-song", "city", Set.of(Role.CITY_OPERATOR, Role.CLERK), Set.of("city"));
    private static final Actor COLLEAGUE = new Actor("p-ye", "city", Set.of(Role.CITY_OPERATOR), Set.of());
    private static final Actor CITIZEN = new Actor("p-chen", "public", Set.of(Role.APPLICANT), Set.of());

    private static final Actor ANALYST = new Actor("p-lin", "office", Set.of(Role.ANALYST), Set.of());
    private static final Actor OFFICER = new Actor("p-shen", "office", Set.of(Role.DATA_OFFICER), Set.of());
    private static final Actor OTHER_OFFICER = new Actor("p-luo", "office", Set.of(Role.DATA_OFFICER), Set.of());

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
             <process id="look" isExecutable="true">
              <extensionElements><camunda:properties>
               <camunda:property name="exOfficio" value="true"/></camunda:properties></extensionElements>
              <startEvent id="opened"/>
              <sequenceFlow id="f1" sourceRef="opened" targetRef="read"/>
              <serviceTask id="read" camunda:type="external" camunda:topic="twin-read">
               <extensionElements><camunda:properties>
                <camunda:property name="purpose" value="To see whether the meter counts"/>
                <camunda:property name="workerInputs" value="subject"/><camunda:property name="withoutValue"/>
                <camunda:property name="workerResults" value="power"/></camunda:properties></extensionElements>
              </serviceTask>
              <sequenceFlow id="f2" sourceRef="read" targetRef="agree"/>
              <userTask id="agree" camunda:candidateGroups="city" camunda:formRef="note" camunda:formRefBinding="deployment"
                camunda:dueDate="PT2H"/>
              <sequenceFlow id="f3" sourceRef="agree" targetRef="closed"/>
              <endEvent id="closed"/>
             </process>
             <process id="kiosk" isExecutable="true">
              <startEvent id="applied" camunda:formRef="note" camunda:formRefBinding="deployment"/>
              <sequenceFlow id="g1" sourceRef="applied" targetRef="enter"/>
              <serviceTask id="enter" camunda:delegateExpression="${issue}">
               <extensionElements><camunda:properties>
                <camunda:property name="register" value="kiosks"/><camunda:property name="prefix" value="K-"/>
                <camunda:property name="numberIn" value="permit"/></camunda:properties></extensionElements>
              </serviceTask>
              <sequenceFlow id="g2" sourceRef="enter" targetRef="tell"/>
              <serviceTask id="tell" camunda:delegateExpression="${notify}">
               <extensionElements><camunda:properties>
                <camunda:property name="status" value="GRANTED"/></camunda:properties></extensionElements>
              </serviceTask>
              <sequenceFlow id="g3" sourceRef="tell" targetRef="granted"/>
              <endEvent id="granted"/>
             </process>
            </definitions>""";

    private static final String NOTE = """
            {"id":"note","components":[{"type":"textfield","key":"address","properties":{"privacy":"public"}},
             {"type":"number","key":"power","readonly":true,"properties":{"privacy":"personal"}}]}""";

    private static final String DMN = """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="t" name="t" namespace="t">
             <decision id="limit" name="Limit"><decisionTable id="table" hitPolicy="FIRST">
              <input id="i"><inputExpression id="e" typeRef="string"><text>kind</text></inputExpression></input>
              <output id="o" name="most" typeRef="integer"/>
              <rule id="lamp"><inputEntry><text>"lamp"</text></inputEntry><outputEntry><text>2</text></outputEntry></rule>
              <rule id="other"><inputEntry><text>-</text></inputEntry><outputEntry><text>40</text></outputEntry></rule>
             </decisionTable></decision>
            </definitions>""";

    private LicenceNode node;
    private Engine engine;
    private Dispatch dispatch;

    @BeforeAll
    void start(@TempDir Path folder) {
        node = new LicenceNode(folder);
        engine = node.start(node.keys, new ServiceBundle("look", files(BPMN), Map.of()));
        dispatch = engine.controlRoom().dispatch();
    }

    private static Map<String, byte[]> files(String bpmn) {
        Map<String, byte[]> files = new HashMap<>();
        Map.of("look.bpmn", bpmn, "note.form", NOTE, "limit.dmn", DMN)
                .forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
        return files;
    }

    @AfterAll
    void stop() {
        engine.close();
    }

    @Test
    void anOperatorOpensACaseAndWorksOnIt_eachReadingOfTheTwinIsRecorded_andAllIsLawful() {
        Map<String, Object> facts =
                Map.of("subject", METER, "effectOf", "power", "effectBefore", 3, "effectAfter", 0.5);
        dispatch.open(OPERATOR, "look", facts, "alert 1");
        dispatch.open(OPERATOR, "look", facts, "alert 1");
        String number = dispatch.caseOf(OPERATOR, "alert 1").orElseThrow();
        List<Job> jobs = dispatch.take(Set.of(Dispatch.READ), LOCK, 9);
        assertThat(jobs).extracting(Job::caseNumber, Job::entity).containsExactly(tuple(number, METER));
        Instant reading =
                engine.cases().view(COLLEAGUE, number).summary().started().plusMillis(500);
        await(reading);

        dispatch.finish(jobs.getFirst(), Map.of("power", 1.5));

        assertThat(dispatch.accesses(OPERATOR, METER, 9))
                .extracting(Access::caseNumber, Access::purpose, Access::attributes)
                .containsExactly(tuple(number, "To see whether the meter counts", List.of("power")));
        assertThat(engine.cases().trail(COLLEAGUE, number))
                .filteredOn(step -> step.transition().equals(Dispatch.READ))
                .singleElement()
                .satisfies(step -> assertThat(
                                new String(node.ledger.leaf(step.leaf()).publicPart(), StandardCharsets.UTF_8))
                        .contains("To see whether the meter counts")
                        .doesNotContain(METER));
        assertThat(dispatch.cases(OPERATOR, Optional.empty()))
                .extracting(CityCase::tokens)
                .containsExactly(List.of("agree"));
        assertThat(dispatch.cases(OPERATOR, Optional.empty()).getFirst().due())
                .isPresent()
                .isEqualTo(engine.tasks().inbox(OPERATOR).getFirst().due());

        String task = engine.tasks().inbox(OPERATOR).getFirst().id();
        engine.tasks().claim(OPERATOR, task);
        engine.tasks().complete(OPERATOR, task, Map.of());

        assertThat(dispatch.cases(OPERATOR, Optional.empty())).isEmpty();
        assertThat(dispatch.cases(OPERATOR, Optional.of(reading)))
                .extracting(CityCase::subject, CityCase::tokens, CityCase::due)
                .containsExactly(tuple(METER, List.of("read"), Optional.empty()));
        assertThat(dispatch.effects(9))
                .extracting(Effect::caseNumber, Effect::what, Effect::before, Effect::after)
                .containsExactly(tuple(number, "power", 3.0, 0.5));
        assertThat(engine.cases().list(COLLEAGUE, "", 0, 9))
                .extracting(Cases.Summary::number)
                .contains(number)
                .allMatch(listed -> listed.startsWith("LOOK"));
        assertAllIsLawful();
    }

    @Test
    void erasingWhatWasWrittenInOneCaseOfTheCityLeavesTheOthers() {
        String erased = commented("erased");
        String kept = commented("kept");

        String person = engine.erasures().persons(OFFICER, erased).getFirst().id();
        String request = engine.erasures().request(OFFICER, erased, person, Erasures.Ground.COURT_ORDER, true);
        engine.erasures().confirm(OTHER_OFFICER, request);

        assertThat(Stream.of(erased, kept))
                .flatMap(number -> engine.workplace()
                        .papers()
                        .folder(OPERATOR, number)
                        .internal()
                        .orElseThrow()
                        .comments())
                .extracting(Papers.Comment::state)
                .containsExactly(Papers.State.ERASED, Papers.State.SHOWN);
        assertAllIsLawful();
    }

    @Test
    void whatAHouseholdsMeterToldIsAPersonalFieldOfTheCase_inNoVariable_andIsErasedWithIt() throws SQLException {
        dispatch.open(OPERATOR, "look", Map.of("subject", "urn:ngsi-ld:Meter:dwelling"), "dwelling");
        Job job = dispatch.take(Set.of(Dispatch.READ), LOCK, 9).getFirst();
        String number = job.caseNumber();

        dispatch.finish(job, Map.of("power", new Dispatch.Personal("1834.567")));

        try (Connection tables = TrialDatabase.connect(node.where());
                ResultSet variables = tables.createStatement().executeQuery("select NAME_ from ACT_RU_VARIABLE")) {
            while (variables.next()) {
                assertThat(variables.getString(1)).isNotEqualTo("power");
            }
        }
        String task = engine.tasks().inbox(OPERATOR, number).getFirst().id();
        engine.tasks().claim(OPERATOR, task);
        assertThat(engine.tasks().open(OPERATOR, task).values().get("power")).hasToString("1834.567");
        engine.tasks().complete(OPERATOR, task, Map.of());
        assertThat(dispatch.accesses(OFFICER, job.entity(), 9))
                .extracting(Access::attributes)
                .containsExactly(List.of("power"));
        String person = engine.erasures().persons(OFFICER, number).getFirst().id();
        engine.erasures()
                .confirm(
                        OTHER_OFFICER,
                        engine.erasures().request(OFFICER, number, person, Erasures.Ground.COURT_ORDER, true));
        assertThat(engine.cases().view(OPERATOR, number).fields())
                .extracting(Cases.Field::name, Cases.Field::state)
                .containsExactly(tuple("power", Cases.Field.State.ERASED));
        assertAllIsLawful();
    }

    /** Creates a closed case with one comment. */
    private String commented(String key) {
        dispatch.open(OPERATOR, "look", Map.of("subject", "urn:ngsi-ld:Meter:" + key), key);
        String number = dispatch.caseOf(OPERATOR, key).orElseThrow();
        dispatch.take(Set.of(Dispatch.READ), LOCK, 9).forEach(job -> dispatch.finish(job, Map.of()));
        engine.workplace().papers().comment(OPERATOR, number, "The tenant was not at home", List.of());
        String task = engine.tasks().inbox(OPERATOR, number).getFirst().id();
        engine.tasks().claim(OPERATOR, task);
        engine.tasks().complete(OPERATOR, task, Map.of());
        return number;
    }

    @Test
    void workThatFailsThreeTimesIsAnIncident_andIsNotHandedOutWhileItRests() {
        dispatch.open(OPERATOR, "look", Map.of("subject", "urn:ngsi-ld:Meter:failing"), "failing");
        Job job = dispatch.take(Set.of(Dispatch.READ), LOCK, 9).getFirst();
        for (int attempt = 1; attempt <= 3; attempt++) {
            assertThat(engine.cases().trail(COLLEAGUE, job.caseNumber()))
                    .noneMatch(step -> step.transition().equals("incident"));
            dispatch.fail(job, "no answer");
            assertThat(dispatch.take(Set.of(Dispatch.READ), LOCK, 9)).isEmpty();
        }
        assertThat(engine.cases().trail(COLLEAGUE, job.caseNumber()))
                .anyMatch(step -> step.transition().equals("incident"));

        dispatch.finish(job, Map.of());
        String task =
                engine.tasks().inbox(OPERATOR, job.caseNumber()).getFirst().id();
        engine.tasks().claim(OPERATOR, task);
        engine.tasks().complete(OPERATOR, task, Map.of());
    }

    @Test
    void noModelHasAnApplicantAndSaysThatItHasNone_andWitnessesWouldNotBelieveIt() {
        String applied = BPMN.replace(
                "<startEvent id=\"opened\"",
                "<startEvent id=\"opened\" camunda:formRef=\"note\" camunda:formRefBinding=\"deployment\"");
        String followUp = BPMN.replace("id=\"look\"", "id=\"" + Ratings.FOLLOW_UP + "\"");
        String asking = BPMN.replace("camunda:candidateGroups=\"city\"", "camunda:assignee=\"${applicant}\"");
        for (String bpmn : List.of(applied, followUp, asking)) {
            assertThatThrownBy(() -> engine.models().deploy(ANALYST, "look", files(bpmn)))
                    .isInstanceOfSatisfying(
                            EngineException.ModelRefused.class,
                            refused -> assertThat(refused.findings())
                                    .anyMatch(finding -> finding.code().equals("model.ex-officio")));
        }
        assertThat(Stream.of(BPMN, applied))
                .map(bpmn -> ModelReader.read(ModelReader.root(bpmn.getBytes(StandardCharsets.UTF_8)))
                        .get("look")
                        .exOfficio())
                .containsExactly(true, false);
    }

    private void assertAllIsLawful() {
        LicenceNode.agrees(engine);
        Judge judge = engine.judge();
        node.ledger
                .leaves(0, node.ledger.head().size())
                .forEach(leaf -> assertThat(judge.judge(leaf.index(), leaf.publicPart()))
                        .allMatch(Judgement.Lawful.class::isInstance));
    }

    @Test
    void onlyCityOperatorsOpenCases_andNoneThatSomebodyWouldHaveToApplyFor() {
        long size = node.ledger.head().size();
        Map<String, Object> facts = Map.of("subject", METER);

        assertThatThrownBy(() -> dispatch.open(CITIZEN, "look", facts, "a"))
                .hasFieldOrPropertyWithValue("code", "city.openers-only");
        assertThatThrownBy(() -> dispatch.open(OPERATOR, "kiosk", facts, "b"))
                .hasFieldOrPropertyWithValue("code", "city.not-ex-officio");
        assertThatThrownBy(() -> dispatch.cases(CITIZEN, Optional.empty()))
                .hasFieldOrPropertyWithValue("code", "city.watchers-only");
        assertThatThrownBy(() -> dispatch.open(
                        OPERATOR, "look", Map.of("subject", METER, "reason", "Mr Li rang from 13800138000"), "c"))
                .isInstanceOf(EngineException.class);
        assertThat(node.ledger.leaves(size, node.ledger.head().size()))
                .noneMatch(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8).contains("\"business\""));
    }

    @Test
    void aGrantIsToldWithItsNumber_butItsCaseIsNoCityOperatorsBusiness() {
        String number = engine.cases().start(CITIZEN, "kiosk", Map.of("address", "Mill Lane 4"), "k");

        assertThat(dispatch.grants(Instant.EPOCH, Set.of("address"), 9))
                .extracting(Grant::issued, Grant::facts)
                .containsExactly(tuple(Map.of("kiosks", "K-000001"), Map.of("address", "Mill Lane 4")));
        assertThat(dispatch.values(number, "address"))
                .as("or an applicant could name the hash of any evidence")
                .isEmpty();
        assertThatThrownBy(() -> engine.cases().view(COLLEAGUE, number)).isInstanceOf(EngineException.NotFound.class);
    }

    @Test
    void aDecisionInForceAnswersWithItsRows() {
        Dispatch.Answer answer = dispatch.decide("limit", Map.of("kind", "lamp"));

        assertThat(answer.rules()).containsExactly("lamp");
        assertThat(answer.rows().getFirst().get("most")).hasToString("2");
        assertThat(engine.models().publicByHash(answer.sha256())).isPresent();
        assertThatThrownBy(() -> dispatch.decide("none", Map.of())).isInstanceOf(EngineException.NotFound.class);
    }

    private static void await(Instant moment) {
        while (!Instant.now().isAfter(moment.plusMillis(5))) {
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }
}
