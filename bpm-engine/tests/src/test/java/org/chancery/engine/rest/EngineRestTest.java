package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Locale;
import org.apache.catalina.LifecycleException;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests Operaton's REST API over HTTP, as workers and tools call it. */
@EachDatabase
class EngineRestTest {

    @TempDir
    private static Path directory;

    private static SharedEngine fixture;
    private static RestServerFixture server;

    @BeforeAll
    static void start() throws LifecycleException {
        fixture = SharedEngine.borrow();
        EngineRestServletSetup parts = new EngineRestServletSetup(
                RestShardRegistry.single(new RestShard(fixture.engine, fixture.tasks(), new DisclosureGate())),
                fixture.cases(),
                fixture.service(ReleaseService.class));
        server = new RestServerFixture(parts.servlet(), parts.filter(), parts.listener(), directory);
    }

    @AfterAll
    static void stop() throws LifecycleException {
        server.close();
        fixture.close();
    }

    @Test
    void anonymousRequestIsRejected() throws Exception {
        assertThat(call("nobody", "GET", "/process-definition", "").statusCode())
                .isEqualTo(401);
        assertThat(call("admin", "GET", "/process-definition", "").statusCode()).isEqualTo(200);
    }

    @Test
    void applicationIsSubmittedOnceHoweverOftenItIsSent() throws Exception {
        JsonNode first = json(start("once"));
        assertThat(first.path("businessKey").asString()).startsWith("LICENCE-");
        assertThat(first.path("ended").asBoolean()).isFalse();
        assertThat(json(start("once"))).isEqualTo(first);
        assertThat(json(start("other")).path("id")).isNotEqualTo(first.path("id"));
        HttpResponse<String> reused = start("once", "别的公司");
        assertThat(reused.statusCode()).isEqualTo(409);
        assertThat(json(reused).path("reason").asString()).isEqualTo("case.key-used");
        assertThat(json(reused).path("message").asString())
                .contains(first.path("businessKey").asString());
        JsonNode instance = json(
                call("admin", "GET", "/process-instance/" + first.path("id").asString(), ""));
        assertThat(instance.path("businessKey")).isEqualTo(first.path("businessKey"));
        // personal fields do not become variables through this entry point either
        JsonNode variables = json(
                call("admin", "GET", "/process-instance/" + first.path("id").asString() + "/variables", ""));
        assertThat(variables.has("company")).isTrue();
        assertThat(variables.has("citizen")).isFalse();
    }

    @Test
    void taskCompletionEnforcesItsRulesAndForm() throws Exception {
        String instance = json(start("duties")).path("id").asString();
        String task = json(call("admin", "GET", "/task?processInstanceId=" + instance, ""))
                .path(0)
                .path("id")
                .asString();
        HttpResponse<String> foreign = call("zhao", "POST", "/task/" + task + "/claim", "{\"userId\":\"p-zhao\"}");
        assertThat(foreign.statusCode()).isEqualTo(403);
        assertThat(json(foreign).path("reason").asString()).isEqualTo("task.other-department");
        assertThat(json(foreign).path("message").asString()).contains("amr");
        assertThat(call("admin", "POST", "/task/" + task + "/complete", "{}").statusCode())
                .isEqualTo(403);
        assertThat(call("li", "POST", "/task/" + task + "/claim", "{}").statusCode())
                .isEqualTo(204);
        HttpResponse<String> late = call("wang", "POST", "/task/" + task + "/complete", verdict("grant"));
        assertThat(late.statusCode()).isEqualTo(409);
        assertThat(json(late).path("details").path("by").asString()).isEqualTo("p-li");
        HttpResponse<String> unknown = call(
                "li",
                "POST",
                "/task/" + task + "/complete",
                "{\"variables\":{\"verdict\":{\"value\":\"grant\"},\"sly\":{\"value\":1}}}");
        assertThat(unknown.statusCode()).isEqualTo(400);
        assertThat(json(unknown).path("problems").path(0).path("field").asString())
                .isEqualTo("sly");
        assertThat(call("li", "POST", "/task/" + task + "/complete", verdict("grant"))
                        .statusCode())
                .isEqualTo(204);
        assertThat(call("li", "POST", "/task/" + task + "/complete", verdict("grant"))
                        .statusCode())
                .isEqualTo(409);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /process-definition/key/licence/start | {"withVariablesInReturn":true}                | rest.member
        /process-definition/key/licence/start | {"startInstructions":[{"type":"x"}]}          | rest.member
        /process-definition/key/licence/start | {"skipCustomListeners":"true"}                | rest.member
        /process-definition/key/licence/start | {"businessKey":7}                             | rest.member
        /task/x/claim                         | {"userId":"p-wang"}                           | rest.other-user
        /task/x/claim                         | {"userId":7}                                  | rest.other-user
        /task/x/complete                      | {"variables":{},"withVariablesInReturn":true} | rest.member
        /task/x/unclaim                       | {"userId":"p-li"}                             | rest.member
        """)
    void unsupportedMembersAreRejected(String path, String body, String reason) throws Exception {
        HttpResponse<String> response = call("li", "POST", path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(403);
        assertThat(json(response).path("reason").asString()).isEqualTo(reason);
        assertThat(json(response).path("message").asString()).contains("Nothing was changed");
    }

    @Test
    void taskIsClaimedForTheCaller() throws Exception {
        String instance = json(start("claims")).path("id").asString();
        String task = json(call("admin", "GET", "/task?processInstanceId=" + instance, ""))
                .path(0)
                .path("id")
                .asString();
        assertThat(call("li", "POST", "/task/" + task + "/claim", "{\"userId\":\"p-wang\"}")
                        .statusCode())
                .isEqualTo(403);
        assertThat(json(call("admin", "GET", "/task/" + task, ""))
                        .path("assignee")
                        .isNull())
                .isTrue();
        assertThat(call("li", "POST", "/task/" + task + "/claim", "{\"userId\":\"p-li\"}")
                        .statusCode())
                .isEqualTo(204);
    }

    @Test
    void queriesAnswerAsOperatonDoes() throws Exception {
        start("query");
        assertThat(json(call("auditor", "POST", "/task", "{\"processDefinitionKey\":\"licence\"}"))
                        .size())
                .isPositive();
        assertThat(json(call("auditor", "GET", "/process-definition/key/licence/xml", ""))
                        .path("bpmn20Xml")
                        .asString())
                .contains("process id=\"licence\"");
        assertThat(json(call("admin", "GET", "/history/activity-instance/count", ""))
                        .path("count")
                        .asInt())
                .isPositive();
        assertThat(json(call("admin", "GET", "/version", "")).path("version").asString())
                .isNotEmpty();
        assertThat(call("admin", "GET", "/process-instance/none", "").statusCode())
                .isEqualTo(404);
        assertThat(call("li", "GET", "/task", "").statusCode()).isEqualTo(403);
    }

    @Test
    void workersThatFindNothingWaitAsLongAsTheyAsk() throws Exception {
        long started = System.nanoTime();
        HttpResponse<String> fetched = call(
                "worker",
                "POST",
                "/external-task/fetchAndLock",
                "{\"workerId\":\"w\",\"maxTasks\":1,\"asyncResponseTimeout\":1500,\"topics\":[{\"topicName\":\"it-t\",\"lockDuration\":1000}]}");
        assertThat(fetched.statusCode()).isEqualTo(200);
        assertThat(json(fetched).isArray()).isTrue();
        assertThat(System.nanoTime() - started).isGreaterThan(1_490_000_000L);
        assertThat(call("li", "POST", "/external-task/fetchAndLock", "{}").statusCode())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({
        "rest.identity, POST, /user/create",
        "rest.identity, GET, /user",
        "rest.identity, POST, /group/create",
        "rest.identity, POST, /authorization/create",
        "rest.identity, POST, /identity/verify",
        "rest.filter, POST, /filter/create",
        "rest.telemetry, GET, /telemetry/data",
        "rest.telemetry, GET, /metrics",
        "rest.schema, GET, /schema/log",
        "rest.history, POST, /history/cleanup",
        "rest.history, POST, /history/process-instance/delete",
        "rest.modification, POST, /process-instance/x/modification",
        "rest.modification, POST, /migration/execute",
        "rest.modification, POST, /process-definition/x/restart",
        "rest.modification, PUT, /process-instance/x/suspended",
        "rest.variables, PUT, /process-instance/x/variables/verdict",
        "rest.variables, POST, /process-instance/x/variables",
        "rest.variables, PUT, /task/x/variables/verdict",
        "rest.variables, POST, /execution/x/localVariables",
        "rest.task, POST, /task/x/bpmnError",
        "rest.task, POST, /task/x/delegate",
        "rest.task, POST, /task/x/resolve",
        "rest.task, POST, /task/x/assignee",
        "rest.task, POST, /task/x/identity-links",
        "rest.task, PUT, /task/x",
        "rest.task, POST, /task/create",
        "rest.delete, DELETE, /process-instance/x",
        "rest.delete, DELETE, /deployment/x",
        "rest.delete, DELETE, /task/x",
        "rest.delete, DELETE, /history/process-instance/x",
        "rest.batch, GET, /batch",
        "rest.batch, POST, /process-instance/delete-async",
        "rest.cmmn, POST, /case-definition/key/x/create",
        "rest.named-engine, GET, /engine/default/task",
        "rest.start-by-key, POST, /process-definition/licence:1:x/start",
        "rest.not-offered, POST, /condition",
        "rest.not-offered, POST, /process-definition/key/licence/rubbish",
    })
    void disabledEndpointsExplainWhy(String reason, String method, String path) throws Exception {
        HttpResponse<String> response = call("admin", method, path, "{}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(403);
        assertThat(json(response).path("reason").asString()).isEqualTo(reason);
        assertThat(json(response).path("message").asString())
                .isNotEqualTo(reason)
                .isNotBlank();
    }

    @ParameterizedTest
    @CsvSource({
        "/task;x/abc/bpmnError",
        "/external-task/..%2fuser",
        "//user/create",
        "/task/%2e%2e/user",
    })
    void ambiguousUrlsAreRejected(String path) throws Exception {
        assertThat(call("admin", "POST", path, "{}").statusCode()).isIn(400, 403);
    }

    @Test
    void javaObjectsAndOverlongBodiesAreRejected() throws Exception {
        for (String type : new String[] {"Object", "File", "Bytes"}) {
            HttpResponse<String> response = call(
                    "worker",
                    "POST",
                    "/message",
                    "{\"messageName\":\"m\",\"processVariables\":{\"a\":{\"value\":\"rO0AB\",\"type\":\"" + type
                            + "\"}}}");
            assertThat(response.statusCode()).isEqualTo(403);
            assertThat(json(response).path("reason").asString()).isEqualTo("rest.java-objects");
        }
        String long5 = "x".repeat(5 * 1024 * 1024);
        assertThat(call(
                                "founder",
                                "POST",
                                "/process-definition/key/licence/start",
                                "{\"variables\":{\"plans\":{\"value\":\"" + long5 + "\"}}}")
                        .statusCode())
                .isEqualTo(413);
        assertThat(call("admin", "POST", "/task", "{").statusCode()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource({
        "/message, processVariables",
        "/message, processVariablesLocal",
        "/message, processVariablesToTriggeredScope",
        "/signal, variables",
        "/external-task/x/complete, localVariables",
        "/external-task/x/bpmnError, Variables",
    })
    void reservedVariablesAreRejectedUnderAnyName(String path, String member) throws Exception {
        for (String name : new String[] {"applicant", "caseNumber", "organisation"}) {
            String variables = "{\"" + member + "\":{\"" + name + "\":{\"value\":\"p-worker\"}}}";
            for (String body : new String[] {variables, "{\"a\":[" + variables + "]}"}) {
                HttpResponse<String> response = call("worker", "POST", path, body);
                assertThat(response.statusCode()).as(body).isEqualTo(403);
                assertThat(json(response).path("reason").asString()).isEqualTo("rest.variables");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /history/variable-instance",
        "POST, /history/variable-instance",
        "GET, /history/activity-instance/count",
        "GET, /variable-instance",
        "POST, /variable-instance",
        "GET, /process-instance/x/variables",
        "GET, /execution/x/localVariables",
        "GET, /task/x/variables",
        "POST, /task",
        "GET, /external-task",
        "GET, /external-task/x/errorDetails",
        "POST, /external-task",
    })
    void workersReadNothingOfCasesButTheTasksTheyLock(String method, String path) throws Exception {
        HttpResponse<String> response = call("worker", method, path, "{}");
        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(json(response).path("reason").asString()).isEqualTo("rest.role");
        assertThat(call("worker", "GET", "/version", "").statusCode()).isEqualTo(200);
    }

    @Test
    void internalErrorHidesItsMessage() {
        RestErrorResponse response = RestErrorResponse.of(
                new EngineException.Failed("### SQL: insert … '650102199003074516'", new IllegalStateException("x")),
                Locale.ENGLISH);
        assertThat(response.status()).isEqualTo(500);
        assertThat(response.body().toString()).doesNotContain("SQL").doesNotContain("650102199003074516");
        assertThat(response.body()).containsEntry("reason", "failed");
        assertThat(response.body().get("message").toString()).contains("Nothing was changed");
    }

    @Test
    void gateRejectionSaysWhenToRetry() {
        RestErrorResponse response = RestErrorResponse.of(
                RestExceptionMapper.findEngineException(new IllegalStateException(new EngineException.NoQuorum(null)))
                        .orElseThrow(),
                Locale.SIMPLIFIED_CHINESE);
        assertThat(response.status()).isEqualTo(503);
        assertThat(response.retryAfter()).contains(5);
        assertThat(response.body().get("message").toString()).contains("没有任何更改");
    }

    private static HttpResponse<String> start(String key) throws Exception {
        return start(key, "天山");
    }

    private static HttpResponse<String> start(String key, String company) throws Exception {
        return server.send(server.request("founder", "/process-definition/key/licence/start")
                .header("Idempotency-Key", key)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"variables\":{\"company\":{\"value\":\"" + company
                        + "\",\"type\":\"String\"},\"citizen\":{\"value\":\"650102199003074516\"}}}")));
    }

    private static HttpResponse<String> call(String user, String method, String path, String body) throws Exception {
        return server.call(user, method, path, body);
    }

    private static String verdict(String verdict) {
        return "{\"variables\":{\"verdict\":{\"value\":\"" + verdict + "\"}}}";
    }

    private static JsonNode json(HttpResponse<String> response) throws IOException {
        return RestServerFixture.json(response);
    }
}
