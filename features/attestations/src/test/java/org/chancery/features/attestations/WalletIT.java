package org.chancery.features.attestations;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonParser;
import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.ColorScheme;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bouncycastle.cert.X509CertificateHolder;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RouteCheck;
import org.chancery.console.ScreenChecker;
import org.chancery.console.account.AccountStore;
import org.chancery.console.web.LogKeyFile;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.attestations.dossier.DossierVerifier;
import org.chancery.features.attestations.pki.TimeStampAuthority;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.ledger.verify.WitnessPolicy;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Uses the wallet, the checker and a passkey in Chromium. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class WalletIT {

    private static ConsoleFixture console;
    private static Engine engine;
    private static Actor founder;

    @BeforeAll
    static void start(@TempDir Path directory) {
        console = new ConsoleFixture(directory);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        AccountStore accounts = console.bean(AccountStore.class);
        founder = accounts.findByUsername("founder").orElseThrow().actor();
        var files = new HashMap<>(DogPack.files().resources());
        files.put("export_en.properties", "endorsing.f1=Ask two of these offices.".getBytes(UTF_8));
        engine.models().deploy(accounts.findByUsername("analyst").orElseThrow().actor(), "dog", files);
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
    private final String chip = UUID.randomUUID().toString();

    @AfterEach
    void nothingWentWrong() {
        console.closePages();
        engine.service(OfficeService.class).configure(console.bean(OfficeService.Settings.class));
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    /** The browser must agree with the application about the time. */
    private static Page open(Page page, String path) {
        page.context().clock().setSystemTime(console.bean(Clock.class).millis());
        page.navigate(path);
        return page;
    }

    private static Page openAsFounder(String path, String language) {
        return open(console.openAs("founder", language, ColorScheme.LIGHT, 1280, 800), path);
    }

    private static Page openChecker(String language) {
        return open(console.openAnonymous(language, ColorScheme.LIGHT, 390, 800), "check/credential");
    }

    private static Locator findCard(Page wallet, String code) {
        return wallet.locator(".wallet-card:has(#card-" + code + ")");
    }

    /** Enters the checker's code in the open form, and returns the text of the QR code. */
    private static String answer(Locator card, Page checker) {
        card.locator(".ground-field input").fill(checker.locator(".challenge").textContent());
        card.locator(".ground-field input").press("Enter");
        return card.locator("textarea").inputValue();
    }

    private static Locator check(Page checker, String presentation) {
        checker.locator("#presentation").fill(presentation);
        checker.locator("form button").click();
        Locator result = checker.locator(".result .notice");
        result.waitFor();
        return result;
    }

    @Test
    void offlineCheckerSaysAsOfWhenAndAnOnlineOneSeesTheRevocation(@TempDir Path downloads) {
        Locator card = findCard(openAsFounder("wallet", "en"), DogPack.issueLicence(engine, founder, chip));
        card.page().reload();
        card.getByText("Show to someone").press("Enter");
        card.getByLabel("Beagle").check();
        Page checker = openChecker("en");
        String shown = answer(card, checker);
        screens.check(card.page(), "wallet", "en");

        assertThat(check(checker, shown)).containsText(Pattern.compile("Valid as of .*issued by Chancery.*Beagle"));
        assertThat(checker.content()).doesNotContain(DogPack.KEEPER);
        screens.check(checker, "checker", "en");
        assertThat(check(checker, shown)).containsText("made for another request");

        Path saved = downloads.resolve("checker.html");
        await().pollInSameThread()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> { // the server keeps the page for some seconds
                            checker.waitForDownload(() ->
                                            checker.getByText("Save this page").click())
                                    .saveAs(saved);
                            return !Files.readString(saved).contains("\"lists\":[]");
                        });
        DogPack.start(engine, founder, "revoke", Map.of("chip", chip));
        assertThat(check(checker, answer(card, checker))).containsText("revoked");

        checker.context().setOffline(true);
        checker.navigate(saved.toUri().toString());
        assertThat(check(checker, answer(card, checker))).containsText("Valid as of ");
        console.browserErrors.removeIf(
                error -> error.contains("ERR_INTERNET_DISCONNECTED") || error.contains("checker.html"));
    }

    @Test
    void cameraReadsAllPartsOfTheCode() {
        Locator card = findCard(openAsFounder("wallet", "zh-CN"), DogPack.issueLicence(engine, founder, chip));
        card.page().reload();
        card.locator(".wallet-actions .primary").click();
        Page checker = openChecker("zh-CN");
        answer(card, checker);
        screens.check(card.page(), "wallet", "zh-CN");
        Object pictures = card.locator("chancery-qr").evaluate("""
                async (code) => {
                  const seen = new Set();
                  while (seen.size < code.frames.length) {
                    seen.add(code.innerHTML);
                    await new Promise((resolve) => setTimeout(resolve, 100));
                  }
                  return [...seen].map((svg) => [svg.match(/viewBox="0 0 (\\d+)/)[1], svg.match(/ d="([^"]+)/)[1]]);
                }""");

        checker.evaluate("""
                (pictures) => {
                  const canvas = Object.assign(document.createElement('canvas'), {width: 640, height: 640});
                  const paint = canvas.getContext('2d');
                  let shown = 0;
                  setInterval(() => {
                    const [size, path] = pictures[shown++ % pictures.length];
                    paint.reset();
                    paint.fillStyle = 'white';
                    paint.fillRect(0, 0, 640, 640);
                    paint.scale(560 / size, 560 / size);
                    paint.fillStyle = 'black';
                    paint.fill(new Path2D(path));
                  }, 400);
                  navigator.mediaDevices.getUserMedia = async () => canvas.captureStream();
                }""", pictures);
        checker.locator("button.primary").click();

        assertThat(checker.locator(".result .notice-done")).containsText("截至");
        screens.check(checker, "checker", "zh-CN");
    }

    private static JsonNode decode(String proof) {
        return JsonCodec.parse(Base64.getUrlDecoder().decode(proof.substring("bbs.".length())));
    }

    private static String encode(JsonNode proof) {
        return "bbs."
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(proof.toString().getBytes(UTF_8));
    }

    /** Returns every run of eight bytes. */
    private static List<String> fragments(JsonNode presentation) {
        byte[] proof = Base64.getUrlDecoder().decode(presentation.path("proof").asString());
        return IntStream.rangeClosed(0, proof.length - 8)
                .mapToObj(at -> HexFormat.of().formatHex(proof, at, at + 8))
                .toList();
    }

    @Test
    void twoProofsOfAPredicateShareNoIdentifierAndAFalseOneCannotBeProved() {
        String code = DogPack.issueLicence(engine, founder, chip);
        CredentialService.Predicates other = engine.service(CredentialService.class)
                .issuePredicates(founder, DogPack.issueLicence(engine, founder, "other " + chip));
        Locator card = findCard(openAsFounder("wallet", "en"), code);
        card.getByText("Prove one fact only").click();
        card.getByLabel("over18").check();
        assertThat(card.getByLabel("over65")).hasCount(0);
        Page checker = openChecker("en");
        checker.route(
                "**/check/credential",
                route -> { // as from a node that has just started
                    APIResponse response = route.fetch();
                    route.fulfill(new Route.FulfillOptions()
                            .setResponse(response)
                            .setBody(response.text().replaceFirst("\"bbsKey\":\\{[^}]*},", "")));
                });
        checker.reload();
        assertThat(checker.locator("#data").textContent()).doesNotContain("bbsKey");

        String first = answer(card, checker);
        String claimedFalsely = encode(((ObjectNode) decode(first)).put("name", "over65"));
        assertThat(check(checker, claimedFalsely)).containsText("The proof is wrong");
        assertThat(check(checker, first)).containsText(Pattern.compile("Proven for 2026-11-23: over18"));
        String second = answer(card, checker);

        assertThat(decode(first).propertyNames()).containsExactlyInAnyOrder("header", "index", "name", "proof");
        assertThat(decode(first).path("header").asString())
                .as("is the same for every credential")
                .isEqualTo(other.header());
        assertThat(fragments(decode(first))).isNotEmpty().doesNotContainAnyElementsOf(fragments(decode(second)));
        assertThat(check(checker, second)).containsText("Proven");

        // A dishonest wallet turns the issuer's "false" into "true", and derives a proof from that.
        card.page().route("**/predicates/*", route -> {
            APIResponse response = route.fetch();
            route.fulfill(new Route.FulfillOptions()
                    .setResponse(response)
                    .setBody(response.text().replace("over65=false", "over65=true")));
        });
        card.getByText("Remove from this device").click();
        card.getByText("Removed from this device").waitFor();
        card.getByText("Prove one fact only").click();
        card.getByLabel("over65").check();
        assertThat(check(checker, answer(card, checker))).containsText("The proof is wrong");
    }

    @Test
    void formTakesACredentialFromTheWallet() {
        String code = DogPack.issueLicence(engine, founder, chip);
        Page page = openAsFounder("apply/form/park", "en");
        page.getByText("Show your licence").click();
        page.locator("chancery-qr svg").waitFor();
        screens.check(page, "present", "en");
        page.getByText("Use my wallet here").click();
        findCard(page, code).getByText("Use this document").click();
        assertThat(page.locator(".claims dd")).hasText(new String[] {"Beagle", DogPack.KEEPER});
        screens.check(page, "wallet-request", "en");

        page.getByText("Agree and share").click();

        assertThat(page.locator(".notice")).containsText("We have accepted your credential");
        assertThat(page).hasURL(Pattern.compile("/present$"));
        screens.check(page, "present-accepted", "en");
        page.getByText("Go back to your form").click();
        assertThat(page.getByLabel("breed")).hasValue("Beagle");
        assertThat(page.getByLabel("Licence")).hasValue("Chancery");
    }

    @Test
    void casePageAsksTheApplicantToRequestEndorsements() {
        String number = DogPack.start(engine, founder, "export", Map.of("chip", Sha256.base64Url(chip)));

        Page page = openAsFounder("case/" + number, "en");

        assertThat(page.locator(".endorsements")).containsText("Ask two of these offices.");
        assertThat(page.getByText("We will tell you if we need anything")).hasCount(0);
        screens.check(page, "endorsements", "en");
    }

    @Test
    void everyRouteIsAccessibleInBothLanguages() throws Exception {
        DogPack.issueLicence(engine, founder, chip);
        List<RouteCheck> pages = List.of(
                new RouteCheck("founder", "wallet", "", ".wallet-card"),
                new RouteCheck("founder", "present", "?type=dog-licence&claims=breed", "chancery-qr svg"));

        RouteCheck.assertCoverPackage(getClass().getPackageName() + ".console", pages);
        RouteCheck.assertNoViolations(console, pages);
    }

    @ParameterizedTest
    @ValueSource(strings = {"openid-credential-issuer", "oauth-authorization-server", "jwt-vc-issuer"})
    void metadataOfAnIssuerWithAPathIsBelowTheWellKnownPath(String name) throws Exception {
        OfficeService office = engine.service(OfficeService.class);
        office.configure(OfficeService.Settings.builtIn("https://city.example/gov/licences"));
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (String path : List.of("/gov/licences", "", "/gov")) {
                HttpResponse<String> response = client.send(
                        HttpRequest.newBuilder(URI.create(console.address() + ".well-known/" + name + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());

                assertThat(response.statusCode() + " " + response.body())
                        .matches(
                                path.equals("/gov")
                                        ? "404 "
                                        : "200 .*issuer\":\"https://city.example/gov/licences\".*");
            }
        }
    }

    @Test
    void partySignsWithAPasskeyAndDownloadsTheDossier() throws MalformedTextException {
        String number = DogPack.start(engine, founder, "sale", DogPack.application(chip));
        Page page = openAsFounder("case/" + number, "en");
        CDPSession device = page.context().newCDPSession(page);
        device.send("WebAuthn.enable");
        device.send(
                "WebAuthn.addVirtualAuthenticator", JsonParser.parseString("""
                {"options": {"protocol": "ctap2", "transport": "internal", "hasResidentKey": true, "hasUserVerification": true, "isUserVerified": true}}""").getAsJsonObject());
        page.getByText("Add a passkey to your account").click();
        page.locator("#passkey-name").fill("Phone");
        page.locator("#passkey-password").fill(ConsoleFixture.PASSWORD);
        page.locator("#passkeys .primary").click();
        page.locator("#passkeys .notice-done").waitFor();

        page.navigate("case/" + number);
        assertThat(page.locator(".signed-text")).containsText(DogPack.KEEPER);
        screens.check(page, "signing", "en");
        page.getByText("Sign with your passkey").press("Enter");

        assertThat(page.locator(".signing")).containsText("Applicant: signed on");
        DogPack.completeTask(engine, founder, number);
        assertThat(page.locator(".signing")).containsText("(SM2): sealed on");
        ConsoleFixture.openTab(page, "proof");
        // The application's clock is in the past, but the ledger's is not. A seal cannot be older than its receipts.
        OfficeService office = engine.service(OfficeService.class);
        TimeStampAuthority realTime = TimeStampAuthority.builtIn(office.office().seals(), InstantSource.system());
        office.configure(new OfficeService.Settings(
                console.bean(OfficeService.Settings.class).url(), Optional.empty(), Optional.of(realTime)));
        Path dossier = page.waitForDownload(
                        () -> page.locator(".dossier a[download]").click())
                .path();
        X509CertificateHolder authority = office.office().issuerKey().chain().getLast();
        assertThat(new DossierVerifier(
                                List.of(authority),
                                List.of(),
                                List.of(),
                                WitnessPolicy.parse(
                                        console.bean(LogKeyFile.class).policy()))
                        .verify(dossier)
                        .findings())
                .isEmpty();
    }
}
