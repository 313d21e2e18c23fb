package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.DutyOffice.ALMIGHTY;
import static org.chancery.engine.casework.Workbench.AMR_LI;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import org.chancery.engine.DutyOffice;
import org.chancery.engine.EngineRest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first actor is refused at the REST address, as a clerk and as a worker. */
class FourEyesRestTest {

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
        HttpResponse<String> answer = server.call(user, "POST", path, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(403);
        assertThat(RestServer.json(answer).path("reason").asText()).isEqualTo("task.four-eyes");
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
        String number = office.file("permit");
        office.complete(AMR_LI, number, "check");
        office.complete(ALMIGHTY, number, "approve");
        String work = "/external-task/"
                + office.node
                        .processEngine()
                        .getExternalTaskService()
                        .createExternalTaskQuery()
                        .orderByCreateTime()
                        .desc()
                        .list()
                        .getFirst()
                        .getId();
        done("almighty", work + "/lock", "{\"workerId\":\"w\",\"lockDuration\":600000}");
        refused("almighty", work + "/complete", "{\"workerId\":\"w\"}");
        refused("almighty", work + "/bpmnError", "{\"workerId\":\"w\",\"errorCode\":\"unpaid\"}");
        assertThat(office.tokens(number)).containsExactly("pay");

        done("almighty", work + "/unlock", "{}");
        done("cashier", work + "/lock", "{\"workerId\":\"w\",\"lockDuration\":600000}");
        done("cashier", work + "/complete", "{\"workerId\":\"w\"}");
        assertThat(office.tokens(number)).isEmpty();
    }
}
