package org.chancery.features.access;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.FilePayload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.hpke.HPKE;
import org.chancery.audit.VerifyCommand;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.console.account.AccountStore;
import org.chancery.console.web.LogKeyFile;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.crypto.AesGcm;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.features.access.VaultService.Envelope;
import org.chancery.features.access.engine.VaultOperatorFixture;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows a patient's marked values from their browser, through a demo node, to a doctor's browser. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VaultIT {

    private static final String IDENTIFIER = "650102199003074516";
    private static final String ALLERGY = "Marked-Allergy-7Q <b>青霉素</b>";
    private static final String PSYCHIATRY = "Marked-Psychiatry-7Q";
    private static final String FILE_NAME = "Marked-File-7Q.pdf";
    private static final String FILE_TEXT = "Marked-Report-7Q";
    private static final byte[] FILE = Arrays.copyOf(FILE_TEXT.getBytes(UTF_8), VaultService.MAX_PLAIN_FILE_BYTES);

    /** Everything that the browsers have sent, as ISO 8859-1. */
    private static final StringBuilder SENT = new StringBuilder();

    private static ConsoleFixture console;
    private static Engine engine;
    private static Path data;
    private static Page patient;
    private static Page doctor;
    private static String patientCode;
    private static String hospitalCode;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @BeforeAll
    static void start(@TempDir Path directory) {
        data = directory;
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    @AfterEach
    void nothingWentWrong() {
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @Test
    @Order(1)
    void patientAndHospitalCreateTheirKeys() {
        assertThat(open("trainee", "my-vault").locator(".empty")).containsText("identity checked");
        patient = open("founder", "my-vault");
        checkBothLanguages(patient, "vault-setup");
        patient.locator("#vault-new-code").press("Enter");
        assertThat(patient.locator("[data-action=create] [role=alert]")).containsText("not the code shown");

        patientCode = confirmCode(patient);
        assertThat(patient.locator(".empty").first()).hasText("Your vault is empty.");
        doctor = open("doctor", "shared-vaults");
        hospitalCode = confirmCode(doctor);

        assertThat(doctor.locator("#key")).isVisible();
    }

    @Test
    @Order(2)
    void patientStoresTextsAndAFile() {
        patient.reload();
        addText("allergies", ALLERGY);
        addText("psychiatry", PSYCHIATRY);
        patient.locator("#vault-section").selectOption("health-vault reports");
        addFile(new byte[FILE.length + 1]);
        assertThat(patient.locator("[data-action=add] [role=alert]")).containsText("larger than 4 MB");
        addFile(FILE);

        assertThat(patient.locator(".vault-text")).hasText(new String[] {ALLERGY, PSYCHIATRY, FILE_NAME});
        checkBothLanguages(patient, "vault");
    }

    @Test
    @Order(3)
    void doctorOpensOnlyWhatIsSharedAndOnlyUntilTheWithdrawal() throws IOException {
        Stream.of("Allergies", "Test reports", "Psychiatric history")
                .forEach(label -> tick(patient, label).check());
        patient.locator("#days").selectOption("30");
        press(patient, "Share");
        patient.locator("#second-factor-demo").click();
        assertThat(patient.locator(".notice-problem")).containsText("needs a consent of its own");
        tick(patient, "Psychiatric history").uncheck();
        press(patient, "Share");
        assertThat(patient.locator(".notice-done")).containsText("You have shared it");

        doctor.locator("#key").fill(IDENTIFIER);
        Stream.of("Allergies", "Test reports", "Psychiatric history")
                .forEach(label -> tick(doctor, label).check());
        press(doctor, "Open");
        assertThat(doctor.locator(".vault-text")).hasText(new String[] {ALLERGY, FILE_NAME});
        assertThat(doctor.locator(".vault-section").last()).containsText("Refused: The person has not shared it");
        Download report = doctor.waitForDownload(() -> press(doctor, "Download"));
        assertThat(report.suggestedFilename()).isEqualTo(FILE_NAME);
        assertThat(Files.readAllBytes(report.path())).isEqualTo(FILE);
        screens.check(doctor, "vault-shared", "en");

        patient.getByText("See or withdraw what you share").click();
        press(patient, "Withdraw");
        assertThat(patient.locator(".access-card")).hasCount(0);
        press(doctor, "Download");
        assertThat(doctor.locator("[data-action=download] [role=alert]")).containsText("no longer shared");
        console.browserErrors.removeIf(error -> error.contains("404"));
        press(doctor, "Open");
        assertThat(doctor.locator(".notice-title")).hasText("The request was refused");
        assertThat(doctor.locator(".vault-text")).hasCount(0);
    }

    @Test
    @Order(4)
    void anotherDeviceNeedsTheCodeAndExportsEverything() throws IOException {
        String number = engine.cases()
                .start(
                        actor("founder"),
                        "pre-admission",
                        Map.of("applicantName", "陈思远", "citizenId", IDENTIFIER, "shared", true),
                        UUID.randomUUID().toString());
        byte[] referral = "%PDF-1.4 referral".getBytes(UTF_8);
        engine.service(DocumentService.class).attach(actor("founder"), number, "referral.pdf", referral);
        Page phone = open("founder", "my-vault");
        phone.locator("#vault-code").fill(hospitalCode);
        press(phone, "Unlock");
        assertThat(phone.locator("[data-action=unlock] [role=alert]")).containsText("not the right recovery code");
        screens.check(phone, "vault-locked", "en");
        phone.locator("#vault-code").fill(patientCode.toLowerCase(Locale.ROOT).replace('-', ' '));
        press(phone, "Unlock");
        assertThat(phone.getByText(PSYCHIATRY)).isVisible();

        JsonNode export = JsonMapper.shared()
                .readTree(phone.waitForDownload(() -> press(phone, "Download my data"))
                        .path());

        assertThat(export.at("/profile/verifiedIdentifier").asString()).isEqualTo(IDENTIFIER);
        assertThat(export.at("/cases/0").toString()).contains(number, IDENTIFIER);
        assertThat(export.at("/cases/0/attachments/0/content").binaryValue()).isEqualTo(referral);
        assertThat(export.at("/certificates").isArray()).isTrue();
        assertThat(export.at("/registers").toString())
                .contains(
                        "焦虑障碍",
                        "{\"register\":\"disqualified-persons\",\"custodian\":\"amr\",\"withheld\":true,\"versions\":[]}")
                .as("has no other person's entry")
                .doesNotContain("430102198809120125");
        assertThat(export.at("/tracker").toString()).contains("CONSENT_WITHDRAWN");
        assertThat(export.at("/vault/0/text").asString()).isEqualTo(ALLERGY);
        assertThat(Base64.getDecoder().decode(export.at("/vault/2/content").asString()))
                .isEqualTo(FILE);
        press(phone, "Lock on this device");
        assertThat(phone.locator("#vault-code")).isFocused();
        phone.reload();
        assertThat(phone.locator("#vault-code")).isVisible();
        assertThat(phone.content()).doesNotContain(PSYCHIATRY);
    }

    @Test
    @Order(5)
    void serverWithAllItsFilesAndKeysHasNoPlaintext() throws IOException {
        List<String> marks = Stream.of("Marked-Allergy-7Q", PSYCHIATRY, FILE_NAME, FILE_TEXT, patientCode, hospitalCode)
                .flatMap(mark -> Stream.of(mark, mark.replace("-", "")))
                .toList();
        Envelope item = vault().items().getFirst().envelope();
        VaultOperatorFixture operator =
                new VaultOperatorFixture(console.bean(ShardRegistry.class).engine(ShardRegistry.MAIN));
        String decrypted =
                operator.readRecords() + operator.readVault(actor("founder").personId(), IDENTIFIER);

        for (String seen : List.of(SENT.toString(), decrypted)) {
            assertThat(seen.length()).as("has the file's ciphertext").isGreaterThan(FILE.length);
            assertThat(List.of(item.summary(), item.sealedKey())).allMatch(seen::contains);
            assertThat(marks).noneMatch(seen::contains);
        }
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String content = new String(Files.readAllBytes(file), ISO_8859_1);
                assertThat(marks).as(file.toString()).noneMatch(content::contains);
            }
        }
    }

    /** Follows {@code docs/reference/vault.md}. */
    @Test
    @Order(6)
    void bouncyCastleOpensAnItemWithTheRecoveryCode() throws Exception {
        HPKE hpke = new HPKE(HPKE.mode_base, HPKE.kem_P256_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
        AsymmetricCipherKeyPair keys =
                hpke.deriveKeyPair(patientCode.replace("-", "").getBytes(UTF_8));
        Envelope item = vault().items().getLast().envelope();
        String place = String.join(" ", vault().publicKey(), item.register(), item.section(), item.id(), "");
        byte[] sealed = Base64.getUrlDecoder().decode(item.sealedKey());

        byte[] contentKey = hpke.setupBaseR(Arrays.copyOf(sealed, 65), keys, "chancery vault 1".getBytes(UTF_8))
                .open((place + "key").getBytes(UTF_8), Arrays.copyOfRange(sealed, 65, sealed.length));

        byte[] summary = Base64.getUrlDecoder().decode(item.summary());
        byte[] file = engine.service(VaultService.class).readFile(actor("founder"), item.id());
        assertThat(AesGcm.decrypt(contentKey, (place + "summary").getBytes(UTF_8), summary))
                .asString(UTF_8)
                .contains(FILE_NAME);
        assertThat(AesGcm.decrypt(contentKey, (place + "file").getBytes(UTF_8), file))
                .isEqualTo(FILE);
    }

    @Test
    @Order(7)
    void erasureGivesACertificateThatVerifiesOffline(@TempDir Path directory) throws IOException {
        patient.navigate("my-vault");
        patient.locator("chancery-vault-item:has-text('Psychiatry') button").press("Enter");
        patient.locator("#vault-confirm").press("Enter");
        assertThat(patient.locator(".vault-text")).hasText(new String[] {ALLERGY, FILE_NAME});
        press(patient, "Erase my vault");
        screens.check(patient, "vault-erase", "en");
        patient.locator("#vault-confirm").press("Enter");
        assertThat(patient.locator(".vault-code")).hasText(Pattern.compile("\\w{4}(-\\w{4}){7}"));

        patient.waitForDownload(
                        () -> patient.getByText("Download the certificate").click())
                .saveAs(directory.resolve("proof"));
        Files.writeString(
                directory.resolve("policy"), console.bean(LogKeyFile.class).policy());
        ByteArrayOutputStream report = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(report, true, UTF_8);

        assertThat(new VerifyCommand(Locale.ENGLISH, out, out).run(directory, List.of("--policy", "policy", "proof")))
                .isZero();
        assertThat(report.toString(UTF_8)).contains("one personal data vault", "by its owner");
    }

    private static String confirmCode(Page page) {
        assertThat(page.locator(".vault-code")).isVisible();
        String code = page.locator(".vault-code").textContent();
        page.locator("#vault-new-code").fill(code);
        page.locator("#vault-new-code").press("Enter");
        assertThat(page.locator(".notice-done")).containsText("is ready");
        return code;
    }

    private static void addText(String section, String text) {
        patient.locator("#vault-section").selectOption("health-vault " + section);
        patient.locator("#vault-text").fill(text);
        press(patient, "Encrypt and save");
        assertThat(patient.locator(".vault-text").last()).hasText(text);
    }

    private static void addFile(byte[] content) {
        patient.locator("#vault-file").setInputFiles(new FilePayload(FILE_NAME, "application/pdf", content));
        press(patient, "Encrypt and save");
    }

    private static Locator tick(Page page, String label) {
        return page.getByRole(AriaRole.CHECKBOX, new Page.GetByRoleOptions().setName(label));
    }

    private static void press(Page page, String button) {
        page.getByRole(
                        AriaRole.BUTTON,
                        new Page.GetByRoleOptions().setName(button).setExact(true))
                .press("Enter");
    }

    private static VaultService.Vault vault() {
        return engine.service(VaultService.class).find(actor("founder")).orElseThrow();
    }

    private static Actor actor(String user) {
        return console.bean(AccountStore.class)
                .findByUsername(user)
                .orElseThrow()
                .actor();
    }

    private static Page open(String user, String path) {
        Page page = console.openAs(user, "en", ColorScheme.LIGHT, 1280, 800);
        page.onRequest(request -> {
            SENT.append(request.url()).append(request.headers());
            Stream.ofNullable(request.postDataBuffer()).forEach(body -> SENT.append(new String(body, ISO_8859_1)));
        });
        page.onWebSocket(socket -> socket.onFrameSent(frame -> SENT.append(frame.text())));
        page.navigate(path);
        return page;
    }

    /** Leaves the page in English. */
    private void checkBothLanguages(Page page, String name) {
        for (String language : List.of("zh-CN", "en")) {
            page.context().addCookies(List.of(new Cookie("chancery-language", language).setUrl(console.address())));
            page.reload();
            page.locator("chancery-vault[data-state]").waitFor();
            screens.check(page, name, language);
        }
    }
}
