package org.chancery.console;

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
import org.chancery.console.access.Accounts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Engine;
import org.chancery.engine.Tasks;
import org.chancery.engine.TextHash;
import org.chancery.testkit.Suite;
import org.chancery.twin.Entity;
import org.chancery.twin.Forecasts;
import org.chancery.twin.SyntheticCity;
import org.chancery.twin.Terms;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the behaviour of the operations room. {@link CityPicturesIT} covers its appearance and {@link CityFramesIT} its
 * rendering speed.
 */
@Tag(Suite.BROWSER)
class CityIT extends StagedRoom {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static Page desk;

    /** The steps share one city and its clock. The last two advance it by hours, which ends all sessions. */
    @Test
    void operatorsWorkThroughAnEvening() {
        step(this::anAlertComesByItself_isAnsweredWithAReason_andThePastKnowsNothingOfIt);
        step(this::layersAreGeoJson_nowAndThen_forThoseWhoMayWatch);
        step(this::oneAlertIsTakenUp_handedOn_escalatedAndGivenACase_whoseReadingOfAHouseholdShows);
        step(this::plansAreCompared_andOnlyAnOperatorInThePresentOpensACase);
        step(this::registeringACompanyPutsItAndItsLicenceAtItsAddress);
        step(this::theWallKeepsItsLogIn_untouched_andEscapeLeavesIt);
        step(this::withoutWebGlAndByKeysAlone_fromADistrictToTheProofOfAReading);
        step(this::yellowSmogWaitsTwoHoursForItsSignature_andThenOperatorsAreCalled);
        step(this::yesterdaysInspectorBeganWithTheFrozenReadings_andWhatChangedIsPublishedInWords);
    }

    private void withoutWebGlAndByKeysAlone_fromADistrictToTheProofOfAReading() {
        city.refuse(jam.caseNumber().orElseThrow());
        city.pass(Duration.ofMinutes(1)); // so that the readings are anchored in the main ledger
        Page page = desk("city");
        assertThat(page.locator("city-stage")).containsText("The map cannot be drawn here");
        assertThat(page.locator(".city-panel")).hasCount(0);

        Keys keys = new Keys(page);
        keys.press("Alt+K").press("Enter");
        assertThat(page.locator("#city-q")).isFocused();
        keys.tabTo("#row-next").press("Enter");
        assertThat(page.locator("#city-count")).containsText("page 2 of");
        keys.press("Alt+K").type(city.districtOf(StagedCity.SIGNAL));
        assertThat(page.locator("#city-count")).containsText("1 found");
        keys.press("Control+Alt+L").press("Enter");
        assertThat(page.locator("#city-chosen")).isFocused();

        page.locator(".city-panel a[href*='Signal']").first().press("Enter");
        page.locator("a[href*='Signal%3AB2']").first().press("Enter");
        assertThat(page.locator("#city-reported tbody tr"))
                .hasText(Pattern.compile("Programme\\s*normal.*Trusted\\s*peak"));
        assertThat(page.locator(".city-stages"))
                .hasText(Pattern.compile("Sent.*Received.*Not applied: the device refused"));
        gallery.look(page, "city-device", "en");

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

    private void anAlertComesByItself_isAnsweredWithAReason_andThePastKnowsNothingOfIt() {
        Page page = person("city", "zh-CN");
        assertThat(page.locator("city-stage")).hasAttribute("data-state", "drawn");
        assertThat(page.locator(".city-source")).containsText("仿真");
        Entity meter = city.ofType(Terms.METER)
                .filter(one -> !one.isPersonal())
                .findFirst()
                .orElseThrow();
        city.stick(meter.id(), 4);
        Locator pin =
                page.locator(".city-pin[data-kind=alert] > span").filter(new Locator.FilterOptions().setHasText("卡死"));
        assertThat(pin).isVisible();
        assertThat(page.evaluate(DRAG))
                .as("a drag is sketched, followed to its end, and then drawn in full")
                .isEqualTo("");

        page.locator("[data-alert='" + jam.id() + "']").press("Enter");
        assertThat(page.locator("#city-evidence")).containsText(jam.evidence());
        assertThat(page.locator("#city-evidence city-chart svg")).isVisible();
        Keys keys =
                new Keys(page).press("Control+Alt+F").tabTo("#city-act-silence").press("Enter");
        assertThat(page.locator("#city-span")).isFocused();
        keys.press("ArrowDown").enter("#city-confirm", ".city-acts .notice-problem");
        assertThat(page.locator("#city-reason")).isFocused();
        keys.type("道路施工，现场已有人指挥").enter("#city-confirm", ".city-acts .notice-done");
        assertThat(page.locator(".city-step").last()).containsText(Pattern.compile("宋岩.*道路施工，现场已有人指挥"));
        assertThat(standing("congestion").orElseThrow().state()).isEqualTo(Alerts.State.SILENCED);

        page.locator(".city-panel a.case-number").press("Enter");
        assertThat(page.locator(".city-case .diagram-sign.is-token").first()).isAttached();
        long height = height(page);
        page.locator("#city-slider").press("Home");
        assertThat(page).hasURL(Pattern.compile("at=2026"));
        assertThat(page.locator(".city-warnings")).containsText("正在回看");
        assertThat(page.locator(".city-case")).containsText("当时此办件不在办理中");
        assertThat(page.locator(".city-case .diagram-sign, .city-pin[data-kind=alert]"))
                .hasCount(0);
        assertThat(height(page)).isLessThan(height);

        page.locator("#city-live").press("Enter");
        assertThat(pin).isAttached();
        StagedCity.WAITING.set(1000);
        assertThat(page.locator(".city-warnings")).containsText("限流");
        StagedCity.WAITING.set(0);

        StagedCity.SOURCE.set(Forecasts.Source.RECORDING);
        assertThat(page.locator(".city-source")).containsText("回放录制数据");
        StagedCity.SOURCE.set(Forecasts.Source.SIMULATION);

        String pitch = "document.querySelector('city-stage').city.map.getPitch()";
        assertThat(page.evaluate(pitch + " > 30")).isEqualTo(true);
        page.locator("#city-to-2d").press("Enter");
        await().pollInSameThread().atMost(PATIENCE).until(() -> (Boolean) page.evaluate(pitch + " === 0"));
    }

    private void theWallKeepsItsLogIn_untouched_andEscapeLeavesIt() {
        Page page = desk("city");
        page.locator("#city-to-wall").press("Enter");
        assertThat(page.locator(".masthead-right")).isHidden();
        assertThat(page.locator(".city-board:not([aria-busy]) #city-to-leave")).isVisible();
        String before = ticket(page);
        city.pass(Duration.ofSeconds(61));
        page.locator("city-stage").evaluate("stage => stage.stayed -= 61_000");
        await().pollInSameThread().atMost(PATIENCE).until(() -> !ticket(page).equals(before));
        page.keyboard().press("Escape");
        assertThat(page.locator(".masthead-right")).isVisible();
    }

    private void oneAlertIsTakenUp_handedOn_escalatedAndGivenACase_whoseReadingOfAHouseholdShows() {
        String meter = city.ofType(Terms.METER)
                .filter(Entity::isPersonal)
                .findFirst()
                .orElseThrow()
                .id();
        Page page = desk("city?entity=" + meter);
        assertThat(page.locator("#city-accesses")).containsText("No case has read it");
        // uses a rule unknown to the twin, so the twin neither opens a case nor clears the alert
        String id = city.room()
                .alerts()
                .raise(
                        ControlRoom.TWIN,
                        new Alerts.Breach("complaint", meter, List.of(meter), 3, 1, 0, jam.evidence(), "iot", meter));
        page.locator(".city-panel [data-alert='" + id + "']").press("Enter");

        act(page, "acknowledge", () -> {});
        assertThat(page.locator(".city-panel .city-tags")).containsText("Acknowledged");
        assertThat(page.locator("#city-act-acknowledge")).hasCount(0);
        act(page, "assign", () -> page.locator("#city-person").selectOption(new SelectOption().setLabel("Song Yan")));
        assertThat(page.locator(".city-panel")).containsText(Pattern.compile("Assigned to\\s*Song Yan"));
        Actor song = office.part(Accounts.class).byName("city").orElseThrow().actor();
        Actor ye = office.part(Accounts.class).byName("city2").orElseThrow().actor();
        city.room().alerts().assign(song, id, ye.personId(), "It is in your district");
        assertThat(page.locator("#city-calls")).containsText("Needs you");
        assertThat(page.locator(".city-panel"))
                .containsText(Pattern.compile("Assigned to you by Song Yan\\s*It is in your district"));
        act(page, "acknowledge", () -> page.locator("#city-reason").fill("I am on my way there"));
        assertThat(page.locator(".city-step").last()).containsText(Pattern.compile("Ye Lan.*on my way"));
        assertThat(page.locator(".city-panel .city-tags")).not().containsText("Assigned to you");
        act(page, "escalate", () -> page.locator("#city-reason").fill("It is the third this week"));
        assertThat(page.locator(".city-step").last()).containsText(Pattern.compile("Ye Lan.*the third this week"));
        act(page, "open", () -> page.locator("#city-reason").fill("Somebody has to look at it"));
        assertThat(page.locator("#city-act-open")).hasCount(0);
        String number = standing("complaint").orElseThrow().caseNumber().orElseThrow();
        assertThat(page.locator(".city-panel a.case-number")).hasText(number);

        page.locator(".city-way a").last().press("Enter");
        assertThat(page.locator("#city-accesses"))
                .containsText(Pattern.compile(number + ".*energyQuality.*for an inspection"));
        assertThat(page.locator("#city-reported")).hasCount(0);
        gallery.picture(page, "city-household");
        city.room().alerts().clear(ControlRoom.TWIN, id, true);
    }

    private static void act(Page page, String act, Runnable filling) {
        page.locator("#city-act-" + act).press("Enter");
        filling.run();
        Patiently.until(
                page, () -> page.locator("#city-confirm").press("Enter"), page.locator(".city-acts .notice-done"));
    }

    private void plansAreCompared_andOnlyAnOperatorInThePresentOpensACase() {
        Page page = desk("city?entity=" + SyntheticCity.CORRIDOR);
        page.locator("#city-compare").press("Enter");
        assertThat(page.locator("#city-what-if [role=status]"))
                .containsText("B: also buses, 375 s a trip against 750 s");
        assertThat(page.locator("#city-what-if a.case-number"))
                .hasText(jam.caseNumber().orElseThrow());

        String lamp = city.ofType(Terms.LAMP).findFirst().orElseThrow().id();
        go(page, "city?entity=" + lamp);
        assertThat(page.locator("#city-act-open")).isVisible();
        Instant minute = calm.truncatedTo(ChronoUnit.MINUTES).plusSeconds(60);
        page.locator("#city-moment")
                .fill(LocalDateTime.ofInstant(
                                minute, office.part(OfficeTime.class).zone())
                        .toString());
        assertThat(page).hasURL(Pattern.compile("at=" + minute.toString().replace(":", "(:|%3A)")));
        assertThat(page.locator(".city-board[data-past] #city-reported")).isVisible();
        assertThat(page.locator(".city-acts button")).hasCount(0);
        page.locator("#city-live").press("Enter");
        page.locator("#city-act-open").press("Enter");
        page.locator("#city-reason").fill("It flickers");
        new Keys(page).enter("#city-confirm", ".city-acts .notice-done");
        assertThat(page.locator(".city-panel [data-case]")).containsText("Inspection of public equipment");
    }

    private void registeringACompanyPutsItAndItsLicenceAtItsAddress() {
        String number = FiledCase.file(office, FiledCase.COMPANY);
        FiledCase.complete(office, "registrar", number, Map.of("registrarDecision", "grant"));
        FiledCase.APPROVALS.forEach((person, values) -> FiledCase.complete(office, person, number, values));

        Page page = desk("city");
        assertThat(page.locator("#city-figure-speed")).containsText(Pattern.compile("\\d+.km/h\\s*[1-9]\\d* jammed"));
        page.locator("#city-to-parcels").press("Enter");
        assertThat(page.locator("#city-to-parcels")).hasAttribute("aria-current", "true");
        page.locator("#city-to-table").press("Enter");
        page.locator("#city-q").fill(FiledCase.COMPANY);
        assertThat(page.locator("#city-count")).containsText("1 found");
        page.locator(".city-rows tbody a").press("Enter");
        assertThat(page.locator(".city-panel a[href*='Licence']")).hasCount(1);
        page.locator(".city-panel a[href*='Building']").press("Enter");
        assertThat(page.locator(".city-panel .facts")).containsText(Pattern.compile("Height.*Address\\s*示范路88号"));
    }

    private void layersAreGeoJson_nowAndThen_forThoseWhoMayWatch() {
        Page program = office.visitor("en", ColorScheme.LIGHT, 1280, 800);
        opened.add(program);
        APIResponse traffic = layer(program, "analyst", "traffic");
        assertThat(traffic.headers().get("content-type")).startsWith("application/geo+json");
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .atMost(PATIENCE)
                .until(() -> layer(program, "analyst", "traffic").text().contains("highest"));
        assertThat(JSON.readTree(layer(program, "analyst", "traffic?at=" + calm).text())
                        .findValuesAsString("grade"))
                .contains("low")
                .doesNotContain("highest");
        assertThat(JSON.readTree(layer(program, "auditor", "cases").text()).findValuesAsString("id"))
                .contains(jam.caseNumber().orElseThrow());

        Set<String> households = city.ofType(Terms.METER)
                .filter(Entity::isPersonal)
                .map(Entity::id)
                .collect(Collectors.toSet());
        assertThat(JSON.readTree(layer(program, "city", "energy").text())
                        .path("features")
                        .valueStream()
                        .filter(feature ->
                                households.contains(feature.path("id").asString())))
                .isNotEmpty()
                .allSatisfy(feature -> assertThat(feature.toString()).doesNotContain(Terms.POWER));

        assertThat(program.request().get("api/city/layers/traffic").status()).isEqualTo(401);
        assertThat(layer(program, "founder", "traffic").status()).isEqualTo(403);
        assertThat(layer(program, "city", "weather").status()).isEqualTo(404);
        assertThat(layer(program, "city", "air?at=yesterday").status()).isEqualTo(422);
    }

    private void yellowSmogWaitsTwoHoursForItsSignature_andThenOperatorsAreCalled() {
        String number = smog().number();
        Page officer = person("environment", "en");
        assertThat(officer.locator(".task-due")).containsText("Due today: 19:");
        officer.locator(".task-name").click();
        assertThat(officer.locator(".clock-line")).containsText(Pattern.compile("On time\\s*1 h 5\\d min left"));
        officer.close();

        Optional.ofNullable(desk).ifPresent(Page::close);
        city.pass(Duration.ofHours(2));
        city.report(0, 1);
        Page page = withoutWebGl();
        opened.add(page);
        assertThat(page.locator("#city-calls")).containsText("Needs you");
        assertThat(page.locator("#city-figure-cases")).containsText("1 overdue");
        assertThat(page.locator("#city-cases [data-case]").first()).hasAttribute("data-case", number);
        assertThat(page.locator("#city-cases [data-case]").first()).containsText("Overdue since 19:");
    }

    private void yesterdaysInspectorBeganWithTheFrozenReadings_andWhatChangedIsPublishedInWords() {
        Entity meter = city.ofType(Terms.METER)
                .filter(one -> !one.isPersonal())
                .toList()
                .getLast();
        city.stick(meter.id(), 4);
        Alerts.Alert stuck = await().atMost(PATIENCE)
                .until(
                        () -> city.room().alerts().standing(ControlRoom.TWIN, Optional.empty()).stream()
                                .filter(one -> one.rule().equals("stuck")
                                        && one.subject().equals(meter.id()))
                                .filter(one -> one.caseNumber().isPresent())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        String number = stuck.caseNumber().orElseThrow();
        Tasks tasks = office.part(Engine.class).tasks();
        List<Tasks.Task> open = await().atMost(PATIENCE)
                .until(() -> tasks.inbox(FiledCase.actor(office, "inspector"), number), all -> !all.isEmpty());

        Page page = person("inspector", "en");
        go(page, "inbox?task=" + open.getFirst().id());
        assertThat(page.locator(".task-beside .exhibits"))
                .containsText(Pattern.compile(meter.name("en") + "\\s*Power 4.2.kW\\s*Suspect: the value is stuck"));
        page.locator(".exhibits").scrollIntoViewIfNeeded();
        gallery.picture(page, "city-task-evidence");
        go(page, "case/" + number);
        page.locator(".case-page .exhibits summary").last().press("Enter");
        String file = page.locator(".exhibits a").getAttribute("href");
        assertThat(TextHash.of(page.request().get(file).text())).isEqualTo(stuck.evidence());
        gallery.picture(page, "city-case-evidence");
        assertThat(person("founder", "en").request().get(file).status()).isEqualTo(404);
        opened.forEach(Page::close);

        FiledCase.complete(office, "inspector", number, Map.of("finding", "repaired", "report", "A new meter"));
        city.pass(Duration.ofMinutes(61));
        for (int minute = 0; minute < 6; minute++) {
            city.pass(Duration.ofMinutes(1));
            city.report(0, 1);
        }
        await().atMost(PATIENCE)
                .until(() ->
                        city.room().alerts().alert(ControlRoom.TWIN, stuck.id()).state() == Alerts.State.CLEARED);
        city.pass(Duration.ofMinutes(3)); // the case checks the readings after 70 minutes
        await().atMost(PATIENCE).until(() -> !city.room().dispatch().effects(1).isEmpty());
        Page anybody = office.visitor("en", ColorScheme.LIGHT, 1280, 800);
        opened.add(anybody);
        anybody.navigate("city/effects");
        assertThat(anybody.locator(".effect-better"))
                .containsText(
                        Pattern.compile(meter.name("en") + ".*trusted before the inspection, and \\d+% after it"));
        gallery.picture(anybody, "city-effects");
    }

    /**
     * Navigates a shared operator page without WebGL, because loading the console and rendering dominate the run time.
     */
    private static Page desk(String address) {
        if (desk == null) {
            desk = withoutWebGl();
        }
        go(desk, address);
        return desk;
    }

    private static Page withoutWebGl() {
        Page page = office.visitor("en", ColorScheme.LIGHT, 1280, 800);
        page.addInitScript("""
                const given = HTMLCanvasElement.prototype.getContext;
                HTMLCanvasElement.prototype.getContext = function (kind, ...more) {
                  return kind.startsWith('webgl') ? null : given.call(this, kind, ...more);
                };""");
        return Office.signIn(page, "city2");
    }

    private static long height(Page page) {
        return Long.parseLong(page.locator(".city-height").innerText().replaceAll("\\D", ""));
    }

    private static APIResponse layer(Page program, String person, String name) {
        String secret =
                Base64.getEncoder().encodeToString((person + ":" + Office.PASSWORD).getBytes(StandardCharsets.UTF_8));
        return program.request()
                .get("api/city/layers/" + name, RequestOptions.create().setHeader("Authorization", "Basic " + secret));
    }
}
