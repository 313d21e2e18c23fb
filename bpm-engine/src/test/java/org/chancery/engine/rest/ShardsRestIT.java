package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.EngineRest;
import org.chancery.engine.Errand;
import org.chancery.engine.ShardedEngine;
import org.chancery.engine.casework.BareEngine;
import org.chancery.engine.trial.Insistence;
import org.chancery.ledger.Quorum;
import org.chancery.ledger.QuorumConfig;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a case in an additional shard over REST, from submission to its external task. */
@Tag(Suite.CLUSTER)
class ShardsRestIT {

    private static final Insistence PATIENT = new Insistence(Duration.ofMinutes(2));
    private static final String EAST = "/engine/east";
    private static final String FETCH = "/external-task/fetchAndLock";
    private static final String APPLICATION = """
            {"variables":{"company":{"value":"Eastern"},"patience":{"value":"P30D"}}}""";
    private static final String WORK = """
            {"workerId":"w","maxTasks":9,"topics":[{"topicName":"it-pay","lockDuration":1}]}""";

    @Test
    void anApplicationIsRoutedAndItsWorkIsFoundUnderTheShardsName(@TempDir Path folder) throws Exception {
        EngineConfig.Database database = new EngineConfig.Database.H2(folder.resolve("engine/h2"));
        EngineConfig config = new EngineConfig(
                        "engine-1", database, Clock.systemUTC(), List.of(Errand.bundle()), Map.of(), false)
                .keepingIn(folder.resolve("engine"));
        try (Quorum quorum = Quorum.start(QuorumConfig.singleMachine("chancery.test/main", folder.resolve("data")));
                ShardedEngine engine = ShardedEngine.start(config, quorum.ledger(), quorum.personKeys());
                RestServer server = serve(EngineRest.of(engine), folder)) {
            PATIENT.addShard(engine.shards(), "east", "East");

            HttpResponse<String> filed = post(server, "founder", "/process-definition/key/errand/start", APPLICATION);
            JsonNode instance = RestServer.json(filed);
            String number = instance.path("businessKey").asText();
            String self = EAST + "/process-instance/" + instance.path("id").asText();
            assertThat(number).as(filed.body()).endsWith("-EAST");
            assertThat(filed.headers().firstValue("Chancery-Leaf").orElseThrow())
                    .matches("east=\\d+");
            assertThat(instance.at("/links/0/href").asText()).endsWith("/engine-rest" + self);
            assertThat(server.call("auditor", "GET", self, "").body()).contains(number);
            assertThat(server.call("auditor", "GET", EAST + "/history/process-instance", "")
                            .body())
                    .contains(number);

            String task = Errand.task(engine, number);
            assertThat(post(server, "li", EAST + "/task/" + task + "/claim", "{}")
                            .statusCode())
                    .isEqualTo(204);
            PATIENT.complete(engine.tasks(), BareEngine.AMR_LI, task, Map.of("verdict", "grant"));

            assertThat(post(server, "worker", FETCH, WORK).body()).isEqualTo("[]");
            assertThat(post(server, "tax-worker", EAST + FETCH, WORK).body()).contains("rest.worker-topic");
            JsonNode work =
                    RestServer.json(post(server, "worker", EAST + FETCH, WORK)).path(0);
            assertThat(work.path("variables").fieldNames()).toIterable().containsExactly("company");
            String complete = EAST + "/external-task/" + work.path("id").asText() + "/complete";
            assertThat(post(server, "worker", complete, APPLICATION).body()).contains("rest.worker-variables");
        }
    }

    private static RestServer serve(EngineRest rest, Path folder) throws Exception {
        return new RestServer(rest.servlet(), rest.filter(), rest.listener(), folder);
    }

    /** Posts the request and retries on 503 and 504; all calls here are safe to repeat. */
    private static HttpResponse<String> post(RestServer server, String user, String path, String body)
            throws Exception {
        HttpRequest.Builder request = server.request(user, path)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", "once")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        long end = System.nanoTime() + PATIENT.patience().toNanos();
        HttpResponse<String> answer = server.send(request);
        while (Set.of(503, 504).contains(answer.statusCode()) && System.nanoTime() < end) {
            Thread.sleep(100);
            answer = server.send(request);
        }
        return answer;
    }
}
