package org.chancery.features.attestations;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.access.VaultService;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a hospital's record into a vault and on to a doctor, and lets the patient try to forge one. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class VaultDeliveryIT {

    private static final String PATIENT = "650102199003074516";
    private static final byte[] REPORT = "%PDF-Blood count".getBytes(UTF_8);

    private static ConsoleFixture console;
    private static Engine engine;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void start(@TempDir Path directory) {
        console = new ConsoleFixture(directory);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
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
    void doctorTellsASealedRecordFromThePatientsOwnAndFromForgeries() throws IOException {
        String strangers = deliver("buyer", "何雨桐", "650102199208154026", "stranger.pdf");
        deliver("founder", "陈思远", PATIENT, "genuine.pdf");
        Page doctor = createKey(open("doctor", "shared-vaults"));
        Page patient = open("founder", "my-vault");
        assertThat(patient.locator(".notice-note")).containsText("Records that wait for you: 1");
        createKey(patient);
        assertThat(patient.locator("chancery-vault-delivery")).containsText("Issued by");
        screens.check(patient, "vault-delivery", "en");
        save(patient, "delivery => {}", "");

        deliver("founder", "陈思远", PATIENT, "swapped.pdf");
        save(patient, "delivery => { delivery.readFile = async () => new Uint8Array(9).buffer; }", "");
        String[] parts = deliver("founder", "陈思远", PATIENT, "renamed.pdf").split("\\.");
        String claims = new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8).replace("renamed", "healthy");
        parts[1] = Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8));
        save(patient, "(delivery, token) => { delivery.summary = { token }; }", String.join(".", parts));
        deliver("founder", "陈思远", PATIENT, "borrowed.pdf");
        save(patient, "(delivery, token) => { delivery.summary = { token }; }", strangers);
        patient.locator("#vault-section").selectOption("health-vault reports");
        patient.locator("#vault-text").fill("Issued by the hospital");
        press(patient.locator("body"), "Encrypt and save");
        assertThat(patient.locator("chancery-vault-item")).hasCount(5);
        patient.getByLabel("Test reports").last().check();
        patient.locator("#days").selectOption("30");
        press(patient.locator("body"), "Share");
        patient.locator("#second-factor-demo").click();
        assertThat(patient.locator(".notice-done")).containsText("You have shared it");

        doctor.locator("#key").fill(PATIENT);
        doctor.getByLabel("Test reports").check();
        press(doctor.locator("body"), "Open");

        Locator items = doctor.locator("chancery-vault-item");
        assertThat(items.locator(".vault-origin"))
                .containsText(
                        new String[] {"Issued by", "Issued by", "not valid", "not valid", "No office has checked"});
        assertThat(items.locator(".vault-text"))
                .hasText(new String[] {"genuine.pdf", "swapped.pdf", "", "", "Issued by the hospital"});
        assertThat(Files.readAllBytes(doctor.waitForDownload(() -> press(items.first(), "Download"))
                        .path()))
                .isEqualTo(REPORT);
        press(items.nth(1), "Download");
        assertThat(items.nth(1).getByRole(AriaRole.ALERT)).containsText("not the file that the office sealed");
        screens.check(doctor, "vault-origins", "en");
    }

    @Test
    void patientOpensOnlyTheApprovedRecord() {
        Actor patient = actor("resident");
        String number = engine.cases()
                .start(
                        patient,
                        "record-delivery",
                        Map.of(
                                "applicantName",
                                "周晓兰",
                                "citizenId",
                                "65010219900307708X",
                                "wanted",
                                "A report",
                                "agreed",
                                true),
                        "second-check");
        DocumentService documents = engine.service(DocumentService.class);
        Supplier<List<String>> names = () -> documents.documentSet(patient, number).documents().stream()
                .map(DocumentService.Document::name)
                .toList();

        documents.attach(actor("doctor"), number, "stranger.pdf", "%PDF-Another patient".getBytes(UTF_8));
        complete("doctor", number, Map.of("finding", "found", "section", "reports", "recordFile", "stranger.pdf"));
        assertThat(names.get()).containsExactly("");
        assertThat(engine.cases().view(patient, number).fields().toString()).doesNotContain("stranger.pdf");

        complete("doctor2", number, Map.of("approval", "return", "correction", "Another patient"));
        documents.attach(actor("doctor"), number, "own.pdf", REPORT);
        complete("doctor", number, Map.of("finding", "found", "section", "reports", "recordFile", "own.pdf"));
        assertThat(names.get()).containsExactly("", "");

        complete("doctor2", number, Map.of("approval", "seal"));
        assertThat(names.get()).containsExactlyInAnyOrder("", "own.pdf");
    }

    /** @return the hospital's signature */
    private static String deliver(String patient, String name, String identifier, String file) {
        Map<String, Object> application =
                Map.of("applicantName", name, "citizenId", identifier, "wanted", "A report", "agreed", true);
        String number = engine.cases()
                .start(
                        actor(patient),
                        "record-delivery",
                        application,
                        UUID.randomUUID().toString());
        engine.service(DocumentService.class).attach(actor("doctor"), number, file, REPORT);
        complete("doctor", number, Map.of("finding", "found", "section", "reports", "recordFile", file));
        complete("doctor2", number, Map.of("approval", "seal"));
        return engine.service(VaultService.class)
                .listDeliveries(actor(patient))
                .getFirst()
                .token();
    }

    private static void complete(String clerk, String number, Map<String, Object> values) {
        String task = engine.tasks().inbox(actor(clerk), number).getFirst().id();
        engine.tasks().claim(actor(clerk), task);
        engine.tasks().complete(actor(clerk), task, values);
    }

    /** Saves the waiting record, after a script of the patient's own has changed it. */
    private static void save(Page patient, String script, String argument) {
        patient.reload();
        Locator delivery = patient.locator("chancery-vault-delivery[data-origin=sealed]");
        delivery.evaluate(script, argument);
        press(delivery, "Save in my vault");
        assertThat(patient.locator(".notice-done")).containsText("Saved in your vault");
        assertThat(delivery).hasCount(0);
    }

    private static Page createKey(Page page) {
        assertThat(page.locator(".vault-code")).isVisible();
        page.locator("#vault-new-code").fill(page.locator(".vault-code").textContent());
        page.locator("#vault-new-code").press("Enter");
        assertThat(page.locator(".notice-done")).containsText("is ready");
        return page;
    }

    private static void press(Locator scope, String button) {
        scope.getByRole(
                        AriaRole.BUTTON,
                        new Locator.GetByRoleOptions().setName(button).setExact(true))
                .press("Enter");
    }

    private static Page open(String user, String path) {
        Page page = console.openAs(user, "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate(path);
        return page;
    }

    private static Actor actor(String user) {
        return console.bean(AccountStore.class)
                .findByUsername(user)
                .orElseThrow()
                .actor()
                .withSecondFactorAt(Instant.MAX);
    }
}
