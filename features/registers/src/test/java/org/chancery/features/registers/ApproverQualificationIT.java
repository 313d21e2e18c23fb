package org.chancery.features.registers;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.registers.StaffTrainingFixture.CERTIFICATES;
import static org.chancery.features.registers.StaffTrainingFixture.TRAINER;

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
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.cli.ChanceryCommand;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.console.workbench.DraftTab;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.ReleaseService.Release;
import org.chancery.processes.StarterServiceTemplate;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.TestJvm;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tries every entry point of an application that requires the certificate, and has direct deployment switched on. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ApproverQualificationIT {

    private static ConsoleFixture console;
    private static StaffTrainingFixture training;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    static class NoOverrides {}

    @BeforeAll
    static void start(@TempDir Path data) {
        console = ConsoleFixture.with(NoOverrides.class, data, Map.of("chancery.approver-certificate", CERTIFICATES));
        ConsoleFixture.awaitWritable(console.bean(Engine.class));
        training = new StaffTrainingFixture(console.bean(Engine.class));
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    @AfterEach
    void nothingWentWrong() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @Test
    void traineeApprovesInTheConsoleOnlyWhileCertified() {
        Actor trainee = DemoAccounts.user("trainee").actor();
        Release first = training.propose(Optional.empty());
        Release second = training.propose(Optional.empty());
        Page page = console.openAs("trainee", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(DraftTab.APPROVAL.url(first.draft()));
        assertThat(page.locator("#release-bar")).containsText("you need a valid certificate");
        assertThat(page.locator("#release-approve")).hasCount(0);

        takeCourse(page, trainee);

        page.navigate(DraftTab.APPROVAL.url(first.draft()));
        page.locator("#release-approve").click();
        assertThat(page.locator("#release-state")).hasAttribute("data-state", "IN_FORCE");

        page.navigate(DraftTab.APPROVAL.url(second.draft()));
        page.locator("#release-approve").waitFor();
        training.revoke(trainee);
        page.locator("#release-approve").click();
        assertThat(page.locator(".notice-problem")).containsText("you need a valid certificate");
        assertThat(training.isActive(second)).isFalse();
    }

    private void takeCourse(Page page, Actor trainee) {
        page.navigate("apply/form/staff-training");
        page.getByLabel("I have not used it").check();
        page.locator(".wizard > .primary").click();
        page.locator(".answers section").first().waitFor();
        page.locator(".wizard > .primary").click();
        String number = page.locator(".confirmation .case-number").textContent();
        training.complete(TRAINER, number, Map.of("admission", "lessons"));

        for (int lesson = 1; lesson <= 3; lesson++) {
            openTask(page, trainee, number);
            page.getByLabel("I have read this lesson").check();
            screens.check(page, "training-lesson-" + lesson, "en");
            completeTask(page);
        }
        training.createDraft(trainee, StaffTrainingFixture.STARTER);
        submitLab(page, trainee, number);
        training.createDraft(trainee, StaffTrainingFixture.solution());
        submitLab(page, trainee, number);

        openTask(page, trainee, number);
        StaffTrainingFixture.ANSWERS.forEach((question, answer) -> page.locator("input[id*=c-" + question + "]")
                .nth("abc".indexOf(answer.toString()))
                .check());
        screens.check(page, "training-exam", "en");
        completeTask(page);
        training.complete(TRAINER, number, Map.of("decision", "grant"));
    }

    private void submitLab(Page page, Actor trainee, String number) {
        openTask(page, trainee, number);
        page.getByLabel("My draft is ready to be graded").check();
        screens.check(page, "training-lab", "en");
        completeTask(page);
        training.awaitTask(trainee, number);
    }

    private static void openTask(Page page, Actor trainee, String number) {
        page.navigate("inbox?task=" + training.awaitTask(trainee, number).id());
    }

    private static void completeTask(Page page) {
        page.locator(".form-panel > .primary").click();
        page.locator(".notice-done").waitFor();
    }

    @Test
    void commandLineAndPackApiOnlyPropose(@TempDir Path pack) throws IOException, InterruptedException {
        for (var file :
                StarterServiceTemplate.files("dog", "Dogs", "amr").resources().entrySet()) {
            Files.write(pack.resolve(file.getKey()), file.getValue());
        }
        List<String> command = TestJvm.command(ChanceryCommand.class);
        command.addAll(List.of("service", "propose", pack.toString(), "--reason", "A new bylaw"));
        command.addAll(List.of("--user", "analyst", "--url", console.address()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("CHANCERY_PASSWORD", ConsoleFixture.PASSWORD);

        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        Page administrator = console.openAs("admin");
        administrator.navigate(
                output.substring(output.lastIndexOf("workbench/")).strip());
        assertThat(administrator.locator("#release-bar")).containsText("有效证书");
        assertThat(training.releases().periods("dog")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "analyst, POST, deployment/create, release.approval-required",
        "admin, POST, deployment/create, release.approval-required",
        "registrar, POST, deployment/create, rest.role",
        "admin, POST, deployment/any/redeploy, rest.not-offered",
        "admin, DELETE, deployment/any, rest.delete",
        "admin, DELETE, process-definition/key/staff-training, rest.delete"
    })
    void engineRestChangesNoModel(String user, String method, String path, String code)
            throws IOException, InterruptedException {
        String upload = "--b\r\nContent-Disposition: form-data; name=\"data\"; filename=\"est_en.properties\"\r\n\r\n"
                + "title=Mine\r\n--b--\r\n";
        boolean multipart = path.equals("deployment/create");
        byte[] credentials = (user + ":" + ConsoleFixture.PASSWORD).getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(URI.create(console.address() + "engine-rest/" + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials))
                .header("Content-Type", multipart ? "multipart/form-data; boundary=b" : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(multipart ? upload : "{}"))
                .build();

        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());

            assertThat(response.statusCode()).isEqualTo(403);
            assertThat(response.body()).contains(code);
        }
    }
}
