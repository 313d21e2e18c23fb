package org.chancery.features.city.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.util.List;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints the map's first paint and frame rate: {@code ./chancery bench frames}. */
@Tag(Suite.BENCHMARK)
class CityFrameRateIT extends CityDashboardFixture {

    private static final int SENSORS = Integer.getInteger("chancery.sensors", 10_000);

    /** Pans the map for six seconds, and describes how fast it was drawn. */
    static final String MEASURE = """
                    async () => {
                      const at = (name) => Math.round(performance.getEntriesByName(name)[0].startTime);
                      const { map } = document.querySelector('city-stage').city;
                      let frames = 0;
                      map.on('render', () => frames++);
                      const begun = performance.now();
                      for (const by of [[250, 0], [-250, 150], [0, -150]]) {
                        map.panBy(by, { duration: 2000, essential: true }); // also where motion is reduced
                        await new Promise((done) => setTimeout(done, 2000));
                      }
                      const rate = (1000 * frames / (performance.now() - begun)).toFixed(1);
                      const gl = map.getCanvas().getContext('webgl2');
                      const renderer = gl.getParameter(gl.getExtension('WEBGL_debug_renderer_info').UNMASKED_RENDERER_WEBGL);
                      return `first paint ${at('first-contentful-paint')} ms, map ${at('city-drawn')} ms, ${rate} frames/s on ${renderer}`;
                    }""";

    @Test
    void firstPaintAndFramesWhilePanning() {
        city.generate(SENSORS);
        Page page = openAs("auditor", "en");
        for (String query : List.of("layer=traffic", "layer=energy")) {
            city.report(0, 1);
            page.navigate("city?" + query);
            assertThat(page.locator("city-stage")).hasAttribute("data-state", "drawn");
            System.out.printf("city, %s sensors, %s: %s%n", SENSORS, query, page.evaluate(MEASURE));
        }
    }
}
