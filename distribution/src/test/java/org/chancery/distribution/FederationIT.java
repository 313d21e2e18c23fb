package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.chancery.cli.ChanceryCommand;
import org.chancery.console.account.DemoCredentials;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.ledger.raft.membership.LoopbackPorts;
import org.chancery.testkit.OneClusterAtATime;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestJvm;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code demo federation} as a user would, and follows one exchange through both deployments. */
@Tag(Suite.CLUSTER)
@ExtendWith(OneClusterAtATime.class)
class FederationIT {

    private static final Map<String, String> CLAIM = Map.of(
            "claimKind",
            "withdrawal",
            "useOfMoney",
            "buy",
            "amount",
            "60000.00",
            "memberName",
            "陈思远",
            "citizenId",
            "650102199003074516",
            "fundAccount",
            "500100000001",
            "unitNumber",
            "500103001001GB00700F00010001",
            "authorisation",
            "given");

    private final int port = findFreePorts(2);
    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void cityHallGetsTheMarriageStatusFromCivilAffairsAndBothLogsAgree(@TempDir Path directory) throws Exception {
        List<String> command = TestJvm.command(ChanceryCommand.class);
        command.addAll(List.of("demo", "federation", "2", "--port=" + port, "--data=" + directory));
        Path output = directory.resolve("output");
        Process federation = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await().untilAsserted(() -> assertThat(Files.readString(output))
                    .contains(
                            "2 deployments are ready",
                            "the issuer city-hall",
                            "the issuer civil-affairs",
                            "the peer city-hall",
                            "the peer civil-affairs"));
            String issuer = send(request(port, "founder", "/.well-known/jwt-vc-issuer"))
                    .path("issuer")
                    .asString();
            assertThat(Files.readString(output))
                    .as("wallets return to the address at which users sign in")
                    .contains(" " + issuer + "/");
            assertThat(Files.readString(directory.resolve("city-hall/log.vkey")))
                    .isNotEqualTo(Files.readString(directory.resolve("civil-affairs/log.vkey")));

            await().untilAsserted(() -> submit("founder", "process-definition/key/provident-fund/start", CLAIM));

            await().untilAsserted(
                            () -> assertThat(reconcile(port, "civil-affairs")).isEqualTo(1));
            assertThat(reconcile(port + 1, "city-hall")).isEqualTo(1);
            String id = Stream.of(today, today.plusDays(1))
                    .flatMap(day -> send(request(port + 1, "peer-city-hall", "/api/exchange/records?day=" + day))
                            .findValuesAsString("id")
                            .stream())
                    .findFirst()
                    .orElseThrow();
            JsonNode evidence = send(request(port, "auditor", "/api/exchange/endpoints/civil-affairs/evidence/" + id));
            assertThat(evidence.path("content").toString())
                    .as("what the auditor sees of the answer")
                    .isEqualTo("{}");
            assertThat(evidence.at("/exchange/state").asString()).isEqualTo("ANSWERED");
            assertThat(evidence.path("peerReceipt").asString())
                    .contains(evidence.at("/exchange/response").asString());
            assertThat(evidence.path("peerReceipt").asString()).contains("civil-affairs.chancery.local/main");
        } finally {
            stop(federation);
        }
    }

    static void stop(Process demo) throws InterruptedException {
        List<ProcessHandle> nodes = demo.descendants().toList();
        demo.destroy();
        if (!demo.waitFor(1, TimeUnit.MINUTES)) {
            nodes.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void submit(String user, String path, Map<String, String> form) {
        Map<String, Object> variables = new TreeMap<>();
        form.forEach((field, value) -> variables.put(field, Map.of("value", value)));
        send(request(port, user, "/engine-rest/" + path)
                .headers("Content-Type", "application/json", "Idempotency-Key", "federation-" + user)
                .header("Chancery-Second-Factor", DemoCredentials.SECOND_FACTOR)
                .POST(HttpRequest.BodyPublishers.ofString(JsonCodec.write(Map.of("variables", variables)))));
    }

    /** Returns the number of exchanges, none of which may differ. The test may run across midnight. */
    private int reconcile(int at, String peer) {
        List<JsonNode> days = Stream.of(today, today.plusDays(1))
                .map(day -> send(request(at, "auditor", "/api/exchange/endpoints/" + peer + "/differences?day=" + day)))
                .toList();
        assertThat(days).allSatisfy(day -> assertThat(day.get("differences")).isEmpty());
        return days.stream().mapToInt(day -> day.get("compared").asInt()).sum();
    }

    static HttpRequest.Builder request(int at, String user, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + at + path))
                .header(
                        "Authorization",
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString(
                                                (user + ":" + DemoAccounts.PASSWORD).getBytes(StandardCharsets.UTF_8)));
    }

    private JsonNode send(HttpRequest.Builder request) {
        HttpResponse<String> response = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
        return JsonCodec.parse(response.body());
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(1));
    }

    /** Returns the first of this many consecutive ports. */
    static int findFreePorts(int count) {
        return ThreadLocalRandom.current()
                .ints(17_000, 17_900)
                .filter(first ->
                        IntStream.range(first, first + count).allMatch(each -> LoopbackPorts.isFree("127.0.0.1", each)))
                .findFirst()
                .orElseThrow();
    }
}
