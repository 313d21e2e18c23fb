package org.chancery.distribution;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.chancery.cli.ChanceryCommand;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.console.SharedChromium;
import org.chancery.console.account.DemoCredentials;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.testkit.OneClusterAtATime;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestJvm;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code demo consortium} as a user would: four organisations register a company, although one of them lies. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.CLUSTER)
@ExtendWith(OneClusterAtATime.class)
class ConsortiumDemoIT {

    private static final List<String> MEMBERS = List.of("city-hall", "market", "tax", "social-security");
    private static final Map<String, String> MEMBER_BY_CLERK = Map.of(
            "seal", "market",
            "tax", "tax",
            "social", "social-security",
            "medical", "social-security",
            "fund", "social-security",
            "bank", "city-hall");

    private final int port = FederationIT.findFreePorts(MEMBERS.size() + 1);
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    @AutoClose
    private final SharedChromium browser = new SharedChromium();

    @Test
    void fourOrganisationsRegisterACompanyAlthoughOneLies(@TempDir Path directory) throws Exception {
        List<String> command = TestJvm.command(ChanceryCommand.class);
        command.addAll(List.of("demo", "consortium", "--port=" + port, "--data=" + directory.resolve("demo")));
        Path output = Path.of("target", "consortium-demo.log");
        Process demo = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            await(
                    Duration.ofMinutes(8),
                    () -> assertThat(Files.readString(output))
                            .contains("Four organisations are ready", "A new roster is in force from"));
            await(Duration.ofMinutes(2), this::apply);
            complete("market", "registrar", Map.of("registrarDecision", "grant"));
            assertThat(send("tax", "registrar", "task", Optional.empty()).statusCode())
                    .as("another organisation's clerk")
                    .isEqualTo(401);

            lie();
            RegistrationCaseFixture.APPROVALS.forEach(
                    (clerk, values) -> complete(MEMBER_BY_CLERK.get(clerk), clerk, values));

            await(
                    Duration.ofMinutes(2),
                    () -> assertThat(call(
                                            "city-hall",
                                            "auditor",
                                            "history/process-instance?processDefinitionKey=est",
                                            Optional.empty())
                                    .findValuesAsString("state"))
                            .containsExactly("COMPLETED"));
            checkLedgerPage();
            assertThat(Files.readString(output).lines().filter(line -> line.contains(" ERROR ")))
                    .isNotEmpty()
                    .allMatch(line -> line.contains("Rejected an invalid record"));
            assertThat(screens.findings()).isEmpty();
        } finally {
            FederationIT.stop(demo);
        }
    }

    private void apply() {
        call(
                "city-hall",
                "founder",
                "process-definition/key/est/start",
                Optional.of(RegistrationCaseFixture.application(RegistrationCaseFixture.COMPANY)));
    }

    private void complete(String member, String clerk, Map<String, Object> values) {
        await(Duration.ofMinutes(1), () -> {
            JsonNode tasks = call(
                    "city-hall",
                    "auditor",
                    "task?candidateGroup=" + DemoAccounts.user(clerk).organisation(),
                    Optional.empty());
            assertThat(tasks).isNotEmpty();
            call(member, clerk, "task/" + tasks.at("/0/id").asString() + "/complete", Optional.of(values));
        });
    }

    private void lie() {
        Page page = signIn("tax", "tax", "en", 1280);
        page.getByText("Lie", new Page.GetByTextOptions().setExact(true)).click();
        page.getByText("Lie to the others").click();
        page.getByText("The lie was rejected").waitFor();
        screens.check(page, "consortium-lie", "en");
    }

    private void checkLedgerPage() {
        Page auditor = signIn("city-hall", "auditor", "en", 1280);
        auditor.navigate("ledger");
        assertThat(auditor.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText("May not lead")))
                .containsText("tax.localhost");
        assertThat(auditor.getByText("has signed something else")).isVisible();
        screens.check(auditor, "consortium-ledger", "en");

        Page registrar = signIn("market", "registrar", "zh-CN", 390);
        registrar.navigate("ledger");
        assertThat(registrar.getByText("不得任领导者")).isVisible();
        screens.check(registrar, "consortium-ledger", "zh-CN");
    }

    private Page signIn(String member, String user, String language, int width) {
        Page page = browser.newPage(new Browser.NewPageOptions()
                .setBaseURL("http://%s.localhost:%d/".formatted(member, portOf(member)))
                .setLocale(language)
                .setViewportSize(width, 800));
        page.setDefaultTimeout(60_000);
        page.navigate("login");
        Locator persona = page.locator(".personas button[value=" + user + "]");
        persona.waitFor();
        screens.check(page, "consortium-login-" + member, language);
        persona.click();
        page.locator(".persona-switch").waitFor();
        return page;
    }

    private int portOf(String member) {
        return port + 1 + MEMBERS.indexOf(member);
    }

    private JsonNode call(String member, String user, String path, Optional<Map<String, Object>> form) {
        HttpResponse<String> response = send(member, user, path, form);
        assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
        return JsonCodec.parse(response.body());
    }

    private HttpResponse<String> send(String member, String user, String path, Optional<Map<String, Object>> form) {
        HttpRequest.Builder request = FederationIT.request(portOf(member), user, "/engine-rest/" + path);
        form.ifPresent(values -> {
            Map<String, Object> variables = new TreeMap<>();
            values.forEach((field, value) -> variables.put(field, Map.of("value", value)));
            request.headers("Content-Type", "application/json", "Idempotency-Key", "consortium-" + user)
                    .header("Chancery-Second-Factor", DemoCredentials.SECOND_FACTOR)
                    .POST(HttpRequest.BodyPublishers.ofString(JsonCodec.write(Map.of("variables", variables))));
        });
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private static void await(Duration timeout, ThrowingRunnable assertion) {
        Awaitility.await().atMost(timeout).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }
}
