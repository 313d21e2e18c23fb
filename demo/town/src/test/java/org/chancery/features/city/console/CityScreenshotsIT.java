package org.chancery.features.city.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Opens each panel of the operations room in both languages, for the checks and screenshots of {@link ScreenChecker}.
 */
@Tag(Suite.ACCESSIBILITY)
class CityScreenshotsIT extends CityDashboardFixture {

    /** One colour scheme per language, so that both schemes are covered. */
    private static final Map<String, ColorScheme> COLOR_SCHEMES =
            Map.of("en", ColorScheme.DARK, "zh-CN", ColorScheme.LIGHT);

    private static final String DRAWN = """
            async () => {
              const { city } = document.querySelector('city-stage');
              await new Promise(requestAnimationFrame);
              city.map.triggerRepaint();
              await city.map.once('idle');
            }""";

    private static CityCase smog;

    @BeforeAll
    static void stageMoreProblems() {
        smog = openSmogCase();
        city.rejectCommand(jam.caseNumber().orElseThrow());
        city.reportStuckValue(
                city.ofType(CityVocabulary.METER)
                        .filter(meter -> !meter.isPersonal())
                        .findFirst()
                        .orElseThrow()
                        .id(),
                4);
        city.advanceClock(Duration.ofMinutes(1));
        Actor colleague = console.bean(AccountStore.class)
                .findByUsername("city2")
                .orElseThrow()
                .actor();
        city.services().alerts().escalate(colleague, jam.id(), "K3 +12 min, K7 +15 min");
    }

    /** The last step advances the clock by two hours, which ends all sessions. */
    @Test
    void takePictures() {
        List<String> languages = List.of("en", "zh-CN");
        languages.forEach(language -> step(() -> captureScreenSizes(language)));
        languages.forEach(language -> step(() -> capturePanelsAndHistory(language)));
        languages.forEach(language -> step(() -> captureSignatureTask(language)));
        step(this::captureOverdueSignature);
    }

    private void captureScreenSizes(String language) {
        Page page = openAs("city", language);
        for (List<Integer> size : List.of(List.of(1280, 800), List.of(390, 1600), List.of(3840, 2160))) {
            page.setViewportSize(size.get(0), size.get(1));
            boolean wall = size.getFirst() > 1280;
            navigateInApp(page, wall ? "city?view=wall" : "city");
            assertThat(page.locator(".city-board")).hasAttribute("data-view", wall ? "wall" : "map");
            for (ColorScheme scheme : List.of(ColorScheme.DARK, ColorScheme.LIGHT)) {
                page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
                screenshot(page, language + "-" + size.getFirst() + "-" + scheme);
            }
        }
    }

    private void capturePanelsAndHistory(String language) {
        Page page = openAs("city", language);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(COLOR_SCHEMES.get(language)));
        page.locator("[data-alert='" + jam.id() + "']").click();
        page.locator("#city-evidence svg").waitFor();
        screenshot(page, language + "-alert");
        page.locator("#city-act-assign").click();
        page.locator("#city-person").waitFor();
        screenshot(page, language + "-assign");
        page.locator(".city-panel a.case-number").click();
        page.locator(".city-case .is-token").first().waitFor();
        screenshot(page, language + "-case");
        navigateInApp(page, "city?layer=air&entity=" + smog.subject());
        screenshot(page, language + "-district");
        navigateInApp(page, "city?layer=facilities&entity=" + StagedCityFixture.SIGNAL);
        page.locator("#city-reported").waitFor();
        screenshot(page, language + "-device");
        page.locator("#city-reported .city-told a").first().click();
        city.advanceClock(Duration.ofMinutes(1)); // so that the reading is anchored in the main ledger
        city.report(0, 1);
        page.locator("#city-proof").waitFor();
        screenshot(page, language + "-proof");
        city.reportTurns();
        forecastClosure(page);
        screenshot(page, language + "-what-if");
        navigateInApp(page, "city?layer=energy&at=" + calm);
        page.locator(".city-board[data-past]").waitFor();
        screenshot(page, language + "-past");
        navigateInApp(page, "city?view=table&alert=" + jam.id());
        page.locator("#city-evidence svg").waitFor();
        screens.check(page, "city-table", language);
    }

    private void captureSignatureTask(String language) {
        Page page = openAs("environment", language);
        page.locator(".task-name").click();
        page.locator(".holding button").waitFor();
        if (page.locator("[data-key=claim]").isVisible()) {
            page.locator("[data-key=claim]").click();
        }
        page.locator("[data-key=form] input[type=radio]").first().waitFor();
        screens.check(page, "city-signature", language);
    }

    private void captureOverdueSignature() {
        city.advanceClock(Duration.ofHours(2));
        city.report(0, 1);
        Page officer = openAs("environment", "zh-CN");
        officer.locator(".task-name").click();
        officer.locator(".clock[data-state=LATE]").waitFor();
        screens.screenshot(officer, "city-signature-overdue");
        screenshot(openAs("city", "en"), "overdue");
    }

    private void screenshot(Page page, String name) {
        page.locator(".city-board:not([aria-busy]) city-stage[data-state=drawn]")
                .waitFor();
        page.evaluate(DRAWN);
        screens.screenshot(page, "city-" + name);
    }
}
