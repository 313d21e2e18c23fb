package org.chancery.features.city.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.SelectOption;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.BrowserRetry;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.KeyboardDriver;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.account.AccountStore;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingSource;
import org.chancery.ledger.Sha256;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the behaviour of the operations room. {@link CityScreenshotsIT} covers its appearance and
 * {@link CityFrameRateIT} its rendering speed.
 */
@Tag(Suite.BROWSER)
class CityDashboardIT extends CityDashboardFixture {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static Page operatorPage;

    /** The steps share one city and its clock. The last two advance it by hours, which ends all sessions. */
    @Test
    void operatorsWorkThroughAnEvening() {
        step(this::silenceLiveAlertAndViewPast);
        step(this::checkGeoJsonLayersAndAccess);
        step(this::handleHouseholdAlertAndCheckAccessLog);
        step(this::forecastTrafficAndOpenCaseInLiveView);
        step(this::checkRegisteredCompanyAppearsAtAddress);
        step(this::checkWallModeRenewsLogin);
        step(this::reachReadingProofByKeyboardWithoutWebGl);
        step(this::checkUnsignedSmogWarningEscalates);
        step(this::checkInspectionEvidenceAndPublishedEffect);
    }

    private void reachReadingProofByKeyboardWithoutWebGl() {
        city.rejectCommand(jam.caseNumber().orElseThrow());
        city.advanceClock(Duration.ofMinutes(1)); // so that the readings are anchored in the main ledger
        Page page = openOperatorPage("city");
        assertThat(page.locator("city-stage")).containsText("The map cannot be drawn here");
        assertThat(page.locator(".city-panel")).hasCount(0);

        KeyboardDriver keys = new KeyboardDriver(page);
        keys.press("Alt+K").press("Enter");
        assertThat(page.locator("#city-q")).isFocused();
        keys.tabTo("#row-next").press("Enter");
        assertThat(page.locator("#city-count")).containsText("page 2 of");
        keys.press("Alt+K").type(city.districtOf(StagedCityFixture.SIGNAL));
        assertThat(page.locator("#city-count")).containsText("1 found");
        keys.press("Control+Alt+L").press("Enter");
        assertThat(page.locator("#city-chosen")).isFocused();

        page.locator(".city-panel a[href*='Signal']").first().press("Enter");
        page.locator("a[href*='Signal%3AB2']").first().press("Enter");
        assertThat(page.locator("#city-reported tbody tr"))
                .hasText(Pattern.compile("Programme\\s*normal.*Trusted\\s*peak"));
        assertThat(page.locator(".city-stages"))
                .hasText(Pattern.compile("Sent.*Received.*Not applied: the device refused"));
        screens.check(page, "city-device", "en");

        page.locator("#city-chosen").focus();
        keys.tabTo("#city-reported .city-told a").press("Enter");
        assertThat(page.locator("#city-chosen")).hasText("Reading: Programme");
        keys.tabTo("#city-proof");
        Path proof = page.waitForDownload(() -> page.keyboard().press("Enter")).path();
        keys.tabTo(".city-panel a[href=verify]");
        page.keyboard().press("Enter");
        page.locator("#receipt-file").setInputFiles(proof);
        assertThat(page.locator("[data-verdict]").first()).hasAttribute("data-verdict", "done");
    }

    private void silenceLiveAlertAndViewPast() {
        Page page = openAs("city", "zh-CN");
        assertThat(page.locator("city-stage")).hasAttribute("data-state", "drawn");
        assertThat(page.locator(".city-source")).containsText("仿真");
        CityEntity meter = city.ofType(CityVocabulary.METER)
                .filter(one -> !one.isPersonal())
                .findFirst()
                .orElseThrow();
        city.reportStuckValue(meter.id(), 4);
        Locator pin =
                page.locator(".city-pin[data-kind=alert] > span").filter(new Locator.FilterOptions().setHasText("卡死"));
        assertThat(pin).isVisible();
        assertThat(page.evaluate(DRAG))
                .as("a drag is sketched, followed to its end, and then drawn in full")
                .isEqualTo("");

        page.locator("[data-alert='" + jam.id() + "']").press("Enter");
        assertThat(page.locator("#city-evidence")).containsText(jam.evidence());
        assertThat(page.locator("#city-evidence city-chart svg")).isVisible();
        KeyboardDriver keys = new KeyboardDriver(page)
                .press("Control+Alt+F")
                .tabTo("#city-act-silence")
                .press("Enter");
        assertThat(page.locator("#city-span")).isFocused();
        keys.press("ArrowDown").enter("#city-confirm", ".city-acts .notice-problem");
        assertThat(page.locator("#city-reason")).isFocused();
        keys.type("道路施工，现场已有人指挥").enter("#city-confirm", ".city-acts .notice-done");
        assertThat(page.locator(".city-step").last()).containsText(Pattern.compile("宋岩.*道路施工，现场已有人指挥"));
        assertThat(activeAlert("congestion").orElseThrow().state()).isEqualTo(AlertService.State.SILENCED);

        page.locator(".city-panel a.case-number").press("Enter");
        assertThat(page.locator(".city-case .diagram-sign.is-token").first()).isAttached();
        long height = ledgerHeight(page);
        page.locator("#city-slider").press("Home");
        assertThat(page).hasURL(Pattern.compile("at=2026"));
        assertThat(page.locator(".city-warnings")).containsText("正在回看");
        assertThat(page.locator(".city-case")).containsText("当时此办件不在办理中");
        assertThat(page.locator(".city-case .diagram-sign, .city-pin[data-kind=alert]"))
                .hasCount(0);
        assertThat(ledgerHeight(page)).isLessThan(height);

        page.locator("#city-live").press("Enter");
        assertThat(pin).isAttached();
        StagedCityFixture.QUEUED_MESSAGES.set(1000);
        assertThat(page.locator(".city-warnings")).containsText("限流");
        StagedCityFixture.QUEUED_MESSAGES.set(0);

        StagedCityFixture.SOURCE.set(ReadingSource.RECORDING);
        assertThat(page.locator(".city-source")).containsText("回放录制数据");
        StagedCityFixture.SOURCE.set(ReadingSource.SIMULATION);

        String pitch = "document.querySelector('city-stage').city.map.getPitch()";
        assertThat(page.evaluate(pitch + " > 30")).isEqualTo(true);
        page.locator("#city-to-2d").press("Enter");
        await().pollInSameThread().atMost(TIMEOUT).until(() -> (Boolean) page.evaluate(pitch + " === 0"));
    }

    private void checkWallModeRenewsLogin() {
        Page page = openOperatorPage("city");
        page.locator("#city-to-wall").press("Enter");
        assertThat(page.locator(".masthead-right")).isHidden();
        assertThat(page.locator(".city-board:not([aria-busy]) #city-to-leave")).isVisible();
        String before = loginTicket(page);
        city.advanceClock(Duration.ofSeconds(61));
        page.locator("city-stage").evaluate("stage => stage.stayed -= 61_000");
        await().pollInSameThread()
                .atMost(TIMEOUT)
                .until(() -> !loginTicket(page).equals(before));
        page.keyboard().press("Escape");
        assertThat(page.locator(".masthead-right")).isVisible();
    }

    private void handleHouseholdAlertAndCheckAccessLog() {
        String meter = city.ofType(CityVocabulary.METER)
                .filter(CityEntity::isPersonal)
                .findFirst()
                .orElseThrow()
                .id();
        Page page = openOperatorPage("city?entity=" + meter);
        assertThat(page.locator("#city-accesses")).containsText("No case has read it");
        // uses a rule unknown to the twin, so the twin neither opens a case nor clears the alert
        String id = city.services()
                .alerts()
                .raise(
                        Actor.TWIN,
                        new AlertService.Breach(
                                "complaint", meter, List.of(meter), 3, 1, 0, jam.evidence(), "iot", meter));
        page.locator(".city-panel [data-alert='" + id + "']").press("Enter");

        performAction(page, "acknowledge", () -> {});
        assertThat(page.locator(".city-panel .city-tags")).containsText("Acknowledged");
        assertThat(page.locator("#city-act-acknowledge")).hasCount(0);
        performAction(
                page,
                "assign",
                () -> page.locator("#city-person").selectOption(new SelectOption().setLabel("Song Yan")));
        assertThat(page.locator(".city-panel")).containsText(Pattern.compile("Assigned to\\s*Song Yan"));
        Actor song = console.bean(AccountStore.class)
                .findByUsername("city")
                .orElseThrow()
                .actor();
        Actor ye = console.bean(AccountStore.class)
                .findByUsername("city2")
                .orElseThrow()
                .actor();
        city.services().alerts().assign(song, id, ye.personId(), "It is in your district");
        assertThat(page.locator("#city-calls")).containsText("Needs you");
        assertThat(page.locator(".city-panel"))
                .containsText(Pattern.compile("Assigned to you by Song Yan\\s*It is in your district"));
        performAction(page, "acknowledge", () -> page.locator("#city-reason").fill("I am on my way there"));
        assertThat(page.locator(".city-step").last()).containsText(Pattern.compile("Ye Lan.*on my way"));
        assertThat(page.locator(".city-panel .city-tags")).not().containsText("Assigned to you");
        performAction(page, "escalate", () -> page.locator("#city-reason").fill("It is the third this week"));
        assertThat(page.locator(".city-step").last()).containsText(Pattern.compile("Ye Lan.*the third this week"));
        performAction(page, "open", () -> page.locator("#city-reason").fill("Somebody has to look at it"));
        assertThat(page.locator("#city-act-open")).hasCount(0);
        String number = activeAlert("complaint").orElseThrow().caseNumber().orElseThrow();
        assertThat(page.locator(".city-panel a.case-number")).hasText(number);

        page.locator(".city-way a").last().press("Enter");
        assertThat(page.locator("#city-accesses"))
                .containsText(Pattern.compile(number + ".*energyQuality.*for an inspection"));
        assertThat(page.locator("#city-reported")).hasCount(0);
        screens.screenshot(page, "city-household");
        city.services().alerts().clear(Actor.TWIN, id, true);
    }

    private static void performAction(Page page, String action, Runnable fillForm) {
        page.locator("#city-act-" + action).press("Enter");
        fillForm.run();
        BrowserRetry.until(
                page, () -> page.locator("#city-confirm").press("Enter"), page.locator(".city-acts .notice-done"));
    }

    private void forecastTrafficAndOpenCaseInLiveView() {
        city.reportTurns();
        Page page = openOperatorPage("city?entity=urn:ngsi-ld:Road:B3C3");
        page.locator("#city-act-what-if").press("Enter");
        page.locator("#city-obstruction").selectOption("closed");
        page.locator("#city-period-days").selectOption("weekends");
        page.locator("#city-period-from").selectOption("07:00");
        page.locator("#city-period-hours").selectOption("2");
        page.locator("#city-confirm").press("Enter");
        assertThat(page.locator("#city-forecast [role=status]")).containsText("no complete turning counts");

        forecastClosure(page);
        assertThat(page.locator("#city-forecast"))
                .containsText(
                        Pattern.compile("Trips take longer: .31.0% .from .22% to .45%.*40 trips have no other route"));

        navigateInApp(page, "city?entity=urn:ngsi-ld:Signal:D3");
        page.locator("#city-act-plan").press("Enter");
        page.locator("#city-period-days").selectOption("now");
        page.locator("#city-reason").fill("The queue reaches the school");
        page.locator("#city-confirm").press("Enter");
        page.locator(".city-panel [data-case]")
                .filter(new Locator.FilterOptions().setHasText("Approve"))
                .press("Enter");
        page.locator(".city-panel a.primary").press("Enter");
        page.getByText("Compare the plans on the map").waitFor();
        screens.screenshot(page, "city-plan-approval");
        page.getByText("Compare the plans on the map").press("Enter");
        assertThat(page.locator("#city-forecast"))
                .containsText(Pattern.compile("Trips get shorter: −18.2%.*Recommended"));
        page.getByText("Fixed greens with a 10% reserve").press("Enter");
        assertThat(page.locator("#city-forecast [role=status]")).containsText("It is not clear");

        String lamp = city.ofType(CityVocabulary.LAMP).findFirst().orElseThrow().id();
        navigateInApp(page, "city?entity=" + lamp);
        assertThat(page.locator("#city-act-open")).isVisible();
        Instant minute = calm.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
        page.locator("#city-moment")
                .fill(LocalDateTime.ofInstant(
                                minute, console.bean(DateTimeFormats.class).zone())
                        .toString());
        assertThat(page).hasURL(Pattern.compile("at=" + minute.toString().replace(":", "(:|%3A)")));
        assertThat(page.locator(".city-board[data-past] #city-reported")).isVisible();
        assertThat(page.locator(".city-acts button")).hasCount(0);
        page.locator("#city-live").press("Enter");
        page.locator("#city-act-open").press("Enter");
        page.locator("#city-reason").fill("It flickers");
        new KeyboardDriver(page).enter("#city-confirm", ".city-acts .notice-done");
        assertThat(page.locator(".city-panel [data-case]")).containsText("Inspection of public equipment");
    }

    private void checkRegisteredCompanyAppearsAtAddress() {
        String number = RegistrationCaseFixture.submit(console, RegistrationCaseFixture.COMPANY);
        RegistrationCaseFixture.complete(console, "registrar", number, Map.of("registrarDecision", "grant"));
        RegistrationCaseFixture.APPROVALS.forEach(
                (person, values) -> RegistrationCaseFixture.complete(console, person, number, values));

        Page page = openOperatorPage("city");
        assertThat(page.locator("#city-figure-speed")).containsText(Pattern.compile("\\d+.km/h\\s*[1-9]\\d* jammed"));
        page.locator("#city-to-parcels").press("Enter");
        assertThat(page.locator("#city-to-parcels")).hasAttribute("aria-current", "true");
        page.locator("#city-to-table").press("Enter");
        page.locator("#city-q").fill(RegistrationCaseFixture.COMPANY);
        assertThat(page.locator("#city-count")).containsText("1 found");
        page.locator(".city-rows tbody a").press("Enter");
        assertThat(page.locator(".city-panel a[href*='Licence']")).hasCount(1);
        page.locator(".city-panel a[href*='Building']").press("Enter");
        assertThat(page.locator(".city-panel .facts")).containsText(Pattern.compile("Height.*Address\\s*示范路88号"));
    }

    private void checkGeoJsonLayersAndAccess() {
        Page apiClient = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        opened.add(apiClient);
        APIResponse traffic = fetchLayer(apiClient, "analyst", "traffic");
        assertThat(traffic.headers().get("content-type")).startsWith("application/geo+json");
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .atMost(TIMEOUT)
                .until(() -> fetchLayer(apiClient, "analyst", "traffic").text().contains("highest"));
        assertThat(JSON.readTree(fetchLayer(apiClient, "analyst", "traffic?at=" + calm)
                                .text())
                        .findValuesAsString("grade"))
                .contains("low")
                .doesNotContain("highest");
        assertThat(JSON.readTree(fetchLayer(apiClient, "auditor", "cases").text())
                        .findValuesAsString("id"))
                .contains(jam.caseNumber().orElseThrow());

        Set<String> households = city.ofType(CityVocabulary.METER)
                .filter(CityEntity::isPersonal)
                .map(CityEntity::id)
                .collect(Collectors.toSet());
        assertThat(JSON.readTree(fetchLayer(apiClient, "city", "energy").text())
                        .path("features")
                        .valueStream()
                        .filter(feature ->
                                households.contains(feature.path("id").asString())))
                .isNotEmpty()
                .allSatisfy(feature -> assertThat(feature.toString()).doesNotContain(CityVocabulary.POWER));

        assertThat(apiClient.request().get("api/city/layers/traffic").status()).isEqualTo(401);
        assertThat(fetchLayer(apiClient, "founder", "traffic").status()).isEqualTo(403);
        assertThat(fetchLayer(apiClient, "city", "undeclared").status()).isEqualTo(404);
        assertThat(fetchLayer(apiClient, "city", "air?at=yesterday").status()).isEqualTo(422);
    }

    private void checkUnsignedSmogWarningEscalates() {
        String number = openSmogCase().number();
        Page officer = openAs("environment", "en");
        assertThat(officer.locator(".task-due")).containsText("Due today: 19:");
        officer.locator(".task-name").click();
        assertThat(officer.locator(".clock-line")).containsText(Pattern.compile("On time\\s*1 h 5\\d min left"));
        officer.close();

        Optional.ofNullable(operatorPage).ifPresent(Page::close);
        city.advanceClock(Duration.ofHours(2));
        city.report(0, 1);
        Page page = withoutWebGl();
        opened.add(page);
        assertThat(page.locator("#city-calls")).containsText("Needs you");
        assertThat(page.locator("#city-figure-cases")).containsText("1 overdue");
        assertThat(page.locator("#city-cases [data-case]").first()).hasAttribute("data-case", number);
        assertThat(page.locator("#city-cases [data-case]").first()).containsText("Overdue since 19:");
    }

    private void checkInspectionEvidenceAndPublishedEffect() {
        CityEntity meter = city.ofType(CityVocabulary.METER)
                .filter(one -> !one.isPersonal())
                .toList()
                .getLast();
        city.reportStuckValue(meter.id(), 4);
        AlertService.Alert stuck = await().atMost(TIMEOUT)
                .until(
                        () -> city.services().alerts().listActive(Actor.TWIN, Optional.empty()).stream()
                                .filter(one -> one.rule().equals("stuck")
                                        && one.subject().equals(meter.id()))
                                .filter(one -> one.caseNumber().isPresent())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        String number = stuck.caseNumber().orElseThrow();
        UserTaskService tasks = console.bean(Engine.class).tasks();
        List<UserTaskService.Task> open = await().atMost(TIMEOUT)
                .until(
                        () -> tasks.inbox(RegistrationCaseFixture.actor(console, "inspector"), number),
                        all -> !all.isEmpty());

        Page page = openAs("inspector", "en");
        navigateInApp(page, "inbox?task=" + open.getFirst().id());
        assertThat(page.locator(".task-beside .exhibits"))
                .containsText(Pattern.compile(meter.name("en") + "\\s*Power 4.2.kW\\s*Suspect: the value is stuck"));
        page.locator(".exhibits").scrollIntoViewIfNeeded();
        screens.screenshot(page, "city-task-evidence");
        navigateInApp(page, "case/" + number);
        page.locator(".case-page .exhibits summary").last().press("Enter");
        String file = page.locator(".exhibits a").getAttribute("href");
        assertThat(Sha256.base64Url(page.request().get(file).text())).isEqualTo(stuck.evidence());
        screens.screenshot(page, "city-case-evidence");
        assertThat(openAs("founder", "en").request().get(file).status()).isEqualTo(404);
        opened.forEach(Page::close);

        RegistrationCaseFixture.complete(
                console, "inspector", number, Map.of("finding", "repaired", "report", "A new meter"));
        city.advanceClock(Duration.ofMinutes(61));
        for (int minute = 0; minute < 6; minute++) {
            city.advanceClock(Duration.ofMinutes(1));
            city.report(0, 1);
        }
        await().atMost(TIMEOUT)
                .until(() ->
                        city.services().alerts().get(Actor.TWIN, stuck.id()).state() == AlertService.State.CLEARED);
        city.advanceClock(Duration.ofMinutes(3)); // the case checks the readings after 70 minutes
        await().atMost(TIMEOUT)
                .until(() -> !city.services().cityCases().effects(1).isEmpty());
        Page anonymous = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        opened.add(anonymous);
        anonymous.navigate("transparency/city");
        assertThat(anonymous.locator(".effects")).not().containsText(meter.name("en")); // an inspection is confidential
        screens.screenshot(anonymous, "city-effects");
    }

    /**
     * Navigates a shared operator page without WebGL, because loading the console and rendering dominate the run time.
     */
    private static Page openOperatorPage(String address) {
        if (operatorPage == null) {
            operatorPage = withoutWebGl();
        }
        navigateInApp(operatorPage, address);
        return operatorPage;
    }

    private static Page withoutWebGl() {
        Page page = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        page.addInitScript("""
                const given = HTMLCanvasElement.prototype.getContext;
                HTMLCanvasElement.prototype.getContext = function (kind, ...more) {
                  return kind.startsWith('webgl') ? null : given.call(this, kind, ...more);
                };""");
        return ConsoleFixture.signIn(page, "city2");
    }

    private static long ledgerHeight(Page page) {
        return Long.parseLong(page.locator(".city-height").innerText().replaceAll("\\D", ""));
    }

    private static APIResponse fetchLayer(Page apiClient, String person, String name) {
        String secret = Base64.getEncoder()
                .encodeToString((person + ":" + ConsoleFixture.PASSWORD).getBytes(StandardCharsets.UTF_8));
        return apiClient
                .request()
                .get("api/city/layers/" + name, RequestOptions.create().setHeader("Authorization", "Basic " + secret));
    }
}
