package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.cli.CommandRun;
import org.chancery.console.workbench.DraftTab;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.processes.StarterServiceTemplate;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Two users release a business registration change for next Monday; a single user cannot. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ReleaseApprovalIT {

    private static final Instant WEDNESDAY = Instant.parse("2026-11-25T02:00:00Z");
    private static final Instant MONDAY_IN_SHANGHAI = Instant.parse("2026-11-29T16:00:00Z");
    private static final ManuallySetClock CLOCK = new ManuallySetClock(WEDNESDAY);

    /** The same in both languages. */
    private static final String REASON = "SAMR 2026/52 §3";

    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    static class ClockConfiguration {
        @Bean
        Clock clock() {
            return CLOCK;
        }
    }

    @BeforeAll
    static void open(@TempDir Path data) {
        console = ConsoleFixture.withFourEyes(ClockConfiguration.class, data);
        ConsoleFixture.awaitWritable(console.bean(Engine.class));
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @AfterEach
    void assertNoPageProblems() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
    }

    /** Creates a draft that changes the id of the step where a case is waiting, and keeps one scenario. */
    private static String createDraft() {
        DraftService drafts = console.bean(Engine.class).service(DraftService.class);
        Actor analyst = RegistrationCaseFixture.actor(console, "analyst");
        ModelRevisionRef.DraftRevision first = new ModelRevisionRef.DraftRevision(
                drafts.createFromVersion(analyst, new ModelRevisionRef.DeployedVersion("est", 1), "Reform 2026"), 1);
        ModelFiles files = drafts.files(analyst, first);
        Map<String, String> renamed = new HashMap<>(files.texts());
        renamed.keySet().removeIf(name -> !name.endsWith(".bpmn") && !name.endsWith(".properties"));
        renamed.replaceAll((name, text) -> text.replaceAll("\\bbankRemedy\\b", "bankAgain"));
        Set<String> others =
                new HashSet<>(files.filterBySuffix(ModelFiles.SCENARIO).keySet());
        others.removeAll(Set.of("usual.scenario", "granted.scenario"));
        drafts.save(analyst, first, renamed, others);
        return first.draft();
    }

    @Test
    void analystProposesAndAColleagueApprovesForNextMonday() throws Exception {
        RegistrationCaseFixture.createRejectedByBank(console);
        String address = DraftTab.APPROVAL.url(createDraft());
        Page analyst = console.openAs("analyst");
        analyst.navigate(address);
        assertThat(analyst.locator("[data-of=scenarios]")).hasAttribute("data-verdict", "GOOD");
        assertThat(analyst.locator("#release-effective")).hasValue("2026-11-30");
        analyst.locator("#release-rule").selectOption("MIGRATE");
        assertThat(analyst.locator("#release-mapping .blocks")).hasCount(1);
        analyst.locator("#release-propose").click();
        assertThat(analyst.locator("#release-ground")).isFocused();
        screens.check(analyst, "proposal-form", "zh-CN");
        analyst.locator("#release-ground").fill(REASON);
        analyst.locator("#map-bankRemedy").selectOption("bankAgain");
        assertThat(analyst.locator("#release-mapping .blocks")).hasCount(0);
        analyst.locator("#release-propose").click();
        assertThat(analyst.locator("#release-bar")).containsText("不能批准");
        assertThat(analyst.locator("#release-approve")).hasCount(0);

        Page colleague = console.openAs("analyst2", "en", ColorScheme.LIGHT, 1280, 800);
        colleague.navigate("workbench");
        colleague.locator("#pending-proposals a").click();
        assertThat(colleague.locator("#release-approve")).hasText("Approve for Monday 30 November 2026");
        assertThat(colleague.locator("[data-of=backtest]")).containsText("No backtest");
        colleague.locator("#release-second-look").click();
        assertThat(colleague.locator(".scenario-summary .scenario-state")).hasAttribute("data-state", "passed");
        assertThat(colleague.locator(".checks")).not().hasAttribute("data-found", "errors");
        screens.check(colleague, "approval", "en");
        colleague.locator("#release-approve").click();
        assertThat(analyst.locator("#release-state")).hasAttribute("data-state", "APPROVED");
        console.closePages();

        CLOCK.set(MONDAY_IN_SHANGHAI);
        Page auditor = console.openAs("auditor");
        auditor.navigate(address);
        assertThat(auditor.locator("#release-progress")).containsText("已迁移 1 件");
        screens.check(auditor, "enacted", "zh-CN");
        assertThat(console.browserErrors).isEmpty();

        assertThat(fetchEffectiveVersion("2026-11-29").path("version").asInt()).isEqualTo(1);
        JsonNode monday = fetchEffectiveVersion("2026-11-30");
        assertThat(monday.path("from").asString()).isEqualTo(MONDAY_IN_SHANGHAI.toString());
        assertThat(monday.path("ground").asString()).isEqualTo(REASON);
        assertThat(monday.path("receipt").asString()).contains(monday.findValuesAsString("sha256"));
    }

    /** Uses a new service, because business registration allows only one pending change at a time. */
    @Test
    void proposalIsWithdrawnReturnedAndRevoked() {
        DraftService drafts = console.bean(Engine.class).service(DraftService.class);
        Actor author = RegistrationCaseFixture.actor(console, "analyst");
        ModelRevisionRef.DraftRevision first = new ModelRevisionRef.DraftRevision(
                drafts.create(
                        author,
                        "stall",
                        "Stall",
                        StarterServiceTemplate.files("stall", "Stall", "amr").texts()),
                1);
        ModelFiles files = drafts.files(author, first);
        Map<String, String> noted =
                Map.of("stall_en.properties", files.texts().get("stall_en.properties") + "\n# 2026\n");
        drafts.save(
                author, first, noted, files.filterBySuffix(ModelFiles.SCENARIO).keySet());
        Page analyst = console.openAs("analyst");
        analyst.navigate(DraftTab.APPROVAL.url(first.draft()));
        Page colleague = console.openAs("analyst2", "en", ColorScheme.LIGHT, 1280, 800);
        colleague.navigate(DraftTab.APPROVAL.url(first.draft()));

        analyst.locator("#release-ground").fill(REASON);
        press(analyst, "propose", "PROPOSED");
        assertThat(colleague.locator("[data-of=changes] p")).hasText(Pattern.compile("^This is a new service\\D+$"));
        press(analyst, "withdraw", "WITHDRAWN");

        press(analyst, "propose", "PROPOSED");
        colleague.reload();
        colleague.locator("#release-return").click();
        assertThat(colleague.locator("#release-reason")).isFocused();
        colleague.locator("#release-reason").fill("The council has not decided yet");
        press(colleague, "return", "RETURNED");
        assertThat(analyst.locator("#release-state")).containsText("The council has not decided yet");

        press(analyst, "propose", "PROPOSED");
        press(colleague, "approve", "APPROVED");
        colleague.locator("#release-reason").fill("The council has put it off");
        press(colleague, "revoke", "REVOKED");
        assertThat(drafts.get(author, first.draft()).state()).isEqualTo(DraftService.State.OPEN);
        assertThat(console.browserErrors).isEmpty();
    }

    @Test
    void packFromTheCommandLineNeedsApprovalAndExportsUnchanged(@TempDir Path directory) throws Exception {
        Path pack = directory.resolve("dog");
        Path copy = directory.resolve("copy");
        CommandRun.of("service", "new", pack.toString(), "--key", "dog", "--title", "养犬登记", "--department", "amr");
        Files.writeString(pack.resolve("README.md"), "# Dog licence\r\n");
        assertThat(service("registrar", "propose", pack, "--reason", REASON).exit())
                .isEqualTo(2);

        Path broken = Files.writeString(pack.resolve("broken.dmn"), "\n<a");
        assertThat(service("analyst", "propose", pack, "--reason", REASON))
                .returns(1, CommandRun::exit)
                .asString()
                .contains("broken.dmn:2: error");
        Files.move(broken, pack.resolve("broken.scenario"));
        assertThat(service("analyst", "propose", pack, "--reason", REASON))
                .returns(2, CommandRun::exit)
                .asString()
                .containsIgnoringCase("scenario");
        Files.delete(pack.resolve("broken.scenario"));
        assertThat(console.bean(Engine.class)
                        .service(DraftService.class)
                        .list(RegistrationCaseFixture.actor(console, "analyst")))
                .noneMatch(draft -> draft.service().equals("dog") && draft.state() == DraftService.State.OPEN);

        CommandRun proposed = service("analyst", "propose", pack, "--reason", REASON);
        assertThat(service("auditor", "export", copy, "--key", "dog").exit())
                .as("not active yet")
                .isEqualTo(2);
        approve(proposed);

        Files.move(pack.resolve("dog-start.form"), pack.resolve("application.form"));
        approve(service("analyst", "propose", pack, "--reason", REASON));
        assertThat(service("auditor", "export", copy, "--key", "dog").text()).contains("dog:2");
        assertThat(contents(copy)).isEqualTo(contents(pack));
    }

    private static CommandRun service(String user, String command, Path pack, String option, String value) {
        return CommandRun.withPassword(
                ConsoleFixture.PASSWORD,
                "service",
                command,
                pack.toString(),
                option,
                value,
                "--user",
                user,
                "--url",
                request("").build().uri().toString());
    }

    private static void approve(CommandRun proposal) {
        assertThat(proposal.exit()).as(proposal.text()).isZero();
        Page colleague = console.openAs("analyst2");
        colleague.navigate(proposal.text()
                .substring(proposal.text().lastIndexOf("workbench/"))
                .strip());
        press(colleague, "approve", "IN_FORCE");
    }

    private static Map<Path, String> contents(Path root) throws IOException {
        Map<Path, String> contents = new HashMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file), Files.readString(file));
            }
        }
        return contents;
    }

    private static void press(Page page, String action, String state) {
        page.locator("#release-" + action).click();
        assertThat(page.locator("#release-state")).hasAttribute("data-state", state);
    }

    private static JsonNode fetchEffectiveVersion(String day) throws Exception {
        HttpResponse<String> response = send(request("api/services/est/in-force?at=" + day));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JsonMapper.builderWithJackson2Defaults().build().readTree(response.body());
    }

    @Test
    void unauthorisedDeploymentIsRejectedEverywhereAndAudited() throws Exception {
        Page clerk = console.openAs("registrar");
        clerk.navigate("workbench");
        assertThat(clerk.locator("h1")).not().hasText("工作台");
        String upload = "--b\r\nContent-Disposition: form-data; name=\"data\"; filename=\"est_en.properties\"\r\n\r\n"
                + "title=Mine\r\n--b--\r\n";
        HttpResponse<String> alone = send(rest("admin", "deployment/create")
                .header("Content-Type", "multipart/form-data; boundary=b")
                .POST(HttpRequest.BodyPublishers.ofString(upload)));
        assertThat(alone.statusCode()).isEqualTo(403);
        assertThat(alone.body()).contains("release.approval-required");
        assertThat(send(rest("registrar", "process-definition/key/est").DELETE())
                        .statusCode())
                .isEqualTo(403);

        Page auditor = console.openAs("auditor", "en", ColorScheme.LIGHT, 1280, 800);
        auditor.navigate("in-force?service=est");
        assertThat(auditor.locator("[data-way=SCREEN]")).containsText("Wang Min");
        assertThat(auditor.locator("[data-way=REST]")).hasCount(2);
        screens.check(auditor, "in-force", "en");
        auditor.locator("#in-force-day").fill("2020-01-01");
        auditor.locator("#in-force-ask").click();
        assertThat(auditor.locator(".screen .notice")).containsText("No version was in force then");
        console.browserErrors.clear(); // expected: the clerk's not-found page
    }

    private static HttpRequest.Builder rest(String person, String path) {
        byte[] credentials = (person + ":" + ConsoleFixture.PASSWORD).getBytes(StandardCharsets.UTF_8);
        return request("engine-rest/" + path)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(console.address() + path));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
