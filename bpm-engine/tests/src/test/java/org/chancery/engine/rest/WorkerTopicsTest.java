package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.ErrandServiceFixture;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.node.EngineRestEndpoint;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import tools.jackson.databind.JsonNode;

/** Tests that an external worker gets only its organisation's tasks and the variables the model lists. */
@EachDatabase
class WorkerTopicsTest {

    private static final String FETCH = "/external-task/fetchAndLock";

    @TempDir
    private static Path directory;

    private static EngineNode node;
    private static RestServerFixture server;

    @BeforeAll
    static void start() throws Exception {
        node = ErrandServiceFixture.start(directory.resolve("db"), new InMemoryLedger());
        EngineRestEndpoint rest = EngineRestEndpoint.of(node);
        server = new RestServerFixture(rest.servlet(), rest.filter(), rest.listener(), directory);
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\"variables\":null,",
                "\"variables\":[\"company\",\"applicant\",\"verdict\"],",
                "\"localVariables\":false,",
            })
    void workerReceivesOnlyDeclaredInputs(String variables) throws Exception {
        String number = startCaseAwaitingWorker();
        JsonNode fetched = fetchAndLock(number, variables);
        List<String> names = new ArrayList<>();
        fetched.path("variables").propertyNames().forEach(names::add);
        assertThat(names).containsExactly("company");
        assertThat(fetched.at("/variables/company/value").asString()).isEqualTo("天山乳业");
        assertThat(fetched.path("businessKey").asString()).isEqualTo(number);
        assertThat(call("worker", "POST", path(number) + "/complete", "{\"workerId\":\"w\"}")
                        .statusCode())
                .isEqualTo(204);
        assertThat(node.cases().view(TestActors.FOUNDER, number).summary().status())
                .isEqualTo(Status.COMPLETED);
    }

    @Test
    void lessIsHandedOutIfLessIsAsked() throws Exception {
        assertThat(fetchAndLock(startCaseAwaitingWorker(), "\"variables\":[\"verdict\"],")
                        .path("variables"))
                .isEmpty();
    }

    @Test
    void twinTopicsAreClosedToAllExternalWorkers() throws Exception {
        assertRejected(
                call("twin-worker", "POST", FETCH, fetchRequest("", "").replace("it-pay", "twin-read")),
                "rest.twin-topic");
    }

    @Test
    void anotherOrganisationsWorkIsNotFetched() throws Exception {
        String number = startCaseAwaitingWorker();
        assertRejected(call("tax-worker", "POST", FETCH, fetchRequest(number, "")), "rest.worker-topic");
        String both = "{\"workerId\":\"w\",\"maxTasks\":9,\"topics\":[{\"topicName\":\"tax-x\",\"lockDuration\":9},"
                + "{\"topicName\":\"it-pay\",\"lockDuration\":9}]}";
        assertRejected(call("tax-worker", "POST", FETCH, both), "rest.worker-topic");
        for (String topic : new String[] {"\"ta\"", "\"taxes\"", "\"Tax\"", "null", "[\"tax\"]", "\"\""}) {
            assertRejected(
                    call("tax-worker", "POST", FETCH, fetchRequest(number, "").replace("\"it-pay\"", topic)),
                    "rest.worker-topic");
        }
        assertRejected(
                call("tax-worker", "POST", FETCH, "{\"workerId\":\"w\",\"topics\":[\"it-pay\"]}"), "rest.worker-topic");
        assertRejected(call("tax-worker", "POST", FETCH, "{\"workerId\":\"w\",\"topics\":\"it-pay\"}"), "rest.member");
        for (String own : new String[] {"tax", "tax-invoices"}) {
            HttpResponse<String> none =
                    call("tax-worker", "POST", FETCH, fetchRequest(number, "").replace("it-pay", own));
            assertThat(none.statusCode()).as(none.body()).isEqualTo(200);
            assertThat(RestServerFixture.json(none)).isEmpty();
        }
        assertThat(externalTask(number).getWorkerId()).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lock | {\"workerId\":\"w\",\"lockDuration\":600000}",
                "complete | {\"workerId\":\"w\"}",
                "failure | {\"workerId\":\"w\",\"retries\":0,\"retryTimeout\":0}",
                "bpmnError | {\"workerId\":\"w\",\"errorCode\":\"unpaid\"}",
                "extendLock | {\"workerId\":\"w\",\"newDuration\":1}",
                "unlock | {}",
            })
    void anotherOrganisationsWorkIsNotTouched(String action, String body) throws Exception {
        String number = startCaseAwaitingWorker();
        assertRejected(call("tax-worker", "POST", path(number) + "/" + action, body), "rest.worker-topic");
        assertRejected(call("lent", "POST", path(number) + "/" + action, body), "rest.role");
        if (!action.equals("unlock")) {
            assertRejected(call("admin", "POST", path(number) + "/" + action, body), "rest.role");
        }
        assertThat(externalTask(number).getWorkerId()).isNull();
        assertThat(node.cases().view(TestActors.FOUNDER, number).tokens()).containsExactly("pay");
    }

    @Test
    void administratorCanUnlockAWorkersTask() throws Exception {
        String number = startCaseAwaitingWorker();
        fetchAndLock(number, "");
        assertThat(externalTask(number).getWorkerId()).isEqualTo("p-worker/w");
        assertThat(call("admin", "POST", path(number) + "/unlock", "").statusCode())
                .isEqualTo(204);
        assertThat(externalTask(number).getWorkerId()).isNull();
    }

    /** Filtering by one value after another would reveal the value, even if it is never returned. */
    @ParameterizedTest
    @ValueSource(
            strings = {"\"processVariables\":{\"verdict\":\"grant\"},", "\"deserializeValues\":true,", "\"note\":1,"})
    void workIsNotChosenByTheValuesOfVariables(String member) throws Exception {
        String number = startCaseAwaitingWorker();
        assertRejected(call("worker", "POST", FETCH, fetchRequest(number, member)), "rest.member");
        assertThat(externalTask(number).getWorkerId()).isNull();
    }

    @Test
    void messagesAndSignalsAreReportedForTheOrganisationThatSendsThem() throws Exception {
        for (String name : new String[] {"\"paid\"", "\"it-paid\"", "\"taxpaid\"", "null"}) {
            assertRejected(
                    call("tax-worker", "POST", "/message", "{\"messageName\":" + name + "}"), "rest.worker-topic");
            assertRejected(call("tax-worker", "POST", "/signal", "{\"name\":" + name + "}"), "rest.worker-topic");
        }
        assertRejected(call("tax-worker", "POST", "/message", "{\"name\":\"tax-paid\"}"), "rest.worker-topic");
        assertRejected(call("admin", "POST", "/signal", "{\"name\":\"it-paid\"}"), "rest.role");
        HttpResponse<String> uncorrelated = call("tax-worker", "POST", "/message", "{\"messageName\":\"tax-paid\"}");
        assertThat(uncorrelated.statusCode()).isEqualTo(400);
        assertThat(uncorrelated.body()).contains("Cannot correlate message");
        assertThat(call("tax-worker", "POST", "/signal", "{\"name\":\"tax-paid\"}")
                        .statusCode())
                .isEqualTo(204);
    }

    private static JsonNode fetchAndLock(String number, String member) throws Exception {
        HttpResponse<String> response = call("worker", "POST", FETCH, fetchRequest(number, member));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(RestServerFixture.json(response)).hasSize(1);
        return RestServerFixture.json(response).path(0);
    }

    private static String fetchRequest(String number, String member) {
        return "{\"workerId\":\"w\",\"maxTasks\":9,\"topics\":[{" + member + "\"topicName\":\"it-pay\","
                + "\"businessKey\":\"" + number + "\",\"lockDuration\":600000}]}";
    }

    private static String path(String number) {
        return "/external-task/" + externalTask(number).getId();
    }

    private static ExternalTask externalTask(String number) {
        String root = node.processEngine()
                .getHistoryService()
                .createHistoricProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
        return node.processEngine()
                .getExternalTaskService()
                .createExternalTaskQuery()
                .processInstanceId(root)
                .singleResult();
    }

    /** Starts a case and advances it to the external task. */
    private static String startCaseAwaitingWorker() {
        String number = ErrandServiceFixture.submit(node, "P30D");
        node.tasks().complete(TestActors.AMR_LI, ErrandServiceFixture.task(node, number), Map.of("verdict", "grant"));
        return number;
    }

    private static HttpResponse<String> call(String user, String method, String path, String body) throws Exception {
        return server.call(user, method, path, body);
    }

    private static void assertRejected(HttpResponse<String> response, String reason) throws Exception {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(403);
        assertThat(RestServerFixture.json(response).path("reason").asString()).isEqualTo(reason);
        assertThat(RestServerFixture.json(response).path("message").asString())
                .isNotBlank()
                .isNotEqualTo(reason);
    }
}
