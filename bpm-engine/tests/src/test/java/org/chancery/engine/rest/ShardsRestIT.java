package org.chancery.engine.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.ErrandServiceFixture;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.node.EngineRestEndpoint;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests a case in an additional shard over REST, from submission to its external task. */
@Tag(Suite.CLUSTER)
class ShardsRestIT {

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofMinutes(2));
    private static final String EAST = "/engine/east";
    private static final String FETCH = "/external-task/fetchAndLock";
    private static final String APPLICATION = """
            {"variables":{"company":{"value":"Eastern"},"patience":{"value":"P30D"}}}""";
    private static final String WORK = """
            {"workerId":"w","maxTasks":9,"topics":[{"topicName":"it-pay","lockDuration":1}]}""";

    @Test
    void applicationIsRoutedAndItsWorkIsFoundUnderTheShardsName(@TempDir Path directory) throws Exception {
        EngineConfig.Database database = new EngineConfig.Database.H2(directory.resolve("engine/h2"));
        EngineConfig config = TestEngines.config(database, ErrandServiceFixture.bundle())
                .withDataDirectory(directory.resolve("engine"));
        try (LedgerNode ledgerNode = LedgerNode.start(
                        LedgerNodeConfig.singleMachine("chancery.test/main", directory.resolve("data")));
                ShardedEngine engine = ShardedEngine.start(config, ledgerNode.ledger(), ledgerNode.subjectKeys());
                RestServerFixture server = serve(EngineRestEndpoint.of(engine), directory)) {
            RETRY.addShard(engine.shards(), "east", "East");

            HttpResponse<String> submitted =
                    post(server, "founder", "/process-definition/key/errand/start", APPLICATION);
            JsonNode instance = RestServerFixture.json(submitted);
            String number = instance.path("businessKey").asString();
            String self = EAST + "/process-instance/" + instance.path("id").asString();
            assertThat(number).as(submitted.body()).endsWith("-EAST");
            assertThat(submitted.headers().firstValue("Chancery-Leaf").orElseThrow())
                    .matches("east=\\d+");
            assertThat(instance.at("/links/0/href").asString()).endsWith("/engine-rest" + self);
            assertThat(server.call("auditor", "GET", self, "").body()).contains(number);
            assertThat(server.call("auditor", "GET", EAST + "/history/process-instance", "")
                            .body())
                    .contains(number);

            String task = ErrandServiceFixture.task(engine, number);
            assertThat(post(server, "li", EAST + "/task/" + task + "/claim", "{}")
                            .statusCode())
                    .isEqualTo(204);
            RETRY.complete(engine.tasks(), TestActors.AMR_LI, task, Map.of("verdict", "grant"));

            assertThat(post(server, "worker", FETCH, WORK).body()).isEqualTo("[]");
            assertThat(post(server, "tax-worker", EAST + FETCH, WORK).body()).contains("rest.worker-topic");
            JsonNode work = RestServerFixture.json(post(server, "worker", EAST + FETCH, WORK))
                    .path(0);
            assertThat(work.path("variables").propertyNames()).containsExactly("company");
            String complete = EAST + "/external-task/" + work.path("id").asString() + "/complete";
            assertThat(post(server, "worker", complete, APPLICATION).body()).contains("rest.worker-variables");
        }
    }

    private static RestServerFixture serve(EngineRestEndpoint rest, Path directory) throws Exception {
        return new RestServerFixture(rest.servlet(), rest.filter(), rest.listener(), directory);
    }

    /** Posts the request and retries on 503 and 504; all calls here are safe to repeat. */
    private static HttpResponse<String> post(RestServerFixture server, String user, String path, String body)
            throws Exception {
        HttpRequest.Builder request = server.request(user, path)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", "once")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        long end = System.nanoTime() + RETRY.timeout().toNanos();
        HttpResponse<String> response = server.send(request);
        while (Set.of(503, 504).contains(response.statusCode()) && System.nanoTime() < end) {
            Thread.sleep(100);
            response = server.send(request);
        }
        return response;
    }
}
