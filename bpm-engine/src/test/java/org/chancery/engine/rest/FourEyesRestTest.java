package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.DutyOffice.ALMIGHTY;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Duties.Department;
import org.chancery.engine.Duties.Position;
import org.chancery.engine.DutyOffice;
import org.chancery.engine.EngineRest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the REST API rejects the first actor as both clerk and worker, and applies staff rules to workers. */
class FourEyesRestTest {

    private static final String LOCK = "{\"workerId\":\"w\",\"lockDuration\":600000}";
    private static final String FETCH = """
            {"workerId":"w","maxTasks":%d,"sorting":[{"sortBy":"createTime","sortOrder":"asc"}],
              "topics":[{"topicName":"amr-pay","lockDuration":600000}]}""";

    private static DutyOffice office;
    private static RestServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        office = new DutyOffice(folder.resolve("db"), Clock.systemUTC());
        EngineRest rest = EngineRest.of(office.node);
        server = new RestServer(rest.servlet(), rest.filter(), rest.listener(), folder);
    }

    @AfterAll
    static void stop() throws Exception {
        try (DutyOffice stopping = office) {
            server.close();
            stopping.isInOrder(Clock.systemUTC());
        }
    }

    private static void refused(String user, String path, String body) throws Exception {
        refused("task.four-eyes", user, path, body);
    }

    private static void refused(String code, String user, String path, String body) throws Exception {
        HttpResponse<String> answer = server.call(user, "POST", path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(403);
        assertThat(RestServer.json(answer).path("reason").asText()).isEqualTo(code);
    }

    private static void done(String user, String path, String body) throws Exception {
        HttpResponse<String> answer = server.call(user, "POST", path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(204);
    }

    @Test
    void whoeverCheckedDoesNotApprove() throws Exception {
        String number = office.file("permit");
        done("li", "/task/" + office.task(number, "check") + "/complete", "{}");
        String task = "/task/" + office.task(number, "approve");
        refused("li", task + "/claim", "{}");
        refused("li", task + "/complete", "{}");
        refused("li", task + "/submit-form", "{}");
        done("wang", task + "/complete", "{}");
    }

    @Test
    void whoeverApprovedNeitherPaysOutNorReportsThatItCannotBeDone() throws Exception {
        String number = approvedBy(ALMIGHTY, "6501");
        String work = "/external-task/" + office.work(number);
        refused("almighty", work + "/lock", LOCK);
        locksFor("p-almighty", number); // as if locked before the approval
        refused("almighty", work + "/complete", "{\"workerId\":\"w\"}");
        refused("almighty", work + "/bpmnError", "{\"workerId\":\"w\",\"errorCode\":\"unpaid\"}");
        refused("almighty", work + "/failure", "{\"workerId\":\"w\",\"retries\":0}");
        assertThat(office.tokens(number)).containsExactly("pay");

        done("almighty", work + "/unlock", "{}");
        done("cashier", work + "/lock", LOCK);
        done("cashier", work + "/complete", "{\"workerId\":\"w\"}");
        assertThat(office.tokens(number)).isEmpty();
    }

    @Test
    void aWorkerFetchesOnlyWhatItsPositionAndFourEyesLeaveIt() throws Exception {
        fetched("cashier", 100); // drain tasks left by other tests
        office.duties.saveDepartment(ADMIN, new Department("north", "amr", "北区分局", Set.of("6501")));
        office.duties.savePosition(ADMIN, new Position("till", "north", "出纳", Set.of("amr-worker"), Set.of()));
        office.duties.savePosition(ADMIN, new Position("desk", "north", "登记岗", Set.of("amr"), Set.of()));
        List<String> south = List.of(approvedBy(ALMIGHTY, "6531"), approvedBy(ALMIGHTY, "6531"));
        List<String> north = List.of(approvedBy(AMR_WANG, "6501"), approvedBy(AMR_WANG, "6501"));
        assertThat(fetched("almighty", 1)).containsExactly(north.getFirst());
        String held = "/external-task/" + office.work(north.getLast());
        try {
            office.duties.place(ADMIN, "p-cashier", "till", true);
            assertThat(fetched("cashier", 1)).containsExactly(north.getLast());
            assertThat(fetched("cashier", 1)).isEmpty();
            refused(
                    "task.other-jurisdiction",
                    "cashier",
                    "/external-task/" + office.work(south.getFirst()) + "/lock",
                    LOCK);
            refused("task.worker-confined", "cashier", "/signal", "{\"name\":\"amr-stop\"}");

            office.duties.place(ADMIN, "p-cashier", "desk", true);
            refused("task.other-position", "cashier", held + "/extendLock", "{\"workerId\":\"w\",\"newDuration\":9}");
            office.duties.place(ADMIN, "p-cashier", "", false);
            refused("task.other-position", "cashier", held + "/complete", "{\"workerId\":\"w\"}");
            refused("task.other-position", "cashier", "/external-task/fetchAndLock", FETCH.formatted(1));
            refused("task.other-position", "cashier", "/message", "{\"messageName\":\"amr-paid\"}");
        } finally {
            office.duties.place(ADMIN, "p-cashier", "", true);
        }
        assertThat(fetched("cashier", 100)).containsExactlyElementsOf(south);
    }

    private static String approvedBy(Actor second, String district) {
        String number = office.file("permit", district);
        office.complete(AMR_LI, number, "check");
        office.complete(second, number, "approve");
        return number;
    }

    private static void locksFor(String person, String number) {
        office.node.processEngine().getExternalTaskService().lock(office.work(number), person + "/w", 600_000);
    }

    /** Returns the case numbers of the locked tasks, oldest first. */
    private static List<String> fetched(String user, int most) throws Exception {
        HttpResponse<String> answer = server.call(user, "POST", "/external-task/fetchAndLock", FETCH.formatted(most));
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return RestServer.json(answer).findValuesAsText("businessKey");
    }
}
