package org.chancery.features.city.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.sun.net.httpserver.HttpServer;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a small map, and reads and searches it in the browser. The office also has a tile service. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class CityMapIT {

    private static final String MAP = """
    <osm>
      <node id='1' lon='113.000' lat='28.000'/><node id='2' lon='113.010' lat='28.000'/>
      <node id='3' lon='113.010' lat='28.006'/><node id='4' lon='113.000' lat='28.006'/>
      <node id='5' lon='113.001' lat='28.002'/><node id='6' lon='113.009' lat='28.002'/>
      <node id='7' lon='113.005' lat='28.006'/><node id='8' lon='113.000' lat='28.004'/>
      <way id='20'><nd ref='5'/><nd ref='6'/><tag k='highway' v='primary'/><tag k='name' v='Mill Lane'/>
        <tag k='name:sv' v='Kvarngränd'/><tag k='name:etymology' v='Watermill'/></way>
      <way id='21'><nd ref='4'/><nd ref='7'/><nd ref='8'/><nd ref='4'/><tag k='natural' v='water'/></way>
      <way id='22'><nd ref='3'/><nd ref='7'/><nd ref='6'/><nd ref='3'/><tag k='leisure' v='park'/></way>
      <way id='23'><nd ref='1'/><nd ref='2'/><tag k='railway' v='rail'/></way>
      <way id='24'><nd ref='1'/><nd ref='2'/><nd ref='3'/><nd ref='4'/><nd ref='1'/></way>
      <way id='25'><nd ref='1'/><nd ref='5'/><nd ref='8'/><tag k='building' v='yes'/><tag k='name' v='Old Mill'/></way>
      <relation id='30'><member type='way' ref='24' role='outer'/><tag k='type' v='boundary'/>
        <tag k='boundary' v='administrative'/><tag k='admin_level' v='6'/><tag k='name' v='Riverside'/></relation>
    </osm>""";
    private static final String SKIPPED = "\"way/25\",\"osm-w25\",\"Old Mill\",\"The outline is not a closed ring.\"";

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
    private final List<String> tileRequests = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private HttpServer tileService;
    private ConsoleFixture console;

    @BeforeEach
    void start() throws IOException {
        tileService = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                tileRequests.add(exchange.getRequestURI() + " "
                        + exchange.getRequestHeaders().get("Cookie"));
                exchange.sendResponseHeaders(200, 0);
                ImageIO.write(
                        new BufferedImage(256, 256, BufferedImage.TYPE_INT_ARGB), "png", exchange.getResponseBody());
            }
        });
        tileService.start();
        String address = "http://127.0.0.1:" + tileService.getAddress().getPort() + "/{z}/{x}/{y}?key=secret";
        console = ConsoleFixture.with(
                Object.class,
                directory.resolve("data"),
                Map.of(
                        "chancery.city.enabled",
                        true,
                        "chancery.city.tiles.url",
                        address,
                        "chancery.city.tiles.credit",
                        "Survey Office"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> console.bean(TwinNode.class).ingest().status().accepting());
    }

    @AfterEach
    void stop() {
        console.close();
        tileService.stop(0);
    }

    @Test
    void operatorReadsAndSearchesAnImportedMap() throws IOException {
        Path map = Files.writeString(directory.resolve("map.osm"), MAP);
        downloadSkippedObjects(map);
        importMapAndAirStation(map);
        previewManyProblems();

        Page page = console.openAs("city", "en", ColorScheme.LIGHT, 1280, 800);
        readMap(page);
        assertThat(page.locator("#city-figure-air")).isVisible();
        assertThat(page.locator("#city-figure-speed, #city-figure-power")).hasCount(0);
        findStreet(page);
        findDeviceAndItsCase(page);
        addSilentDetector(page);

        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    private void downloadSkippedObjects(Path map) throws IOException {
        Page page = console.openAs("admin", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("city-import");
        page.locator("chancery-upload:defined input").setInputFiles(map);
        page.locator("chancery-upload button").press("Enter");
        Path list = page.waitForDownload(() -> page.locator("#import-skipped").press("Enter"))
                .path();
        assertThat(Files.readString(list)).contains(SKIPPED);
        page.close();
    }

    private void importMapAndAirStation(Path map) throws IOException {
        ImportCommandFixture.run(console, map, "--skipped", map.toString());
        assertThat(map).as("the list never replaces the map").hasContent(MAP);
        Path list = directory.resolve("skipped.csv");
        assertThat(ImportCommandFixture.run(console, map, "--skip-invalid", "--skipped", list.toString())
                        .output())
                .contains("District: 1 new", "[osm-w25 Old Mill]");
        assertThat(Files.readString(list)).contains(SKIPPED);

        Path station = Files.writeString(
                directory.resolve("air.csv"),
                "type,id,name,longitude,latitude,period\nAirStation,a1,Quay air,113.003,28.003,60\n");
        assertThat(ImportCommandFixture.run(console, station).exitCode())
                .as("the station finds its district")
                .isZero();
    }

    private void previewManyProblems() throws IOException {
        Path lamps = Files.writeString(
                directory.resolve("lamps.csv"),
                "type,id,longitude,latitude\n" + "Lamp,l1,113.003,28.003\n".repeat(30) + "Kite,k1,113.003,28.003\n");
        Path list = directory.resolve("lamps-skipped.csv");
        String output = ImportCommandFixture.run(console, lamps, "--preview", "--skipped", list.toString())
                .output();

        assertThat(output.lines().filter(line -> line.endsWith("[l1]"))).hasSize(5);
        assertThat(output).contains("[k1]", list + " lists them all");
        assertThat(Files.readAllLines(list)).hasSize(31);
    }

    private void addSilentDetector(Page page) throws IOException {
        Path detector = Files.writeString(
                directory.resolve("detector.csv"),
                "type,id,longitude,latitude,period,observes\nDetector,d1,113.002,28.002,60,osm-w20-5\n");
        ImportCommandFixture imported = ImportCommandFixture.run(console, detector);
        assertThat(imported.exitCode()).as(imported.output()).isZero();
        assertThat(page.locator("#city-figure-speed")).isVisible();
        assertThat(page.locator("#city-figure-speed")).not().containsText("jammed");
    }

    private void readMap(Page page) {
        assertThat(page.locator("city-stage")).hasAttribute("data-state", "drawn");
        page.waitForFunction("""
        () => ['water', 'parks', 'railways', 'district-names', 'street-names'].every((layer) =>
          document.querySelector('city-stage').city.map.queryRenderedFeatures({ layers: [layer] }).length > 0)""");
        assertThat(page.locator(".city-scale")).hasText(Pattern.compile("[125]0+ m"));
        assertThat(page.locator(".city-map-footer a")).isVisible();
        assertThat(page.locator(".city-map-footer"))
                .containsText(Pattern.compile("OpenStreetMap contributors.*Survey Office"));
        page.waitForFunction("document.querySelector('city-stage').city.map.isSourceLoaded('tiles')");
        assertThat(tileRequests)
                .as("without the user's cookies")
                .isNotEmpty()
                .allMatch(request -> request.endsWith("?key=secret null"));
    }

    private void findStreet(Page page) {
        search(page, "watermill");
        assertThat(page.locator(".city-panel li")).hasCount(0);
        search(page, "kvarngrand");
        assertThat(page.locator(".city-panel li")).containsText("Mill Lane");
        search(page, "mill");
        assertThat(page.locator(".city-panel li")).hasText(Pattern.compile("Mill Lane\\s*Street · Riverside"));
        screens.check(page, "city-search", "en");
        page.locator(".city-panel li a").press("Enter");
        assertThat(page.locator("#city-chosen")).hasText("Mill Lane");
        assertThat(page.locator(".city-panel li")).hasCount(2);
        page.waitForFunction("document.querySelector('city-stage').city.marked.geometry?.type === 'MultiLineString'");
    }

    private void findDeviceAndItsCase(Page page) {
        search(page, "quay");
        page.locator(".city-panel li a").press("Enter");
        assertThat(page.locator("#city-to-air")).hasAttribute("aria-current", "true");
        page.locator("#city-act-open").press("Enter");
        page.locator("#city-reason").fill("It has never reported");
        page.locator("#city-confirm").press("Enter");
        String number = page.locator(".city-panel [data-case]").getAttribute("data-case");

        search(page, number);
        page.locator(".city-panel [data-case]").press("Enter");
        assertThat(page.locator("#city-chosen")).containsText("Case " + number);
    }

    private static void search(Page page, String text) {
        page.locator("#city-find").fill(text);
        page.locator("#city-find").press("Enter");
        assertThat(page.locator("#city-chosen")).hasText("Results for “" + text + "”");
        assertThat(page.locator("#city-chosen")).isFocused();
    }
}
