package org.chancery.features.city.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.chancery.audit.VerifyCommand;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.console.ScreenChecker;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.node.TwinNode;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the devices screen against a real engine, journal and broker. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class DevicesIT {

    private static final String LAMP = CityVocabulary.id(CityVocabulary.LAMP, "17");
    private static final String METER = CityVocabulary.id(CityVocabulary.METER, "flat-3");

    @TempDir
    static Path data;

    private static ConsoleFixture console;
    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));

    /** A lamp sends one normal report and one with a timestamp an hour ahead. */
    @BeforeAll
    static void open() throws InterruptedException {
        System.setProperty("chancery.city.enabled", "true");
        try {
            console = new ConsoleFixture(data);
        } finally {
            System.clearProperty("chancery.city.enabled");
        }
        ConsoleFixture.awaitWritable(console.bean(Engine.class));
        TwinNode twin = console.bean(TwinNode.class);
        while (!twin.ingest().status().accepting()) {
            Thread.sleep(50);
        }
        twin.journal()
                .append(List.of(
                        new TwinEvent.EntityUpserted(
                                CityEntity.of(CityVocabulary.LAMP, "17").withName("路灯17", "Lamp 17")),
                        new TwinEvent.EntityUpserted(CityEntity.of(CityVocabulary.METER, "flat-3")
                                .withName("3号住宅电表", "Meter of flat 3")
                                .withProperty(CityVocabulary.PERSONAL, true))));
        Clock clock = console.bean(Clock.class);
        try (DeviceUplink uplink = twin.ingest()
                .connectGateway(RegistrationCaseFixture.actor(console, "admin"), "cabinet", List.of(LAMP), clock)) {
            Instant now = clock.instant();
            uplink.report(List.of(
                    new DeviceUplink.Report(LAMP, now, Map.of(CityVocabulary.POWER, 0.15)),
                    new DeviceUplink.Report(LAMP, now.plusSeconds(3_600), Map.of(CityVocabulary.POWER, 0.15))));
        }
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @AfterEach
    void assertNoPageProblems() {
        console.closePages();
        List<String> browserErrors = List.copyOf(console.browserErrors);
        console.browserErrors.clear();
        assertThat(screens.findings()).isEmpty();
        assertThat(browserErrors).isEmpty();
    }

    @Test
    void administratorEnrolsIsShownTheKeysOnceAndGivesANewOne() throws IOException {
        Page page = console.openAs("admin");
        page.navigate("devices");
        assertThat(page.locator("#intake")).containsText("正在接收");
        page.locator("#device-ids").fill("meter-1\nmeter-2");
        button(page, "登记并显示密钥").click();
        assertThat(page.locator("#issued-keys"))
                .hasValue(Pattern.compile("meter-1,[0-9a-f]{64}\\nmeter-2,[0-9a-f]{64}"));
        String first = key("meter-1");
        Path file =
                page.waitForDownload(() -> page.locator("a[download]").click()).path();
        assertThat(Files.readString(file)).startsWith("id,key\nmeter-1," + first + "\n");
        page.locator("#device-ids").fill("meter-1");
        button(page, "登记并显示密钥").click();
        assertThat(page.locator(".notice-problem")).containsText("meter-1 已经登记");
        screens.check(page, "devices", "zh-CN");

        page.locator("#device-search").fill("METER-1");
        page.locator("#device-search").press("Enter");
        assertThat(page.locator("#register tbody tr")).hasCount(1);
        page.locator("#register tbody a").click();
        button(page, "更换密钥").click();
        assertThat(page.locator("#issued-keys")).hasCount(0);
        button(page, "是，签发新密钥").click();
        assertThat(page.locator("#issued-keys")).hasValue(Pattern.compile("meter-1,(?!" + first + ")[0-9a-f]{64}"));
    }

    @Test
    void operatorReadsWhatIsWrongWithADeviceAndRevokesIt() {
        Page page = console.openAs("city", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("devices");
        page.locator("#faults tbody a").click();
        assertThat(page.locator("h1")).hasText("Lamp 17");
        assertThat(page.locator("#faults"))
                .containsText(Pattern.compile("Shifted clock\\s*Its time was 3\\d{3} s ahead"));
        assertThat(page.locator("#device .links button")).hasText("Revoke");
        assertThat(page.locator(".tenancies")).hasCount(0);

        button(page, "Revoke").press("Enter");
        assertThat(button(page, "No, go back")).isFocused();
        screens.check(page, "device", "en");
        button(page, "Yes, revoke it").click();
        assertThat(page.locator("#device .tag")).hasText("Revoked");

        MeterRegistry meters = console.bean(MeterRegistry.class);
        assertThat(meters.get("chancery.ingest.readings").functionCounter().count())
                .isEqualTo(2);
        assertThat(meters.get("chancery.ingest.capacity").gauge().value()).isEqualTo(20_000);
    }

    @Test
    void householdMovesOutAndTwoOfficersEraseItsReadings() throws IOException, InterruptedException {
        CityServices cityServices = CityServices.of(console.bean(Engine.class));
        cityServices.devices().issueKeys(RegistrationCaseFixture.actor(console, "admin"), List.of(METER), "");
        String inspection = openInspectionCase(cityServices);

        Page operator = console.openAs("city");
        operator.navigate("devices?device=" + METER);
        button(operator, "登记新住户入住").press("Enter");
        assertThat(button(operator, "不，返回")).isFocused();
        button(operator, "是，从现在起").click();
        assertThat(operator.locator(".tenancies tbody tr")).containsText(new String[] {"现住户", "设备启用时"});

        Page officer = console.openAs("officer", "en", ColorScheme.LIGHT, 1280, 800);
        officer.navigate("erasures?device=" + LAMP);
        assertThat(officer.locator(".erasure-households")).containsText("is not in a dwelling");
        officer.getByLabel("Id of a household’s device").fill(METER);
        button(officer, "Show households").click();
        officer.locator(".tenancies tbody tr:nth-child(2) button").click();
        assertThat(officer.locator(".erasure-households .notice")).containsText("Household no. 1, until");
        assertThat(officer.locator("#household-copies")).containsText(inspection);
        screens.check(officer, "households-request", "en");
        button(officer, "Request").click();
        assertThat(officer.locator(".erasure-decision button")).hasText("Withdraw");

        Page second = console.openAs("officer2");
        second.navigate("erasures");
        second.getByText("查看").click();
        assertThat(second.locator(".erasure-decision")).containsText("第 1 任住户");
        screens.check(second, "households-decide", "zh-CN");
        assertThat(cityServices.households().findKey(Actor.TWIN, METER, 1)).isPresent();
        button(second, "永久删除").click();
        Locator link = second.locator(".erasure-decision a[download]");
        Path certificate = second.waitForDownload(link::click).path();

        assertThat(cityServices.households().findKey(Actor.TWIN, METER, 1)).isEmpty();
        assertThat(runVerify(certificate))
                .startsWith("VALID")
                .contains("CERTIFICATE OF ERASURE: what the device " + METER + " reported of its household no. 1");
        assertThat(operator.request().get(link.getAttribute("href")).status()).isEqualTo(404);
        assertThat(operator.locator(".tenancies tbody tr")).containsText(new String[] {"保存中", "已删除"});
        screens.check(operator, "device-households", "zh-CN");
        officer.navigate("verify");
        officer.locator("#receipt-file").setInputFiles(certificate);
        assertThat(officer.locator(".erasure")).containsText(METER + " reported of its household no. 1");

        officer.navigate("erasures?device=" + METER);
        officer.locator("#household-copies a").click();
        assertThat(officer.locator(".erasure-persons")).containsText("Its latest count");
        assertThat(officer.locator(".erasure-persons")).not().containsText(Pattern.compile("applicant|Stuck"));
    }

    /**
     * Records a meter reading, opens a case, and checks that the inspector sees the meter as stuck.
     *
     * @return the case number
     */
    private String openInspectionCase(CityServices cityServices) throws InterruptedException {
        Instant now = console.bean(Clock.class).instant();
        console.bean(TwinNode.class)
                .journal()
                .append(List.of(new SensorReading(METER, CityVocabulary.ENERGY, now, 1834.5, 1, ReadingQuality.STUCK)));
        Actor operator = RegistrationCaseFixture.actor(console, "city");
        Map<String, Object> facts =
                Map.of("subject", METER, "alert", "", "evidence", "", "rule", "not-applied", "priority", 3L);
        cityServices.cityCases().open(operator, "iot", facts, METER);
        String number = cityServices.cityCases().findCaseNumber(operator, METER).orElseThrow();
        UserTaskService tasks = console.bean(Engine.class).tasks();
        Actor deng = RegistrationCaseFixture.actor(console, "inspector");
        for (int left = 1_200; left > 0 && tasks.inbox(deng, number).isEmpty(); left--) {
            Thread.sleep(50);
        }

        Page inspector = console.openAs("inspector", "en", ColorScheme.LIGHT, 1280, 800);
        inspector.navigate("inbox?task=" + tasks.inbox(deng, number).getFirst().id());
        assertThat(inspector.locator(".task-summary")).containsText(Pattern.compile("Its latest count.*Stuck"));
        inspector.navigate("case/" + number);
        assertThat(inspector.locator("body")).containsText(Pattern.compile("Its latest count[^A-Z]*Stuck"));
        return number;
    }

    /** Returns the output of {@code ./chancery verify}. */
    private static String runVerify(Path receipt) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        VerifyCommand.run(
                Locale.ENGLISH,
                out,
                out,
                List.of("--policy", data.resolve("witnesses.policy").toString(), receipt.toString()));
        return output.toString(StandardCharsets.UTF_8);
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static String key(String id) {
        return console.bean(Engine.class).service(DeviceService.class).credentials(Actor.TWIN, 0).stream()
                .filter(each -> each.device().id().equals(id))
                .flatMap(each -> each.key().stream())
                .findFirst()
                .orElseThrow();
    }
}
