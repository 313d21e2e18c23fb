package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.ProcessAdminFixture.OPERATOR;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.DryRun;
import org.chancery.engine.api.admin.ProcessAdminService.Failure;
import org.chancery.engine.api.admin.ProcessAdminService.Item;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which migrations are refused, approved or deviations. A model is a list of paths from {@code s} to {@code e}.
 * The step {@code set} sets the variable that {@code get} reads, and the case waits at its first steps.
 */
class SafeMigrationTest {

    private static OfficeFixture office;
    private static ProcessAdminService operations;
    private static int services;

    private final String key = "p" + ++services;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        office = new OfficeFixture(directory);
        operations = office.node.processAdmin();
    }

    @AfterAll
    static void stop() throws Exception {
        office.close();
    }

    private String element(String id) {
        String external = " camunda:type='external' camunda:topic='it-work'";
        String property = "<serviceTask id='%s'" + external + "><extensionElements><camunda:properties>"
                + "<camunda:property name='%s' value='x'/></camunda:properties></extensionElements></serviceTask>";
        return switch (id) {
            case "s" -> "<startEvent id='s' camunda:formRef='" + key + "' camunda:formRefBinding='deployment'/>";
            case "e" -> "<endEvent id='e'/>";
            case "fork", "join" -> "<parallelGateway id='" + id + "'/>";
            case "set" -> property.formatted(id, "workerResults");
            case "get" -> "<serviceTask id='get' camunda:expression='${x + 1}' camunda:resultVariable='y'/>";
            case "ask" -> "<sendTask id='ask'" + external + "/>";
            case "hear" -> "<receiveTask id='hear' messageRef='m'/>";
            case "reply" ->
                "<userTask id='reply' camunda:assignee='${applicant}' camunda:formRef='" + key
                        + "' camunda:formRefBinding='deployment'/>";
            default -> "<serviceTask id='" + id + "'" + external + "/>";
        };
    }

    private void deploy(String paths) {
        deploy(paths, "it-m");
    }

    private void deploy(String paths, String message) {
        StringBuilder body = new StringBuilder(
                Stream.of(paths.split("[, ]+")).distinct().map(this::element).collect(Collectors.joining()));
        for (String path : paths.split(", ")) {
            String[] ids = path.split(" ");
            for (int i = 1; i < ids.length; i++) {
                body.append("<sequenceFlow id='%1$s-%2$s' sourceRef='%1$s' targetRef='%2$s'/>"
                        .formatted(ids[i - 1], ids[i]));
            }
        }
        String model = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t"
                  xmlns:camunda="http://camunda.org/schema/1.0/bpmn"><message id="m" name="%s"/>
                  <process id="%s" isExecutable="true">%s</process></definitions>""".formatted(message, key, body);
        office.deploy(Map.of(key + ".bpmn", model, key + ".form", "{\"id\":\"" + key + "\",\"components\":[]}"));
    }

    private String startAndChange(String before, String after) {
        deploy(before);
        String number = office.start(key, Map.of());
        deploy(after);
        return number;
    }

    private DryRun preview() {
        return operations.dryRun(OPERATOR, Request.migration(key, 1, 2, Map.of()));
    }

    /** Submits the case whatever the preview has said. */
    private List<Failure> migrate(String number) throws InterruptedException {
        String batch = UUID.randomUUID().toString();
        DryRun forced = new DryRun(preview().request(), List.of(new Item("main", number, number)), 0);
        operations.submitBatch(OPERATOR, batch, forced, ProcessAdminService.Reason.MODEL_CORRECTED);
        LicenceNodeFixture.awaitCondition(
                "the batch ends",
                () -> operations.findBatch(OPERATOR, batch).orElseThrow().state()
                        == ProcessAdminService.State.FINISHED);
        return operations.failures(OPERATOR, batch);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s a e                        | s set a get e                | missing-value    | get
            s a e                        | s fork a join e, fork b join | join-starves     | join
            s fork a join e, fork b join | s a b e                      | branches-collide | a
            s fork a join e, fork b join | s fork a join e, fork b join, fork c join | join-starves | join
            s a e                        | s ask a hear e               | unsent-request   | ask
            """)
    void caseThatCouldNotContinueIsRefusedInThePreviewAndInTheBatch(String before, String after, String code, String at)
            throws InterruptedException {
        String number = startAndChange(before, after);
        assertThat(preview().items()).isEmpty();
        assertThat(preview().refused()).containsExactly(new Failure(number, "operation." + code, at));
        assertThat(migrate(number)).isEqualTo(preview().refused());
    }

    @Test
    void caseThatWaitsForAMessageIsRefusedIfItsNameHasChanged() {
        deploy("s hear e");
        String number = office.start(key, Map.of());
        deploy("s hear e", "it-renamed");

        assertThat(preview().refused()).containsExactly(new Failure(number, "operation.other-message", "hear"));
    }

    @Test
    void caseOfAnErasedApplicantIsRefusedIfTheNewVersionAsksThem() {
        Actor leaver = new Actor("p-leaver", "", Set.of(Actor.Role.APPLICANT), Set.of());
        deploy("s a e");
        String number = office.node.cases().start(leaver, key, Map.of(), key);
        deploy("s a reply e");
        assertThat(preview().refused()).isEmpty();

        office.keys.erase(leaver.personId());

        assertThat(preview().refused()).containsExactly(new Failure(number, "operation.nobody-to-ask", "reply"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s a e                        | s a set get e
            s a e                        | s a ask hear e
            s fork a join e, fork b join | s fork a join get e, fork b set join
            """)
    void migrationThatSkipsNothingIsNoDeviation(String before, String after) throws InterruptedException {
        String number = startAndChange(before, after);
        assertThat(preview().deviations()).isEmpty();
        assertThat(migrate(number)).isEmpty();
        assertThat(office.check(number).deviations()).isEmpty();
        assertThat(office.check(number).unchecked()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s a e       | s check a e | past-differs | s
            s a check e | s check a e | past-differs | s
            s a check e | s a e       | step-dropped | check
            """)
    void migrationPastACheckIsADeviationEvenIfItsRecordClaimsApproval(
            String before, String after, String code, String at) throws InterruptedException {
        String number = startAndChange(before, after);
        assertThat(preview().deviations()).containsExactly(new Failure(number, "operation." + code, at));
        assertThat(migrate(number)).isEmpty();
        assertThat(office.check(number).deviations())
                .extracting(CheckerFinding::code)
                .containsExactly("migrated");
        String type = "\"type\":\"version-changed\"";
        assertThat(new String(office.ledger.record(office.ledger.head().size() - 1)))
                .contains(type);
        assertThat(office.checkForged(number, record -> record.replace(type, type + ",\"approved\":true"))
                        .deviations())
                .extracting(CheckerFinding::code)
                .containsExactly("migrated");
    }
}
