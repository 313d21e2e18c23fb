package org.chancery.features.attestations;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.console.account.AccountStore;
import org.chancery.console.web.OpenEndpoints;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.attestations.pki.TimeStampAuthority;
import org.chancery.ledger.Sha256;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks a deposit's dossier and a file on the public page, without an account. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class DossierCheckIT {

    private static final byte[] CONTRACT = "Marked-Contract-7Q".getBytes(UTF_8);

    private static ConsoleFixture console;
    private static byte[] dossier;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void deposit(@TempDir Path directory) throws IOException {
        console = new ConsoleFixture(directory);
        Engine engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        // The application's clock is in the past, but the ledger's is not. A seal cannot be older than its receipts.
        OfficeService office = engine.service(OfficeService.class);
        TimeStampAuthority realTime = TimeStampAuthority.builtIn(office.office().seals(), InstantSource.system());
        office.configure(new OfficeService.Settings(
                console.bean(OfficeService.Settings.class).url(), Optional.empty(), Optional.of(realTime)));
        Map<String, Object> application = Map.of(
                "applicantName", "陈思远",
                "citizenId", "650102199003074516",
                "fileHash", Sha256.hex(CONTRACT),
                "fileDescription", "A <b>contract</b>");
        String number = engine.cases()
                .start(
                        actor("founder"),
                        "judicial-evidence",
                        application,
                        UUID.randomUUID().toString());
        Page page = console.openAs("founder", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("case/" + number);
        page.getByText("The hash is deposited").first().waitFor();
        page.navigate("case/" + number + "?tab=proof");
        dossier = Files.readAllBytes(page.waitForDownload(
                        () -> page.getByText("Download the dossier (").click())
                .path());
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
    void depositedFileMatchesWithoutLeavingTheBrowser() {
        Page page = open("en");
        StringBuilder sent = new StringBuilder();
        page.onRequest(request -> sent.append(request.headers()).append(request.postData()));

        Locator verdict = check(page, dossier, CONTRACT);

        assertThat(verdict.locator(".notice-title")).hasText(new String[] {
            "Your file is the one that the dossier records", "The dossier is genuine and unchanged"
        });
        assertThat(verdict.locator(".dossier-text")).containsText("A <b>contract</b>");
        assertThat(sent).contains(Sha256.hex(CONTRACT)).doesNotContain("Marked-Contract-7Q");
        screens.check(page, "dossier-check", "en");
    }

    @Test
    void otherFileDoesNotMatch() {
        Page page = open("zh-CN");

        assertThat(check(page, dossier, new byte[1]).locator(".notice-problem")).containsText("不一致");
        screens.check(page, "dossier-check", "zh-CN");
    }

    @Test
    void dossierThatWasRewrittenForAnotherFileFails() throws IOException {
        byte[] forgery = "Another contract".getBytes(UTF_8);
        ByteArrayOutputStream forged = new ByteArrayOutputStream();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(dossier));
                ZipOutputStream out = new ZipOutputStream(forged)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                byte[] content = in.readAllBytes();
                out.putNextEntry(new ZipEntry(entry.getName()));
                out.write(
                        entry.getName().endsWith(".txt")
                                ? new String(content, UTF_8)
                                        .replace(Sha256.hex(CONTRACT), Sha256.hex(forgery))
                                        .getBytes(UTF_8)
                                : content);
            }
        }

        Locator verdict = check(open("en"), forged.toByteArray(), forgery);

        assertThat(verdict.locator(".notice-title")).hasText(new String[] {"The dossier has failed the check"});
        assertThat(verdict).containsText("documents/1-statement.txt: It was changed");
        assertThat(verdict.locator(".dossier-text")).hasCount(0);
    }

    @Test
    void inputIsBounded() {
        Page page = open("en");
        byte[] largest = new byte[OpenEndpoints.MAX_FILE_BYTES];

        assertThat(check(page, largest, CONTRACT)).containsText("It is not a dossier");
        assertThat(check(page, new byte[largest.length + 1], CONTRACT)).containsText("larger than 8 MB");
    }

    private static Page open(String language) {
        Page page = console.openAnonymous(language, ColorScheme.LIGHT, 390, 800);
        page.navigate("check/dossier");
        return page;
    }

    private static Locator check(Page page, byte[] container, byte[] copy) {
        page.locator("#dossier").setInputFiles(new FilePayload("case.asice", "application/zip", container));
        page.locator("#copy").setInputFiles(new FilePayload("copy.txt", "text/plain", copy));
        page.locator("#dossier-check button").click();
        page.locator("#verdict .notice").first().waitFor();
        return page.locator("#verdict");
    }

    private static Actor actor(String user) {
        return console.bean(AccountStore.class)
                .findByUsername(user)
                .orElseThrow()
                .actor()
                .withSecondFactorAt(Instant.MAX);
    }
}
