package org.chancery.features.registers;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.chancery.console.BrowserRetry;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the land register's documents from the guide, through the form, to the examiner's checklist. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class DocumentChecklistIT {

    private static ConsoleFixture console;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void start(@TempDir Path data) {
        console = new ConsoleFixture(data);
        ConsoleFixture.awaitWritable(console.bean(Engine.class));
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
    void guideSaysWhichDocumentsDependOnTheAnswers() {
        Page page = openAsApplicant("services/land-registration", "en");
        assertThat(page.locator("section:has(h2:text('Documents to upload')) li"))
                .hasText(new String[] {"Proof of title", "Cadastral survey"});

        page.navigate("services/land-mortgage");
        assertThat(page.locator("main")).containsText("Only in some cases: Mortgage contract");
        screens.check(page, "guide-documents", "en");
    }

    @Test
    void formNeedsOnlyTheDocumentOfTheChosenAction() {
        Page page = openAsApplicant("apply/form/land-mortgage", "en");
        page.locator("input[id*=c-mortgageAction]").last().check();
        proceed(page);
        assertThat(page.locator(".error-summary")).containsText("consent to the discharge");
        assertThat(page.locator(".wizard")).not().containsText("Mortgage contract");
        screens.check(page, "document-required", "en");

        page.locator("#fill-example").click();
        Page clerk = openTask(send(page), "en");

        assertThat(page.locator(".missing-documents")).isHidden();
        assertThat(clerk.locator(".document-checklist dt")).hasCount(1);
        assertThat(clerk.locator(".document-checklist a")).hasText("example.pdf");
        String label = clerk.locator(".document-checklist dt").textContent();
        assertThat(clerk.locator(".task-summary").getByText(label)).hasCount(1); // not also listed as hidden
    }

    @Test
    void applicantReplacesARejectedFileOnTheConfirmation() {
        Page page = openReviewWithUnreadableSurvey("en");
        String number = send(page);

        assertThat(page.locator(".missing-documents label")).hasText("Cadastral survey");
        screens.check(page, "documents-missing", "en");
        page.locator("#missing-cadastralSurvey").setInputFiles(pdf("survey"));

        assertThat(page.getByText("Attached: Cadastral survey")).isVisible();
        assertThat(page.locator(".missing-documents")).isHidden();
        assertThat(openTask(number, "en").locator(".document-checklist a")).hasCount(2);
    }

    @Test
    void applicantSaysOnTheDocumentsTabWhichItemAFileIsFor() {
        Page page = openReviewWithUnreadableSurvey("en");
        String number = send(page);
        page.locator(".notice-problem a").click();

        page.locator("#document-file-item").selectOption("cadastralSurvey");
        page.locator("#document-file").setInputFiles(pdf("survey"));
        page.locator(".documents chancery-upload > button").click();

        assertThat(openTask(number, "en").locator(".document-checklist a"))
                .hasText(new String[] {"example.pdf", "scan.pdf"});
        assertThat(page.locator(".missing-documents")).isHidden();
    }

    @Test
    void examinerAsksForTheMissingDocumentAndTheAnswerCompletesTheChecklist() {
        String language = "zh-CN";
        String survey = "权籍调查成果";
        Page page = openReviewWithUnreadableSurvey(language);
        String number = send(page);
        page.navigate("case/" + number);
        assertThat(page.locator(".missing-documents label")).hasText(survey);
        screens.check(page, "documents-missing-in-case", language);

        Page clerk = openTask(number, language);
        assertThat(clerk.locator(".document-checklist .tag-missing")).hasCount(1);
        Locator request = clerk.locator("details[data-action=request]");
        request.locator("summary").click();
        assertThat(request.locator("textarea")).hasValue(Pattern.compile("^.*\\n" + survey + "$"));
        screens.check(clerk, "document-checklist", language);
        request.locator("button").click();

        Locator upload = page.locator(".request-answer #missing-cadastralSurvey");
        upload.waitFor();
        screens.check(page, "documents-requested", language);
        upload.setInputFiles(pdf("survey"));
        assertThat(clerk.locator(".document-checklist a")).hasCount(2);
        assertThat(clerk.locator(".document-checklist .tag-missing")).hasCount(0);
    }

    /** Both files have the same name, as photographs from a phone often do. */
    private static Page openReviewWithUnreadableSurvey(String language) {
        Page page = openExample("land-registration", language);
        page.locator(".answers-head button").click();
        assertThat(page.locator(".answers section")).hasCount(0);
        page.locator("input[id*=c-cadastralSurvey]")
                .setInputFiles(new FilePayload("example.pdf", "application/pdf", new byte[9]));
        proceed(page);
        return page;
    }

    private static Page openAsApplicant(String path, String language) {
        Page page = console.openAs("founder", language, ColorScheme.LIGHT, 390, 844);
        page.navigate(path);
        return page;
    }

    private static Page openExample(String service, String language) {
        Page page = openAsApplicant("apply/form/" + service, language);
        page.locator("#fill-example").click();
        assertThat(page.locator(".answers")).containsText("example.pdf");
        return page;
    }

    private static Page openTask(String number, String language) {
        Engine engine = console.bean(Engine.class);
        Actor examiner = RegistrationCaseFixture.actor(console, "land");
        Page page = console.openAs("land", language, ColorScheme.LIGHT, 1280, 800);
        page.waitForCondition(() -> !engine.tasks().inbox(examiner, number).isEmpty());
        String task = engine.tasks().inbox(examiner, number).getFirst().id();
        engine.tasks().claim(examiner, task);
        page.navigate("inbox?task=" + task);
        return page;
    }

    private static FilePayload pdf(String text) {
        return new FilePayload("scan.pdf", "application/pdf", ("%PDF-1.7 " + text).getBytes(StandardCharsets.UTF_8));
    }

    private static void proceed(Page page) {
        page.locator(".wizard > .primary").click();
    }

    private static String send(Page page) {
        page.locator(".answers section").first().waitFor();
        BrowserRetry.until(page, () -> proceed(page), page.locator(".confirmation"));
        return page.locator(".confirmation .case-number").textContent();
    }
}
