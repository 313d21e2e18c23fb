package org.chancery.features.city.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.BrowserRetry;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.Actor;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs the application with a {@link StagedCityFixture} whose corridor has just jammed; one per test class. */
@Requires(Tool.CHROMIUM)
abstract class CityDashboardFixture {

    static final Duration TIMEOUT = Duration.ofMillis((long) BrowserRetry.TIMEOUT_MILLIS);

    /** Drags the map by 60 pixels and returns any problems. */
    static final String DRAG = """
            async () => {
              const { map } = document.querySelector('city-stage').city;
              const canvas = map.getCanvas(), full = canvas.width, box = canvas.getBoundingClientRect();
              const held = map.unproject([300, 300]);
              const mouse = (type, x, buttons) => canvas.dispatchEvent(
                  new MouseEvent(type, { bubbles: true, buttons, clientX: box.x + x, clientY: box.y + 300 }));
              const frame = () => new Promise(requestAnimationFrame);
              mouse('mousedown', 300, 1);
              for (const x of [320, 340, 360]) {
                mouse('mousemove', x, 1);
                await frame();
              }
              const sketched = canvas.width, { x } = map.project(held);
              mouse('mouseup', 360, 0);
              for (const end = Date.now() + 30_000; canvas.width < full && Date.now() < end; ) await frame();
              return sketched < full && Math.abs(x - 360) < 2 && canvas.width === full
                  ? '' : `${full}, ${sketched} and ${canvas.width} pixels wide; at ${x}`;
            }""";

    @TempDir
    static Path data;

    static ConsoleFixture console;
    static StagedCityFixture city;
    static Instant calm;
    static Alert jam;

    final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
    final List<Page> opened = new ArrayList<>();

    @BeforeAll
    static void stageTrafficJam() {
        console = ConsoleFixture.with(
                StagedCityFixture.TwinConfiguration.class, data, Map.of("chancery.city.enabled", "true"));
        city = new StagedCityFixture(console);
        city.report(10, 0);
        calm = city.now().plusSeconds(30).truncatedTo(ChronoUnit.SECONDS);
        city.advanceClock(Duration.ofMinutes(10));
        city.report(9, 1);
        jam = await().atMost(TIMEOUT)
                .until(
                        () -> activeAlert("congestion")
                                .filter(alert -> alert.caseNumber().isPresent()),
                        Optional::isPresent)
                .orElseThrow();
    }

    static Optional<Alert> activeAlert(String rule) {
        return city.services().alerts().listActive(Actor.TWIN, Optional.empty()).stream()
                .filter(alert -> alert.rule().equals(rule))
                .findFirst();
    }

    @AfterAll
    static void close() {
        console.close();
    }

    /** Runs one step of a longer test with the same set-up and checks as a test of its own. */
    void step(Runnable step) {
        continueJam();
        step.run();
        assertNoPageProblems();
    }

    @BeforeEach
    void continueJam() {
        city.report(0, 1);
    }

    @AfterEach
    void assertNoPageProblems() {
        opened.forEach(page -> page.context().close());
        opened.clear();
        List<String> browserErrors = List.copyOf(console.browserErrors);
        console.browserErrors.clear();
        assertThat(screens.findings()).isEmpty();
        assertThat(browserErrors).isEmpty();
    }

    Page openAs(String name, String language) {
        opened.add(console.openAs(name, language, ColorScheme.LIGHT, 1280, 800));
        return opened.getLast();
    }

    /** Navigates as a link would, without reloading the page. */
    static void navigateInApp(Page page, String address) {
        page.locator(".screen h1").first().evaluate("""
                (heading, href) => {
                  const link = heading.appendChild(Object.assign(document.createElement('a'), { href }));
                  link.click();
                  link.remove();
                }""", address);
        page.waitForURL(url -> URLDecoder.decode(url, StandardCharsets.UTF_8).endsWith("/" + address));
    }

    /** Reports two days of smog in the signal's district and opens a case that awaits a signature. */
    static CityCase openSmogCase() {
        String district = city.districtOf(StagedCityFixture.SIGNAL);
        city.reportSmog(district);
        CityCaseService cityCases = city.services().cityCases();
        cityCases.open(Actor.TWIN, "cte", Map.of(CityCaseService.SUBJECT, district, "rule", "pollution"), "smog");
        return await().atMost(TIMEOUT)
                .until(
                        () -> cityCases.cases(Actor.TWIN, Optional.empty()).stream()
                                .filter(open -> open.tokens().contains("sign"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    static String loginTicket(Page page) {
        return page.context().cookies().stream()
                .filter(cookie -> cookie.name.endsWith("chancery-login"))
                .findFirst()
                .orElseThrow()
                .value;
    }

    /** Asks what closing a road of the corridor would do now, and waits for the answer. */
    static void forecastClosure(Page page) {
        navigateInApp(page, "city?entity=urn:ngsi-ld:Road:B3C3");
        page.locator("#city-act-what-if").press("Enter");
        page.locator("#city-obstruction").selectOption("closed");
        page.locator("#city-period-days").selectOption("now");
        page.locator("#city-confirm").press("Enter");
        page.locator("#city-forecast .city-trend").first().waitFor();
    }
}
