package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.chancery.cli.CommandRun;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.testkit.OneClusterAtATime;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests {@code ./chancery cluster 3}: the leader fails while users are working, and two administrators add and remove a
 * node.
 */
@Requires({Tool.CHROMIUM, Tool.PROCFS})
@Tag(Suite.CLUSTER)
@ExtendWith(OneClusterAtATime.class)
class ClusterIT {

    private static final Path SCREENSHOTS = Path.of("target", "screens");
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final JsonMapper JSON = new JsonMapper();

    /** Allows for a machine that is running the surviving nodes while it restarts the killed one. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The text of the field that still has the focus. */
    private static final String UNFINISHED = "示范路88号三层";

    /** Records any error shown to the user, across page reloads. */
    private static final String ERROR_OBSERVER = """
            new MutationObserver(() => {
              const error = document.querySelector('.v-system-error, .notice-problem, .error-summary');
              if (error) sessionStorage.setItem('seen', error.textContent);
            }).observe(document, { childList: true, subtree: true });
            """;

    @TempDir
    static Path data;

    private static LocalClusterFixture cluster;
    private static ClusterLeadershipFixture leadership;

    /** Connects through the load balancer. */
    private static ConsoleFixture console;

    /** Connects to node 2. */
    private static ConsoleFixture second;

    @BeforeAll
    static void open() throws IOException {
        cluster = new LocalClusterFixture(data, 3);
        leadership = new ClusterLeadershipFixture(cluster, HTTP);
        console = ConsoleFixture.connectTo(cluster.port);
        second = ConsoleFixture.connectTo(cluster.port + 2);
    }

    @AfterAll
    static void close() throws Exception {
        Stream.of(console, second).filter(Objects::nonNull).forEach(ConsoleFixture::close);
        cluster.close();
        System.out.println("ClusterIT: " + cluster.readOutput("cluster"));
    }

    /** Each step uses the cases and the members that the earlier steps left. */
    @Test
    void clusterSurvivesLeaderLossAndChangesMembers() throws Exception {
        checkFailoverKeepsInputWithoutErrors();
        checkReadAfterWriteAcrossStandbys();
        checkLongPollingAcrossStandbys();
        addNodeWithTwoApprovals();
        declineByCliAndConfirmRemovalInConsole();
    }

    /** One leader failure covers two cases: a user typing on the leader, and another submitting on a standby. */
    private void checkFailoverKeepsInputWithoutErrors() throws Exception {
        leadership.moveTo(1); // the node that the load balancer routes to first
        Page atLeader = fillApplication(console, "乌鲁木齐云杉软件有限公司");
        Page atStandby = fillApplication(second, "乌鲁木齐红柳软件有限公司");
        FormJsPage sent = new FormJsPage(atStandby);
        atLeader.getByLabel("修改：住所").click();
        new FormJsPage(atLeader).text("address", UNFINISHED);
        atLeader.waitForFunction( // form-js reports a text change after a 0.3 s debounce
                "text => Object.values(sessionStorage).some(kept => kept.includes(text))", UNFINISHED);
        screenshot(atLeader, "failover-1-typed");

        leadership.moveTo(1); // there may have been an election since
        assertThat(atLeader.evaluate("window.before"))
                .as("only the death of its node loads the page anew")
                .isEqualTo(true);
        assertThat(atLeader.locator(":focus")).hasValue(UNFINISHED);
        cluster.signal(1, "STOP"); // so that it cannot respond to the submission before it is killed
        try {
            sent.submit();
        } finally {
            cluster.kill(1);
        }
        long killed = System.nanoTime();

        awaitSubmitted(atStandby);
        System.out.printf("ClusterIT: filed at a standby after %.1f s%n", (System.nanoTime() - killed) / 1e9);
        assertThat(atStandby.evaluate("window.before")).as("its page stayed").isEqualTo(true);

        awaitFormRestored(atLeader);
        System.out.printf("ClusterIT: the page was back within %.1f s%n", (System.nanoTime() - killed) / 1e9);
        screenshot(atLeader, "failover-2-back");
        FormJsPage restored = new FormJsPage(atLeader); // a browser does not keep files across a reload
        restored.attach("premisesProof")
                .next()
                .next()
                .next()
                .next()
                .attach("articles")
                .review()
                .submit();
        awaitSubmitted(atLeader);
        screenshot(atLeader, "failover-3-filed");
    }

    /** Returns a page with the founder's application ready to submit and the error observer installed. */
    private static Page fillApplication(ConsoleFixture at, String company) {
        Page founder = at.openAs("founder");
        founder.addInitScript(ERROR_OBSERVER);
        founder.navigate("apply/form/est");
        BusinessRegistrationBrowserIT.fill(new FormJsPage(founder), company);
        founder.evaluate("window.before = true");
        return founder;
    }

    private static void awaitFormRestored(Page founder) {
        founder.waitForFunction(
                "() => !window.before && document.querySelector('chancery-form form')",
                null,
                new Page.WaitForFunctionOptions().setTimeout(FAILOVER_TIMEOUT.toMillis()));
        assertThat(founder).hasURL(console.address() + "apply/form/est?step=3");
        assertThat(founder.locator("chancery-form > .hint")).containsText("已恢复");
        assertThat(founder.locator(".who-name")).hasText("陈思远");
        assertThat(founder.locator("input[id*=c-companyName]")).hasValue("乌鲁木齐云杉软件有限公司");
        assertThat(founder.locator("input[id*=c-shareholderName]")).hasValue("陈思远");
        assertThat(founder.locator("input[id$=c-address]")).hasValue(UNFINISHED);
    }

    /** Also asserts that no error was shown and that no input remains in browser storage. */
    private static void awaitSubmitted(Page founder) {
        founder.waitForFunction(
                "() => document.querySelector('.confirmation .case-number') || sessionStorage.getItem('seen')");
        assertThat(founder.evaluate("sessionStorage.getItem('seen')")).isNull();
        assertThat(founder.locator(".confirmation .case-number")).isVisible();
        assertThat(founder.evaluate("Object.keys(sessionStorage).filter(key => key.startsWith('chancery.')).length"))
                .isEqualTo(0);
    }

    /** Uses a task from a case submitted in the previous step. */
    private void checkReadAfterWriteAcrossStandbys() throws Exception {
        cluster.awaitNode(1);
        List<Integer> standbys = leadership.standbys();
        String task = "/task/" + awaitFreeTask(standbys.getFirst());
        assertThat(cluster.readOutput("cluster")).doesNotContain("example cases");

        HttpResponse<String> claimed = sendWithRetry(post(standbys.getFirst(), "registrar", task + "/claim", "{}"));
        String entry = claimed.headers()
                .firstValue("Chancery-Leaf")
                .or(() -> claimed.headers().firstValue("Chancery-Shows")) // a repeated claim writes nothing
                .orElseThrow();
        HttpResponse<String> read =
                sendWithRetry(rest(standbys.getLast(), "admin", task).header("Chancery-After", entry));

        assertThat(JSON.readTree(read.body()).hasNonNull("assignee"))
                .as(read.body())
                .isTrue();
    }

    /** Both polls last longer than a standby waits for a response before it rechecks leadership. */
    private void checkLongPollingAcrossStandbys() throws Exception {
        cluster.awaitNode(1);
        List<Integer> standbys = leadership.standbys();
        int node = standbys.getFirst();
        String part = "--b\r\nContent-Disposition: form-data; name=\"%1$s\"; filename=\"%1$s\"\r\n\r\n%2$s\r\n";
        String model = part.formatted("polled.bpmn", ExternalTaskClientsIT.BPMN)
                + part.formatted("polled.form", ExternalTaskClientsIT.FORM)
                + "--b\r\nContent-Disposition: form-data; name=\"deployment-name\"\r\n\r\npay\r\n--b--\r\n";
        sendWithRetry(rest(node, "analyst", "/deployment/create")
                .header("Content-Type", "multipart/form-data; boundary=b")
                .POST(HttpRequest.BodyPublishers.ofString(model.replace("CLIENT", "polled"))));
        FutureTask<JsonNode> work = new FutureTask<>(() -> {
            JsonNode found;
            do {
                found = fetchAndLock(node, "it-polled", 30_000);
            } while (found.isEmpty());
            return found.get(0);
        });
        Thread.startVirtualThread(work);
        try {
            long start = System.nanoTime();
            assertThat(fetchAndLock(node, "it-idle", 4_500).isEmpty()).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(4_400));

            String values = "{\"variables\":{\"company\":{\"value\":\"Altai\",\"type\":\"String\"}}}";
            sendWithRetry(post(standbys.getLast(), "founder", "/process-definition/key/polled/start", values)
                    .header("Idempotency-Key", "polled"));

            JsonNode task = work.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            assertThat(task.at("/variables/company/value").asString()).isEqualTo("Altai");
            assertThat(task.path("workerId").asString()).contains("patient");
        } finally {
            work.cancel(true);
        }
    }

    /** Uses a short lock, since the response may be lost in an election. */
    private static JsonNode fetchAndLock(int node, String topic, int millis) throws Exception {
        String body = """
                {"workerId":"patient","maxTasks":1,"asyncResponseTimeout":%d,
                 "topics":[{"topicName":"%s","lockDuration":10000}]}""".formatted(millis, topic);
        return JSON.readTree(sendWithRetry(post(node, DemoAccounts.WORKER, "/external-task/fetchAndLock", body))
                .body());
    }

    private static HttpRequest.Builder post(int node, String person, String path, String json) {
        return rest(node, person, path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json));
    }

    private static String awaitFreeTask(int node) throws Exception {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            JsonNode tasks = JSON.readTree(
                    sendWithRetry(rest(node, "admin", "/task?unassigned=true")).body());
            if (!tasks.isEmpty()) {
                return tasks.get(0).path("id").asString();
            }
            assertThat(System.nanoTime()).as("time until there is a task").isLessThan(end);
            Thread.sleep(200);
        }
    }

    private static HttpRequest.Builder rest(int node, String person, String path) {
        byte[] credentials = (person + ":" + ConsoleFixture.PASSWORD).getBytes(StandardCharsets.UTF_8);
        return HttpRequest.newBuilder(cluster.address(node, "/engine-rest" + path))
                .timeout(TIMEOUT)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
    }

    /** Retries only when the node's status code calls for it, as during an election. */
    private static HttpResponse<String> sendWithRetry(HttpRequest.Builder request) throws Exception {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (!List.of(503, 504).contains(response.statusCode()) || System.nanoTime() > end) {
                assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
                return response;
            }
            Thread.sleep(200);
        }
    }

    /** One administrator uses the console on node 1, the other the CLI against node 2. */
    private void addNodeWithTwoApprovals() throws Exception {
        cluster.awaitNode(1);
        Path fourth = data.resolve("node-4");
        Process join = cluster.start(
                "join",
                Map.of("LC_ALL", "en_US.UTF-8"),
                "join",
                "--data=" + fourth,
                "--cluster=" + cluster.node(2).resolve("cluster"),
                "--address=127.0.0.1:" + (cluster.port + 5));
        String line = cluster.awaitLine("join", "add voter-4 ");

        ScreenChecker screens = new ScreenChecker(SCREENSHOTS);
        try (ConsoleFixture first = ConsoleFixture.connectTo(cluster.port + 1)) {
            Page admin = first.openAs("admin");
            admin.navigate("nodes");
            assertThat(admin.locator(".peer-leader")).hasCount(1);
            assertThat(admin.locator(".peer-follower")).hasCount(2);
            admin.locator("#node-line").fill(line);
            admin.locator("#node-password").fill("not it");
            admin.locator("button.primary").last().click();
            assertThat(admin.locator(".notice-problem")).containsText("密码不正确");
            admin.locator("#node-password").fill(ConsoleFixture.PASSWORD);
            admin.locator("button.primary").last().click();
            assertThat(admin.locator(".notice-done")).isVisible();
            assertThat(admin.locator(".finding")).containsText("voter-4");
            screens.check(admin, "nodes-proposed", "zh-CN");

            Process confirm = cluster.start(
                    "confirm",
                    Map.of("CHANCERY_PASSWORD", ConsoleFixture.PASSWORD),
                    "nodes",
                    "--url=http://127.0.0.1:" + (cluster.port + 2),
                    "--user=admin2",
                    "confirm",
                    "1");
            assertThat(confirm.waitFor()).as(cluster.readOutput("confirm")).isZero();
            assertThat(join.waitFor()).as(cluster.readOutput("join")).isZero();
            cluster.startNode(4, fourth);
            assertThat(admin.getByText("跟随者")).hasCount(3); // and none is still joining
            Page auditor = first.openAs("auditor", "en", ColorScheme.LIGHT, 1280, 800);
            auditor.navigate("nodes");
            assertThat(auditor.locator(".peer-follower")).hasCount(3);
            screens.check(auditor, "nodes-confirmed", "en");
            assertThat(first.browserErrors).isEmpty();
        }
        try (ConsoleFixture newest = ConsoleFixture.connectTo(cluster.port + 4)) {
            Page other = newest.openAs("admin2"); // the account also exists on the new node
            other.navigate("nodes");
            assertThat(other.locator(".finding")).containsText("voter-4");
        }
        assertThat(screens.findings()).isEmpty();
    }

    /** Uses the console on node 2 and the CLI against node 1, to change the node added in the previous step. */
    private void declineByCliAndConfirmRemovalInConsole() {
        Page admin = second.openAs("admin");
        admin.navigate("nodes");
        Locator nodes = admin.locator(".tag[class*=peer-]");
        assertThat(nodes).hasCount(4);

        admin.locator("#node-other").selectOption("role voter-4 standby");
        admin.locator("#node-password").fill(ConsoleFixture.PASSWORD);
        admin.locator("button.primary").last().click();
        assertThat(membershipChange(admin, 2)).containsText("voter-4 改为备用节点");
        assertThat(runNodesCommand("decline", "2")).contains("Change 2 is declined.");
        assertThat(membershipChange(admin, 2)).containsText("已否决");

        assertThat(runNodesCommand("propose", "remove voter-4")).contains("Change 3 is proposed.");
        assertThat(runNodesCommand("list"))
                .containsPattern("(?m)^voter-4  127.0.0.1:" + (cluster.port + 5) + "  votes  \\w{64}  engine$")
                .containsSubsequence(
                        "Change 3, proposed at voter-1: waiting for a second administrator",
                        "remove voter-4",
                        "Change 2, proposed at voter-2: declined",
                        "role voter-4 standby",
                        "Change 1, proposed at voter-1: carried out");

        Locator removal = membershipChange(admin, 3);
        assertThat(removal).containsText("移除 voter-4");
        removal.locator("input[type=password]").fill(ConsoleFixture.PASSWORD);
        removal.locator("button.primary").click();
        assertThat(removal).containsText("已执行");
        assertThat(nodes).hasCount(3);
        assertThat(admin.getByText("127.0.0.1:" + (cluster.port + 5), new Page.GetByTextOptions().setExact(true)))
                .hasCount(0);
    }

    private static Locator membershipChange(Page page, int number) {
        return page.locator(".finding").filter(new Locator.FilterOptions().setHasText("提议 " + number + "："));
    }

    /**
     * Runs {@code ./chancery nodes} as the second administrator against node 1, asserts success and returns the output.
     */
    private static String runNodesCommand(String... arguments) {
        CommandRun run =
                CommandRun.nodes(cluster.address(1, "").toString(), "admin2", ConsoleFixture.PASSWORD, arguments);
        assertThat(run.exit()).as(run.text()).isZero();
        return run.text();
    }

    private static void screenshot(Page page, String name) {
        page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(SCREENSHOTS.resolve(name + ".png")));
    }
}
