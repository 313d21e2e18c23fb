package org.chancery.features.city.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FilePayload;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.HttpIngestService;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.ingest.DeviceKey;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.locationtech.jts.geom.Coordinate;

/** Sets up an empty city as the how-to guides describe: map, devices, corridor, gateway and rota. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class ImportedCityIT {

    private static final String MAP =
            "../../twin-console/twin/src/test/resources/org/chancery/features/city/importer/block.osm.pbf";
    private static final String DETECTOR = "urn:ngsi-ld:Detector:d1";
    private static final String SECRET = "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private record WebhookCall(Headers headers, String body) {}

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
    private final List<WebhookCall> calls = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private GreenMail mail;
    private HttpServer webhook;
    private ConsoleFixture console;

    @BeforeEach
    void start() throws IOException {
        ServerSetup smtp = ServerSetup.SMTP.dynamicPort();
        smtp.setServerStartupTimeout(TIMEOUT.toMillis());
        mail = new GreenMail(smtp);
        mail.start();
        webhook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            calls.add(new WebhookCall(
                    exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            exchange.sendResponseHeaders(calls.size() == 1 ? 500 : 204, -1);
        });
        webhook.start();
        console = ConsoleFixture.with(
                Object.class,
                directory.resolve("data"),
                Map.of(
                        "chancery.city.enabled",
                        true,
                        "chancery.mail.host",
                        "127.0.0.1",
                        "chancery.mail.port",
                        mail.getSmtp().getPort(),
                        "chancery.mail.security",
                        "none",
                        "chancery.mail.from",
                        "alerts@city.example",
                        "chancery.mail.console",
                        "https://city.example",
                        "chancery.city.webhook.url",
                        "http://127.0.0.1:" + webhook.getAddress().getPort(),
                        "chancery.city.webhook.secret-file",
                        Files.writeString(directory.resolve("secret"), "whsec_" + SECRET)
                                .toString()));
        await().atMost(TIMEOUT)
                .until(() -> console.bean(TwinNode.class).ingest().status().accepting());
    }

    @AfterEach
    void stop() {
        console.close();
        mail.stop();
        webhook.stop(0);
    }

    @Test
    void officeSetsUpItsOwnCity() throws Exception {
        uploadMap();
        importDevices();
        Page operator = console.openAs("city", "en", ColorScheme.LIGHT, 1280, 800);
        drawCorridor(operator);

        addShift(operator);
        receiveAlert(operator);
        reportThroughGateway(operator);

        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private void uploadMap() throws IOException {
        Page page = console.openAs("admin");
        page.navigate("city-import");
        byte[] map = Files.readAllBytes(Path.of(MAP));
        upload(page, "cut.pbf", Arrays.copyOf(map, map.length - 9));
        assertThat(page.locator("#import-result")).containsText("文件已损坏或不完整");
        upload(page, "metres.csv", "type,id,longitude,latitude\nLamp,1,391998,3121095\n".getBytes(UTF_8));
        assertThat(page.locator("#import-result")).containsText("超出该坐标系的范围");
        page.locator("#import-crs").fill("EPSG:4547");
        upload(page, "metres.csv", "type,id,longitude,latitude\nLamp,1,391998,3121095\n".getBytes(UTF_8));
        assertThat(page.locator("#import-result")).containsText("经度 112.9");
        page.locator("#import-crs").fill("");
        upload(page, "block.pbf", map);
        assertThat(page.locator("#import-result")).containsText("way/27");
        screens.check(page, "city-import", "zh-CN");
        assertThat(city().ofType(CityVocabulary.ROAD)).isEmpty();

        page.locator("#import-apply").press("Enter");
        assertThat(page.locator("#import-result")).containsText("新增或更新 9 条");
        page.close();
    }

    private static void upload(Page page, String name, byte[] content) {
        page.locator("chancery-upload:defined input")
                .setInputFiles(new FilePayload(name, "application/octet-stream", content));
        page.locator("chancery-upload button").press("Enter");
    }

    private void importDevices() throws IOException {
        Path file = Files.writeString(directory.resolve("devices.csv"), """
    type,id,longitude,latitude,observes,period
    Detector,d1,113.001,28,osm-w20-1,3600
    Detector,d2,28,113.003,osm-w20-2,3600
    """);
        ImportCommandFixture refused = ImportCommandFixture.run(console, file);
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.output())
                .contains("Detector: 1 new", "devices.csv:3: The coordinates", "The city was not changed");
        assertThat(ImportCommandFixture.run(console, file, "--skip-invalid", "--preview")
                        .exitCode())
                .isZero();
        assertThat(city().entity(DETECTOR)).isEmpty();

        assertThat(ImportCommandFixture.run(console, file, "--skip-invalid").output())
                .contains("Added or updated: 1");
    }

    private void drawCorridor(Page page) {
        page.navigate("city?entity=urn:ngsi-ld:Road:osm-w20-1");
        assertThat(page.locator("city-stage")).hasAttribute("data-state", "drawn");
        selectEachDirection(page);
        page.getByText("Start a corridor here").press("Enter");
        assertThat(page.locator(".city-panel")).containsText("Now select the last road");
        page.locator(".city-panel a[href*='osm-w21-2']").press("Enter");
        page.locator("#city-act-save-corridor").press("Enter");
        page.locator("#city-name").fill("Mill Lane North");
        screens.check(page, "city-corridor", "en");
        page.locator("#city-confirm").press("Enter");
        page.locator(".city-panel").getByText("Mill Lane North").press("Enter");
        page.locator("#city-act-weather").press("Enter");
        page.locator("#city-choice").selectOption("fog");
        page.locator("#city-confirm").press("Enter");
        assertThat(page.locator(".city-panel")).containsText("The weather was saved");
        assertThat(city().entity(DETECTOR).orElseThrow().value(CityVocabulary.ENTRY))
                .contains(true);
    }

    /** Clicks just left, then just right of the selected road's centre line. */
    private void selectEachDirection(Page page) {
        Coordinate[] line = city().entity("urn:ngsi-ld:Road:osm-w20-1")
                .flatMap(CityEntity::location)
                .orElseThrow()
                .getCoordinates();
        for (int side : List.of(-1, 1)) {
            List<?> at = (List<?>) page.evaluate("""
        ([side, ...ends]) => {
          const { map } = document.querySelector('city-stage').city;
          const [from, to] = [ends.slice(0, 2), ends.slice(2)].map((end) => map.project(end));
          const along = to.sub(from);
          const { x, y } = from.add(along.mult(0.3)).add(along.unit().perp().mult(3 * side));
          const { left, top } = map.getCanvas().getBoundingClientRect();
          return [left + x, top + y];
        }""", List.of(side, line[0].x, line[0].y, line[1].x, line[1].y));
            page.mouse().click(((Number) at.get(0)).doubleValue(), ((Number) at.get(1)).doubleValue());
            assertThat(page.locator(".city-panel")).containsText(side < 0 ? "heads west" : "heads east");
        }
    }

    private void reportThroughGateway(Page page) throws Exception {
        String gateway =
                "{'id':'urn:ngsi-ld:Gateway:lora','type':'Gateway','mapping':{'value':{'device':'/id','values':{'occupancy':'/v'}}}}";
        String administrator = "admin:" + ConsoleFixture.PASSWORD;
        assertThat(post("/ngsi-ld/v1/entities", administrator, gateway.replace("/v", "v")))
                .isEqualTo(400);
        assertThat(post("/ngsi-ld/v1/entities", administrator, gateway)).isEqualTo(201);
        DeviceService devices = console.bean(Engine.class).service(DeviceService.class);
        Actor admin = RegistrationCaseFixture.actor(console, "admin");
        String password =
                new DeviceKey(devices.issueKeys(admin, List.of("lora"), "").get("lora")).password();
        devices.issueKeys(admin, List.of(DETECTOR), "lora");

        assertThat(post(HttpIngestService.PATH, administrator, "{'id':'d1','v':61}"))
                .isEqualTo(401);
        assertThat(post(HttpIngestService.PATH, "lora:" + password, " ".repeat(70_000)))
                .isEqualTo(413);
        assertThat(post(HttpIngestService.PATH, "lora:" + password, "{'id':'d1','v':61}"))
                .isEqualTo(204);

        CityDashboardFixture.navigateInApp(page, "city?entity=" + DETECTOR);
        assertThat(page.locator("#city-reported")).containsText("vouched for by the gateway");
    }

    private void addShift(Page page) {
        Engine engine = console.bean(Engine.class);
        for (String name : List.of("zhao", "sun")) {
            Actor person = new Actor("p-" + name, "city", Set.of(Actor.Role.CITY_OPERATOR), Set.of("city"));
            engine.service(AccountService.class)
                    .provision(List.of(UserAccount.of(person, name + "@city.example", Map.of("und", name), "")));
        }
        page.navigate("on-call");
        page.locator("#shift-add").press("Enter");
        assertThat(page.locator(".notice-problem")).containsText("Choose a city operator");
        page.locator("#shift-person").selectOption("p-zhao");
        page.locator("#shift-weeks").selectOption("4");
        page.locator("#shift-add").press("Enter");
        assertThat(page.locator("#on-call-now")).containsText("zhao");
        page.locator("tbody button").last().press("Enter");
        assertThat(page.locator("tbody tr")).hasCount(3);
        screens.check(page, "on-call", "en");
    }

    private void receiveAlert(Page page) throws Exception {
        String corridor = city().entity(DETECTOR)
                .orElseThrow()
                .links(CityVocabulary.ON_CORRIDOR)
                .getFirst();
        Instant now = console.bean(Clock.class).instant().truncatedTo(ChronoUnit.SECONDS);
        console.bean(TwinNode.class)
                .journal()
                .append(IntStream.rangeClosed(1, 20)
                        .mapToObj(i -> new SensorReading(
                                DETECTOR,
                                CityVocabulary.OCCUPANCY,
                                now.minusSeconds(30L * (20 - i)),
                                50.0 + i,
                                i,
                                ReadingQuality.TRUSTED))
                        .toList());

        await().atMost(TIMEOUT).until(() -> calls.size() > 1 && mail.getReceivedMessages().length > 0);
        String alert = console.bean(Engine.class)
                .service(AlertService.class)
                .listActive(Actor.TWIN, Optional.empty())
                .getFirst()
                .id();
        assertThat(mail.getReceivedMessages()).singleElement().satisfies(message -> {
            assertThat(message.getAllRecipients()[0]).hasToString("zhao@city.example");
            assertThat(message.getSubject()).contains("[P2]", "Mill Lane North");
            assertThat((String) message.getContent()).contains("https://city.example/city?alert=" + alert);
        });
        WebhookCall retry = calls.get(1);
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Base64.getDecoder().decode(SECRET), "HmacSHA256"));
        String signed = calls.getFirst().headers().getFirst("webhook-id") + "."
                + retry.headers().getFirst("webhook-timestamp") + "." + retry.body();
        assertThat(retry.headers().getFirst("webhook-signature"))
                .isEqualTo("v1," + Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(UTF_8))));
        assertThat(retry.body()).contains("\"type\":\"alert.raised\"", corridor);
        await().atMost(TIMEOUT)
                .until(() -> console.bean(Engine.class)
                        .service(AlertService.class)
                        .get(Actor.TWIN, alert)
                        .caseNumber()
                        .isPresent());
        assertThat(console.bean(DigitalTwin.class)
                        .ngsi()
                        .handle(
                                RegistrationCaseFixture.actor(console, "city"),
                                NgsiService.Request.json("DELETE", "/corridors/" + corridor, new byte[0]))
                        .status())
                .as("deleting a corridor with an open case")
                .isEqualTo(409);
        page.navigate("city?alert=" + alert);
        assertThat(page.locator(".city-panel")).containsText(Pattern.compile("Sent to.*zhao"));
    }

    private CityState city() {
        return console.bean(DigitalTwin.class).readModel(Actor.TWIN).now();
    }

    private int post(String path, String credentials, String json) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(console.address()).resolve(path))
                .header("Content-Type", "application/json")
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)))
                .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }
}
