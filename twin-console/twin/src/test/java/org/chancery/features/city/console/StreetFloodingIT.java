package org.chancery.features.city.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.features.registers.engine.RegistersModule;
import org.chancery.processes.ShippedPacks;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds the pack street-flooding to a running city, and follows one flood from the first report to the reopening. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class StreetFloodingIT {

    private static final Actor ADMIN = new Actor("p-admin", "city", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final Actor CREW = new Actor("p-crew", "facilities", Set.of(Actor.Role.CLERK), Set.of("facilities"));
    private static final String GAUGE = "urn:ngsi-ld:WaterGauge:g1";
    private static final String BARRIER = "urn:ngsi-ld:Barrier:b1";
    private static final String DISTRICT = """
    {"type": "FeatureCollection", "features": [{"type": "Feature", "properties": {"type": "District", "id": "r", "name": "Riverside"},
      "geometry": {"type": "Polygon", "coordinates": [[[113, 28], [113.01, 28], [113.01, 28.01], [113, 28.01], [113, 28]]]}}]}""";
    private static final String DEVICES = """
    type,id,name,longitude,latitude,period,observes
    Underpass,station,Station underpass,113.003,28.003,,
    WaterGauge,g1,Station gauge,113.0031,28.003,5,urn:ngsi-ld:Underpass:station
    Barrier,b1,Station barrier,113.0035,28.003,60,urn:ngsi-ld:Underpass:station
    """;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    @TempDir
    private Path directory;

    private ConsoleFixture console;
    private Engine engine;
    private DeviceUplink uplink;
    private final ScheduledExecutorService devices = Executors.newSingleThreadScheduledExecutor();
    private volatile String barrier = "open";
    private volatile double depth;

    @BeforeEach
    void start() {
        console = ConsoleFixture.with(Object.class, directory.resolve("data"), Map.of("chancery.city.enabled", true));
        engine = console.bean(Engine.class);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> twin().ingest().status().accepting());
    }

    @AfterEach
    void stop() {
        devices.close();
        Optional.ofNullable(uplink).ifPresent(DeviceUplink::close);
        console.close();
    }

    @Test
    void reportsAndWaterOpenOneCaseThatClosesAndReopensTheRoad() throws IOException {
        deployAndConnect();
        Page page = console.openAs("city", "en", ColorScheme.LIGHT, 1280, 800);

        List<String> reports = Stream.of("p-ann", "p-bo").map(this::report).toList();
        awaitStep("verify");
        assertThat(barrier).as("reports alone close nothing").isEqualTo("open");

        depth = 42;
        awaitStep("drain");
        assertThat(barrier).isEqualTo("closed");
        readMap(page);
        readWall(page, reports);
        readTask();

        depth = 0;
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .during(Duration.ofSeconds(6))
                .until(() -> floodCases().size() == 1 && barrier.equals("closed"));
        String number = floodCases().getFirst().number();
        String task = engine.tasks().inbox(CREW, number).getFirst().id();
        engine.tasks().claim(CREW, task);
        engine.tasks().complete(CREW, task, Map.of("drained", true, "work", "Pumped out"));
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> floodCases().isEmpty());
        assertThat(barrier).isEqualTo("open");

        readAlertThatOutlastsItsCase(page);
        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private void deployAndConnect() throws IOException {
        Path csv = Files.writeString(directory.resolve("devices.csv"), DEVICES);
        ImportCommandFixture.run(console, Files.writeString(directory.resolve("district.geojson"), DISTRICT));
        assertThat(ImportCommandFixture.run(console, csv).output()).contains("The type WaterGauge cannot be imported");

        ModelFiles pack = ShippedPacks.files("street-flooding");
        String faster =
                pack.texts().get("fld.bpmn").replaceAll("(\"window\" value=\"|Expression\">)PT(1|5|10)M", "$1PT5S");
        engine.models()
                .deploy(ADMIN, "fld", pack.with(Map.of("fld.bpmn", faster)).resources());
        await().until(() -> twin().domains().type("WaterGauge").isPresent());
        assertThat(ImportCommandFixture.run(console, csv).exitCode()).isZero();
        new RegistersModule()
                .loadDemoData(
                        engine, "flood-sites.csv", "siteId,name,validFrom\nstation,Station underpass,2020-01-01\n");

        uplink = twin().ingest().connectGateway(ADMIN, "cabinet", List.of(GAUGE, BARRIER), console.bean(Clock.class));
        uplink.onCommand((device, attribute, value) -> {
            barrier = value;
            return Optional.empty();
        });
        devices.scheduleWithFixedDelay(this::sendReadings, 0, 1, TimeUnit.SECONDS);
    }

    private String report(String person) {
        Actor citizen = new Actor(person, "public", Set.of(Actor.Role.APPLICANT), Set.of());
        return engine.cases().start(citizen, "flr", Map.of("site", "station"), person);
    }

    private void readMap(Page page) {
        twin().ngsi()
                .handle(ADMIN, NgsiService.Request.json("POST", "/entities", """
        {"id": "urn:ngsi-ld:AirQualityObserved:quay", "type": "AirQualityObserved", "pm25": 300,
         "location": {"type": "Point", "coordinates": [113.008, 28.007]}}""".getBytes(StandardCharsets.UTF_8)));
        page.navigate("city?layer=flooding");
        assertThat(page.locator("#city-figure-deepest")).containsText(Pattern.compile("42.cm\\s*Station underpass"));
        assertThat(page.locator("#city-figure-air")).containsText("350");
        assertThat(page.locator("#city-alerts")).containsText(Pattern.compile("Street flooded.*Flooding reported"));

        page.locator("#city-alerts [data-alert]").first().press("Enter");
        assertThat(page.locator(".city-panel")).containsText(Pattern.compile("\\d.cm; the threshold is 15.cm"));
        assertThat(page.locator(".city-panel")).not().containsText("has ended");
        page.navigate("city?layer=flooding");
        page.locator("#city-to-also-air").press("Enter");
        assertThat(page.locator(".city-legend h2"))
                .hasText(new String[] {"Underpasses by water depth", "Stations by AQI"});
        page.waitForFunction("""
        () => ['Underpass', 'AirQualityObserved'].every((type) => document.querySelector('city-stage').city?.map
          .queryRenderedFeatures({ layers: ['points'] }).some(({ properties }) => properties.type === type))""");
        screens.check(page, "city-flooding", "en");
    }

    private void readWall(Page page, List<String> reports) {
        page.locator("#city-to-wall").press("Enter");
        page.locator("#city-to-wall-flooding").press("Enter");
        assertThat(page.locator("#city-figure-flood-reports .city-figure-amount"))
                .hasText("2");
        assertThat(page.locator("#city-figure-air")).hasCount(0);
        assertThat(page.locator(".city-trends h2").first()).hasText("Water depth, last 3 hours");
        assertThat(page.locator(".city-trends city-chart svg").first()).isVisible();
        assertThat(page.locator("#city-cases-by-district")).containsText("Riverside 1");
        assertThat(page.content()).doesNotContain(reports).doesNotContain("p-ann", "FLR-");
        screens.check(page, "city-flooding-wall", "en");
    }

    private void readTask() {
        Page page = console.openAs("inspector", "en", ColorScheme.LIGHT, 1280, 800);
        String number = floodCases().getFirst().number();
        page.navigate(
                "inbox?task=" + engine.tasks().inbox(CREW, number).getFirst().id());
        assertThat(page.locator(".task-beside .exhibits"))
                .containsText(Pattern.compile(
                        "Station underpass\\s*District\\s*Riverside\\s*Latitude, longitude\\s*28.00300, 113.00300"));
        screens.screenshot(page, "city-flooding-task");
        page.close();
    }

    /** The citizens' reports count for half an hour. */
    private void readAlertThatOutlastsItsCase(Page page) {
        page.navigate("city?layer=flooding");
        Locator alert = page.locator("#city-alerts [data-alert]").last();
        assertThat(alert).containsText(Pattern.compile("Flooding reported.*Still active, case ended"));
        alert.press("Enter");
        assertThat(page.locator(".city-panel")).containsText("Its case has ended, but this alert is still active.");
        screens.check(page, "city-flooding-case-ended", "en");
    }

    private void awaitStep(String step) {
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(floodCases())
                        .singleElement()
                        .satisfies(open -> assertThat(open.tokens()).contains(step)));
    }

    private void sendReadings() {
        Instant now = console.bean(Clock.class).instant();
        uplink.report(List.of(
                new DeviceUplink.Report(GAUGE, now, Map.of("waterDepth", depth)),
                new DeviceUplink.Report(BARRIER, now, Map.of("barrier", barrier))));
    }

    private List<CityCaseService.CityCase> floodCases() {
        return engine.service(CityCaseService.class).cases(ADMIN, Optional.empty()).stream()
                .filter(open -> open.service().equals("fld"))
                .toList();
    }

    private TwinNode twin() {
        return console.bean(TwinNode.class);
    }
}
