package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.chancery.console.access.Accounts;
import org.chancery.engine.Actor;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.testkit.Suite;
import org.chancery.twin.SyntheticCity;
import org.chancery.twin.Terms;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Opens each panel of the operations room in both languages, for the checks and screenshots of {@link Gallery}. */
@Tag(Suite.ACCESSIBILITY)
class CityPicturesIT extends StagedRoom {

    /** One colour scheme per language, so that both schemes are covered. */
    private static final Map<String, ColorScheme> LIGHTS = Map.of("en", ColorScheme.DARK, "zh-CN", ColorScheme.LIGHT);

    private static final String DRAWN = """
            async () => {
              const { city } = document.querySelector('city-stage');
              await new Promise(requestAnimationFrame);
              city.map.triggerRepaint();
              await city.map.once('idle');
            }""";

    private static CityCase smog;

    @BeforeAll
    static void moreIsAmiss() {
        smog = smog();
        city.refuse(jam.caseNumber().orElseThrow());
        city.stick(
                city.ofType(Terms.METER)
                        .filter(meter -> !meter.isPersonal())
                        .findFirst()
                        .orElseThrow()
                        .id(),
                4);
        city.pass(Duration.ofMinutes(1));
        Actor colleague =
                office.part(Accounts.class).byName("city2").orElseThrow().actor();
        city.room().alerts().escalate(colleague, jam.id(), "K3 +12 min, K7 +15 min");
    }

    /** The last step advances the clock by two hours, which ends all sessions. */
    @Test
    void takePictures() {
        List<String> languages = List.of("en", "zh-CN");
        languages.forEach(language -> step(() -> laptopPhoneAndWall(language)));
        languages.forEach(language -> step(() -> panelsAndThePast(language)));
        languages.forEach(language -> step(() -> signature(language)));
        step(this::signatureThatIsOverdue);
    }

    private void laptopPhoneAndWall(String language) {
        Page page = person("city", language);
        for (List<Integer> size : List.of(List.of(1280, 800), List.of(390, 1600), List.of(3840, 2160))) {
            page.setViewportSize(size.get(0), size.get(1));
            boolean wall = size.getFirst() > 1280;
            go(page, wall ? "city?view=wall" : "city");
            assertThat(page.locator(".city-board")).hasAttribute("data-view", wall ? "wall" : "map");
            for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
                page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
                picture(page, language + "-" + size.getFirst() + "-" + scheme);
            }
        }
    }

    private void panelsAndThePast(String language) {
        Page page = person("city", language);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(LIGHTS.get(language)));
        page.locator("[data-alert='" + jam.id() + "']").click();
        page.locator("#city-evidence svg").waitFor();
        picture(page, language + "-alert");
        page.locator("#city-act-assign").click();
        page.locator("#city-person").waitFor();
        picture(page, language + "-assign");
        page.locator(".city-panel a.case-number").click();
        page.locator(".city-case .is-token").first().waitFor();
        picture(page, language + "-case");
        go(page, "city?layer=air&entity=" + smog.subject());
        picture(page, language + "-district");
        go(page, "city?layer=facilities&entity=" + StagedCity.SIGNAL);
        page.locator("#city-reported").waitFor();
        picture(page, language + "-device");
        page.locator("#city-reported .city-told a").first().click();
        city.pass(Duration.ofMinutes(1)); // so that the reading is anchored in the main ledger
        city.report(0, 1);
        page.locator("#city-proof").waitFor();
        picture(page, language + "-proof");
        go(page, "city?entity=" + SyntheticCity.CORRIDOR);
        page.locator("#city-compare").click();
        page.locator("#city-what-if svg").waitFor();
        page.locator("#city-what-if").evaluate("part => part.scrollIntoView()");
        picture(page, language + "-what-if");
        go(page, "city?layer=energy&at=" + calm);
        page.locator(".city-board[data-past]").waitFor();
        picture(page, language + "-past");
        go(page, "city?view=table&alert=" + jam.id());
        page.locator("#city-evidence svg").waitFor();
        gallery.look(page, "city-table", language);
    }

    private void signature(String language) {
        Page page = person("environment", language);
        page.locator(".task-name").click();
        page.locator(".holding button").waitFor();
        if (page.locator("[data-key=claim]").isVisible()) {
            page.locator("[data-key=claim]").click();
        }
        page.locator("[data-key=form] input[type=radio]").first().waitFor();
        gallery.look(page, "city-signature", language);
    }

    private void signatureThatIsOverdue() {
        city.pass(Duration.ofHours(2));
        city.report(0, 1);
        Page officer = person("environment", "zh-CN");
        officer.locator(".task-name").click();
        officer.locator(".clock[data-state=LATE]").waitFor();
        gallery.picture(officer, "city-signature-overdue");
        picture(person("city", "en"), "overdue");
    }

    private void picture(Page page, String name) {
        page.locator(".city-board:not([aria-busy]) city-stage[data-state=drawn]")
                .waitFor();
        page.evaluate(DRAWN);
        gallery.picture(page, "city-" + name);
    }
}
