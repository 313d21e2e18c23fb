package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.chancery.cli.CommandRun;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.KeystoreSecret;
import org.chancery.ledger.node.LedgerNode;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.startup.DataDirectory;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts the application as a log-only node, with one other of the three voters running. */
@Tag(Suite.CLUSTER)
class LogOnlyStartIT {

    private static final String ORIGIN = "chancery.local/main";
    private static final String SECRET = "a keystore secret only for this test";

    @TempDir
    private Path temp;

    private String address;

    @Test
    void votesSaysWhatItIsAndHasNoDatabase() throws Exception {
        Path data = createCluster();
        CompletableFuture<LedgerNode> other = CompletableFuture.supplyAsync(
                () -> LedgerNode.start(
                        new LedgerNodeConfig(ORIGIN, temp.resolve("node-1"), List.of(), Duration.ofSeconds(4), 0)),
                Thread.ofPlatform()::start);
        try (ConfigurableApplicationContext node = Application.node()
                .run("--server.port=0", "--chancery.data=" + data, "--chancery.keystore.secret=" + SECRET)) {
            address = "http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port");
            try (LedgerNode first = other.join()) {
                awaitResponse("/actuator/health", 200, "UP");
                awaitResponse("/actuator/health/readiness", 503, "LOG_ONLY");
            }
            awaitResponse("/actuator/health", 503, "OUT_OF_SERVICE");
            assertThat(get("/actuator/health/liveness", "Accept", "*/*").statusCode())
                    .isEqualTo(200);
            assertThat(get("/actuator/prometheus", "Accept", "*/*").statusCode())
                    .isEqualTo(401);
            String token = Files.readString(data.resolve("node.token")).strip();
            assertThat(get("/actuator/prometheus", "Authorization", "Bearer " + token)
                            .body())
                    .contains("chancery_disk_free_bytes");
            assertThat(get("/", "Accept", "text/html").body()).startsWith("本节点为仅账本节点");
            assertRejected(2, CommandRun.shards(address, "any", "list"));
        }
        String secret = "--set=chancery.keystore.secret=" + SECRET;
        assertRejected(2, CommandRun.of("audit", secret, "--data", data.toString()));
        assertRejected(2, CommandRun.of("repair", secret, "--data", data.toString(), "--reason", "a trial"));
        assertThat(data.resolve("engine")).doesNotExist();
    }

    private static void assertRejected(int exit, CommandRun run) {
        assertThat(run.text()).contains("a log-only node");
        assertThat(run.exit()).isEqualTo(exit);
    }

    /** @return the third node's directory, with the line that the membership change would add to its member list */
    private Path createCluster() throws IOException {
        KeystoreSecret.of(SECRET).applyTo(temp);
        ClusterSetup.bootstrap(
                ORIGIN, List.of(createMember(1), createMember(2), createMember(3)), SigningConfig.ED25519_ONLY);
        Files.writeString(temp.resolve("node-3/cluster"), "log-only voter-3\n", StandardOpenOption.APPEND);
        return temp.resolve("node-3");
    }

    private ClusterSetup.NodeSpec createMember(int node) throws IOException {
        Path directory = temp.resolve("node-" + node);
        DataDirectory.acquire(directory).close(); // creates it with owner-only permissions
        return new ClusterSetup.NodeSpec(directory, "127.0.0.1", PortAllocator.next());
    }

    /** Polls, because there is no quorum during an election. */
    private void awaitResponse(String path, int code, String status) throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        HttpResponse<String> response = get(path, "Accept", "*/*");
        while (!response.body().contains(status)) {
            assertThat(System.nanoTime()).as(path + " says " + response.body()).isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(100);
            response = get(path, "Accept", "*/*");
        }
        assertThat(response.statusCode()).isEqualTo(code);
    }

    private HttpResponse<String> get(String path, String header, String value)
            throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create(address + path))
                            .headers(header, value, "Accept-Language", "zh-CN")
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }
}
