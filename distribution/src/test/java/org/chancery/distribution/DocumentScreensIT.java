package org.chancery.distribution;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.processes.ShippedPacks;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows a name that no font has from the clerk's task to the download, and an analyst who designs a document. */
@Requires({Tool.CHROMIUM, Tool.NODE, Tool.RARE_CHARACTER_FONT, Tool.UYGHUR_FONT})
@Tag(Suite.BROWSER)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DocumentScreensIT {

    private static final String HOLDER = "rare@example.org";
    private static final String NAME = "𠮷田示例";
    private static final List<String> LANGUAGES = List.of("zh-CN", "en");

    @TempDir
    private static Path data;

    private static ConsoleFixture console;
    private static String number;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    /** Adds nothing; the fixture takes settings only with a configuration. */
    static class NoOverrides {}

    @BeforeAll
    static void start() {
        console = new ConsoleFixture(data);
        ConsoleFixture.awaitWritable(console.bean(Engine.class));
    }

    @AfterEach
    void nothingWentWrong() {
        console.closePages();
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    private static Page open(String user, String language, String path) {
        Page page = console.openAs(user, language, ColorScheme.LIGHT, 1280, 800);
        page.navigate(path);
        return page;
    }

    private static List<NotificationService.Kind> notifications() {
        return console
                .bean(Engine.class)
                .service(NotificationService.class)
                .list(RegistrationCaseFixture.actor(console, HOLDER), 20)
                .stream()
                .map(NotificationService.CaseNotification::kind)
                .toList();
    }

    @Test
    @Order(1)
    void withoutAFontTheClerkIsWarnedAndTheTitleWaitsAsAnIncident() {
        Engine engine = console.bean(Engine.class);
        Actor holder = new Actor("p-rare", Actor.PUBLIC, Set.of(Actor.Role.APPLICANT), Set.of());
        String hash = console.bean(AccountStore.class)
                .findByUsername("founder")
                .orElseThrow()
                .passwordHash();
        engine.accounts()
                .provision(List.of(UserAccount.of(holder, HOLDER, Map.of("und", NAME), hash)
                        .with(new UserAccount.Profile(
                                Map.of("und", NAME), UserAccount.AssuranceLevel.HIGH, "65010219900307003X"))));
        number = engine.cases()
                .start(
                        holder,
                        "land-registration",
                        Map.of(
                                "applicantName",
                                NAME,
                                "applicantId",
                                "65010219900307003X",
                                "unitNumber",
                                "650102001001GB00005W00000000",
                                "location",
                                "示范路88号",
                                "area",
                                120.5,
                                "landUse",
                                "residential",
                                "termEnds",
                                "2090-06-30",
                                "ownership",
                                "sole",
                                "rightType",
                                "construction"),
                        "rare");
        String task = engine.tasks()
                .inbox(RegistrationCaseFixture.actor(console, "land"), number)
                .getFirst()
                .id();
        for (String language : LANGUAGES) {
            Page clerk = open("land", language, "inbox?task=" + task);
            assertThat(clerk.locator(".missing-font")).containsText("U+20BB7");
            screens.screenshot(clerk, "missing-font-task-" + language);
        }

        RegistrationCaseFixture.complete(console, "land", number, Map.of("examination", "accept"));
        RegistrationCaseFixture.complete(console, "land2", number, Map.of("approval", "approve"));

        await().untilAsserted(() -> assertThat(notifications())
                .containsOnlyOnce(NotificationService.Kind.DOCUMENT_DELAYED)
                .contains(NotificationService.Kind.CLOSED));
        DocumentDownloads node = new DocumentDownloads(console);
        assertThat(new String(
                        node.get(HOLDER, node.certificatePath(HOLDER, number) + ".pdf")
                                .body(),
                        StandardCharsets.UTF_8))
                .contains("print.MISSING_CHARACTERS");
        for (String language : LANGUAGES) {
            Page page = open(HOLDER, language, "case/" + number);
            assertThat(page.locator(".issued-list .notice")).isVisible();
            assertThat(page.locator(".issued-downloads")).hasCount(0);
            screens.screenshot(page, "missing-font-case-" + language);
            page.locator(".case-letters a").first().click();
            assertThat(page.locator("main")).containsText("U+20BB7");
            screens.screenshot(page, "missing-font-letter-" + language);
            Page operator = open("operator", language, "incidents");
            assertThat(operator.locator(".notice-problem")).containsText("U+20BB7");
            screens.screenshot(operator, "missing-font-incident-" + language);
        }
        console.browserErrors.removeIf(error -> error.contains("409")); // the refused letter
    }

    @Test
    @Order(2)
    void withTheFontTheHolderIsToldAndGetsATitleThatThePortalAccepts() throws IOException {
        console.close();
        console = ConsoleFixture.with(
                NoOverrides.class,
                data,
                Map.of("chancery.documents.fonts", Tool.RARE_CHARACTER_FONT.path() + "," + Tool.UYGHUR_FONT.path()));
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(notifications()).containsOnlyOnce(NotificationService.Kind.DOCUMENT_READY));

        for (String language : LANGUAGES) {
            Page page = open(HOLDER, language, "case/" + number);
            byte[] title = Files.readAllBytes(page.waitForDownload(page.locator(".issued-downloads .primary")::click)
                    .path());
            assertThat(DocumentDownloads.text(title)).contains("不动产权证书", NAME, "示范路88号", "120.5");
            assertThat(page.waitForDownload(page.locator(".case-letters a").first()::click)
                            .suggestedFilename())
                    .isEqualTo("letter-grant.pdf");
            screens.screenshot(page, "letters-" + language);

            Page checker = console.openAnonymous(language, ColorScheme.LIGHT, 390, 800);
            checker.navigate("check/file");
            checker.locator("#sealed-file").setInputFiles(DocumentDownloads.save("title.pdf", title));
            assertThat(checker.locator("a.primary")).isVisible();
            screens.check(checker, "file-check", language);
            checker.locator("a.primary").click();
            assertThat(checker.locator(".notice-done")).isVisible();
        }
        DocumentDownloads node = new DocumentDownloads(console);
        String uyghur = node.registerCompany("乌鲁木齐民族示例软件有限公司", "ئالىمجان·مەمەت");
        byte[] licence = node.download("founder", node.certificatePath("founder", uyghur) + ".pdf");
        DocumentDownloads.save("uyghur.pdf", licence);
        assertThat(DocumentDownloads.text(licence)).contains("ئالىمجان", "مەمەت");
    }

    @ParameterizedTest
    @ValueSource(strings = {"zh-CN", "en"})
    @Order(3)
    void analystEditsATemplateAndPreviewsItWithAScenario(String language) {
        String draft = console.bean(Engine.class)
                .service(DraftService.class)
                .create(
                        RegistrationCaseFixture.actor(console, "analyst"),
                        "e-licence",
                        language,
                        ShippedPacks.files("e-licence").texts());
        Page page = open("analyst", language, "workbench/edit?draft=" + draft + "&file=guide-licence.html");

        page.locator("#preview-template").click();
        assertThat(page.locator(".template-editor .notice")).containsText("guide-licence");
        page.locator("#template-scenario").selectOption("issue-and-use.scenario");
        page.locator("#preview-template").click();
        page.locator(".template-pages img").waitFor();
        screens.screenshot(page, "template-editor-" + language);

        page.locator("#template-source").fill("<p>{{holderNmae}}</p>");
        page.locator("#template-source").blur();
        assertThat(page.locator(".edit-remarks")).containsText("holderNmae");
    }
}
