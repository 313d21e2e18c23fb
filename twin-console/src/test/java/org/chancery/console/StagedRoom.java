package org.chancery.console;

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
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs the application with a {@link StagedCity} whose corridor has just jammed; one per test class. */
@Requires(Tool.CHROMIUM)
abstract class StagedRoom {

    static final Duration PATIENCE = Duration.ofMillis((long) Patiently.MILLIS);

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

    static Office office;
    static StagedCity city;
    static Instant calm;
    static Alert jam;

    final Gallery gallery = new Gallery(Path.of("target", "screens"));
    final List<Page> opened = new ArrayList<>();

    @BeforeAll
    static void aCalmHalfHourAndThenAJam() {
        office = Office.withCity(StagedCity.Parts.class, data);
        city = new StagedCity(office);
        city.report(10, 0);
        calm = city.now().plusSeconds(30).truncatedTo(ChronoUnit.SECONDS);
        city.pass(Duration.ofMinutes(10));
        city.report(9, 1);
        jam = await().atMost(PATIENCE)
                .until(
                        () -> standing("congestion")
                                .filter(alert -> alert.caseNumber().isPresent()),
                        Optional::isPresent)
                .orElseThrow();
    }

    static Optional<Alert> standing(String rule) {
        return city.room().alerts().standing(ControlRoom.TWIN, Optional.empty()).stream()
                .filter(alert -> alert.rule().equals(rule))
                .findFirst();
    }

    @AfterAll
    static void close() {
        office.close();
    }

    /** Runs one step of a longer test with the same set-up and checks as a test of its own. */
    void step(Runnable step) {
        theJamGoesOn();
        step.run();
        nothingToMend();
    }

    @BeforeEach
    void theJamGoesOn() {
        city.report(0, 1);
    }

    @AfterEach
    void nothingToMend() {
        opened.forEach(page -> page.context().close());
        opened.clear();
        List<String> complaints = List.copyOf(office.complaints);
        office.complaints.clear();
        assertThat(gallery.findings()).isEmpty();
        assertThat(complaints).isEmpty();
    }

    Page person(String name, String language) {
        opened.add(office.person(name, language, ColorScheme.LIGHT, 1280, 800));
        return opened.getLast();
    }

    /** Navigates as a link would, without reloading the page. */
    static void go(Page page, String address) {
        page.locator(".screen h1").first().evaluate("""
                (heading, href) => {
                  const link = heading.appendChild(Object.assign(document.createElement('a'), { href }));
                  link.click();
                  link.remove();
                }""", address);
        page.waitForURL(url -> URLDecoder.decode(url, StandardCharsets.UTF_8).endsWith("/" + address));
    }

    /** Reports two days of smog in the signal's district and opens a case that awaits a signature. */
    static CityCase smog() {
        String district = city.districtOf(StagedCity.SIGNAL);
        city.smog(district);
        Dispatch dispatch = city.room().dispatch();
        dispatch.open(ControlRoom.TWIN, "cte", Map.of(Dispatch.SUBJECT, district, "rule", "pollution"), "smog");
        return await().atMost(PATIENCE)
                .until(
                        () -> dispatch.cases(ControlRoom.TWIN, Optional.empty()).stream()
                                .filter(open -> open.tokens().contains("sign"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    static String ticket(Page page) {
        return page.context().cookies().stream()
                .filter(cookie -> cookie.name.endsWith("chancery-login"))
                .findFirst()
                .orElseThrow()
                .value;
    }
}
