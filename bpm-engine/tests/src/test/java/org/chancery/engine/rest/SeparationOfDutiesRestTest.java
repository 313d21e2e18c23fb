package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.OrganisationFixture.SUPERUSER;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.chancery.engine.OrganisationFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.OrganisationService.Department;
import org.chancery.engine.api.account.OrganisationService.Position;
import org.chancery.engine.node.EngineRestEndpoint;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the REST API rejects the first actor as both clerk and worker, and applies staff rules to workers. */
class SeparationOfDutiesRestTest {

    private static final String LOCK = "{\"workerId\":\"w\",\"lockDuration\":600000}";
    private static final String FETCH = """
            {"workerId":"w","maxTasks":%d,"sorting":[{"sortBy":"createTime","sortOrder":"asc"}],
              "topics":[{"topicName":"amr-pay","lockDuration":600000}]}""";

    private static OrganisationFixture fixture;
    private static RestServerFixture server;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        fixture = new OrganisationFixture(directory.resolve("db"), Clock.systemUTC());
        EngineRestEndpoint rest = EngineRestEndpoint.of(fixture.node);
        server = new RestServerFixture(rest.servlet(), rest.filter(), rest.listener(), directory);
    }

    @AfterAll
    static void stop() throws Exception {
        try (OrganisationFixture stopping = fixture) {
            server.close();
            stopping.assertConsistentAndConformant(Clock.systemUTC());
        }
    }

    private static void assertRejected(String user, String path, String body) throws Exception {
        assertRejected("task.four-eyes", user, path, body);
    }

    private static void assertRejected(String code, String user, String path, String body) throws Exception {
        HttpResponse<String> response = server.call(user, "POST", path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(403);
        assertThat(RestServerFixture.json(response).path("reason").asString()).isEqualTo(code);
    }

    private static void assertAccepted(String user, String path, String body) throws Exception {
        HttpResponse<String> response = server.call(user, "POST", path, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
    }

    @Test
    void reviewerCannotApprove() throws Exception {
        String number = fixture.submit("permit");
        assertAccepted("li", "/task/" + fixture.task(number, "check") + "/complete", "{}");
        String task = "/task/" + fixture.task(number, "approve");
        assertRejected("li", task + "/claim", "{}");
        assertRejected("li", task + "/complete", "{}");
        assertRejected("li", task + "/submit-form", "{}");
        assertAccepted("wang", task + "/complete", "{}");
    }

    @Test
    void approverCanNeitherCompleteNorFailThePayment() throws Exception {
        String number = submitAndApprove(SUPERUSER, "6501");
        String work = "/external-task/" + fixture.externalTask(number);
        assertRejected("almighty", work + "/lock", LOCK);
        lockFor("p-almighty", number); // as if locked before the approval
        assertRejected("almighty", work + "/complete", "{\"workerId\":\"w\"}");
        assertRejected("almighty", work + "/bpmnError", "{\"workerId\":\"w\",\"errorCode\":\"unpaid\"}");
        assertRejected("almighty", work + "/failure", "{\"workerId\":\"w\",\"retries\":0}");
        assertThat(fixture.tokens(number)).containsExactly("pay");

        assertAccepted("almighty", work + "/unlock", "{}");
        assertAccepted("cashier", work + "/lock", LOCK);
        assertAccepted("cashier", work + "/complete", "{\"workerId\":\"w\"}");
        assertThat(fixture.tokens(number)).isEmpty();
    }

    @Test
    void workerFetchesOnlyWhatItsPositionAndFourEyesLeaveIt() throws Exception {
        fetchAndLock("cashier", 100); // drain tasks left by other tests
        fixture.organisation.saveDepartment(ADMIN, new Department("north", "amr", "北区分局", Set.of("6501")));
        fixture.organisation.savePosition(ADMIN, new Position("till", "north", "出纳", Set.of("amr-worker"), Set.of()));
        fixture.organisation.savePosition(ADMIN, new Position("desk", "north", "登记岗", Set.of("amr"), Set.of()));
        List<String> south = List.of(submitAndApprove(SUPERUSER, "6531"), submitAndApprove(SUPERUSER, "6531"));
        List<String> north = List.of(submitAndApprove(AMR_WANG, "6501"), submitAndApprove(AMR_WANG, "6501"));
        assertThat(fetchAndLock("almighty", 1)).containsExactly(north.getFirst());
        String held = "/external-task/" + fixture.externalTask(north.getLast());
        try {
            fixture.organisation.assignPosition(ADMIN, "p-cashier", "till", true);
            assertThat(fetchAndLock("cashier", 1)).containsExactly(north.getLast());
            assertThat(fetchAndLock("cashier", 1)).isEmpty();
            assertRejected(
                    "task.other-jurisdiction",
                    "cashier",
                    "/external-task/" + fixture.externalTask(south.getFirst()) + "/lock",
                    LOCK);
            assertRejected("task.worker-restricted", "cashier", "/signal", "{\"name\":\"amr-stop\"}");

            fixture.organisation.assignPosition(ADMIN, "p-cashier", "desk", true);
            assertRejected(
                    "task.other-position", "cashier", held + "/extendLock", "{\"workerId\":\"w\",\"newDuration\":9}");
            fixture.organisation.assignPosition(ADMIN, "p-cashier", "", false);
            assertRejected("task.other-position", "cashier", held + "/complete", "{\"workerId\":\"w\"}");
            assertRejected("task.other-position", "cashier", "/external-task/fetchAndLock", FETCH.formatted(1));
            assertRejected("task.other-position", "cashier", "/message", "{\"messageName\":\"amr-paid\"}");
        } finally {
            fixture.organisation.assignPosition(ADMIN, "p-cashier", "", true);
        }
        assertThat(fetchAndLock("cashier", 100)).containsExactlyElementsOf(south);
    }

    private static String submitAndApprove(Actor second, String district) {
        String number = fixture.submit("permit", district);
        fixture.complete(AMR_LI, number, "check");
        fixture.complete(second, number, "approve");
        return number;
    }

    private static void lockFor(String person, String number) {
        fixture.node
                .processEngine()
                .getExternalTaskService()
                .lock(fixture.externalTask(number), person + "/w", 600_000);
    }

    /** Returns the case numbers of the locked tasks, oldest first. */
    private static List<String> fetchAndLock(String user, int most) throws Exception {
        HttpResponse<String> response = server.call(user, "POST", "/external-task/fetchAndLock", FETCH.formatted(most));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return RestServerFixture.json(response).findValuesAsString("businessKey");
    }
}
