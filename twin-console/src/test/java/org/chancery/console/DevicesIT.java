package org.chancery.console;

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
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Engine;
import org.chancery.engine.Tasks;
import org.chancery.ledger.verify.VerifyCommand;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.TwinNode;
import org.chancery.twin.Uplink;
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

    private static final String LAMP = Terms.id(Terms.LAMP, "17");
    private static final String METER = Terms.id(Terms.METER, "flat-3");

    @TempDir
    static Path data;

    private static Office office;
    private final Gallery gallery = new Gallery(Path.of("target", "screens"));

    /** A lamp sends one normal report and one with a timestamp an hour ahead. */
    @BeforeAll
    static void open() throws InterruptedException {
        System.setProperty("chancery.city.enabled", "true");
        try {
            office = new Office(data);
        } finally {
            System.clearProperty("chancery.city.enabled");
        }
        Office.awaitRecording(office.part(Engine.class));
        TwinNode twin = office.part(TwinNode.class);
        while (!twin.intake().standing().taking()) {
            Thread.sleep(50);
        }
        twin.journal()
                .append(List.of(
                        new Event.Described(Entity.of(Terms.LAMP, "17").called("路灯17", "Lamp 17")),
                        new Event.Described(Entity.of(Terms.METER, "flat-3")
                                .called("3号住宅电表", "Meter of flat 3")
                                .having(Terms.PERSONAL, true))));
        Clock clock = office.part(Clock.class);
        try (Uplink uplink = twin.intake().gateway(FiledCase.actor(office, "admin"), "cabinet", List.of(LAMP), clock)) {
            Instant now = clock.instant();
            uplink.report(List.of(
                    new Uplink.Report(LAMP, now, Map.of(Terms.POWER, 0.15)),
                    new Uplink.Report(LAMP, now.plusSeconds(3_600), Map.of(Terms.POWER, 0.15))));
        }
    }

    @AfterAll
    static void close() {
        office.close();
    }

    @AfterEach
    void nothingToMend() {
        office.leave();
        List<String> complaints = List.copyOf(office.complaints);
        office.complaints.clear();
        assertThat(gallery.findings()).isEmpty();
        assertThat(complaints).isEmpty();
    }

    @Test
    void anAdministratorEnrolsIsShownTheKeysOnceAndGivesANewOne() throws IOException {
        Page page = office.person("admin");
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
        gallery.look(page, "devices", "zh-CN");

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
    void anOperatorReadsWhatIsWrongWithADeviceAndRevokesIt() {
        Page page = office.person("city", "en", ColorScheme.LIGHT, 1280, 800);
        page.navigate("devices");
        page.locator("#faults tbody a").click();
        assertThat(page.locator("h1")).hasText("Lamp 17");
        assertThat(page.locator("#faults"))
                .containsText(Pattern.compile("Shifted clock\\s*Its time was 3\\d{3} s ahead"));
        assertThat(page.locator("#device .links button")).hasText("Revoke");
        assertThat(page.locator(".tenancies")).hasCount(0);

        button(page, "Revoke").press("Enter");
        assertThat(button(page, "No, go back")).isFocused();
        gallery.look(page, "device", "en");
        button(page, "Yes, revoke it").click();
        assertThat(page.locator("#device .tag")).hasText("Revoked");

        MeterRegistry meters = office.part(MeterRegistry.class);
        assertThat(meters.get("chancery.intake.readings").functionCounter().count())
                .isEqualTo(2);
        assertThat(meters.get("chancery.intake.room").gauge().value()).isEqualTo(20_000);
    }

    @Test
    void aHouseholdMovesOutAndTwoOfficersEraseItsReadings() throws IOException, InterruptedException {
        ControlRoom room = office.part(Engine.class).controlRoom();
        room.devices().issue(FiledCase.actor(office, "admin"), List.of(METER), "");
        String inspection = inspected(room);

        Page operator = office.person("city");
        operator.navigate("devices?device=" + METER);
        button(operator, "登记新住户入住").press("Enter");
        assertThat(button(operator, "不，返回")).isFocused();
        button(operator, "是，从现在起").click();
        assertThat(operator.locator(".tenancies tbody tr")).containsText(new String[] {"现住户", "设备启用时"});

        Page officer = office.person("officer", "en", ColorScheme.LIGHT, 1280, 800);
        officer.navigate("erasures?device=" + LAMP);
        assertThat(officer.locator(".erasure-households")).containsText("is not in a dwelling");
        officer.getByLabel("Id of a household’s device").fill(METER);
        button(officer, "Show households").click();
        officer.locator(".tenancies tbody tr:nth-child(2) button").click();
        assertThat(officer.locator(".erasure-households .notice")).containsText("Household no. 1, until");
        assertThat(officer.locator("#household-copies")).containsText(inspection);
        gallery.look(officer, "households-request", "en");
        button(officer, "Request").click();
        assertThat(officer.locator(".erasure-decision button")).hasText("Withdraw");

        Page second = office.person("officer2");
        second.navigate("erasures");
        second.getByText("查看").click();
        assertThat(second.locator(".erasure-decision")).containsText("第 1 任住户");
        gallery.look(second, "households-decide", "zh-CN");
        assertThat(room.households().key(ControlRoom.TWIN, METER, 1)).isPresent();
        button(second, "永久删除").click();
        Locator link = second.locator(".erasure-decision a[download]");
        Path certificate = second.waitForDownload(link::click).path();

        assertThat(room.households().key(ControlRoom.TWIN, METER, 1)).isEmpty();
        assertThat(verified(certificate))
                .startsWith("VALID")
                .contains("CERTIFICATE OF ERASURE: what the device " + METER + " reported of its household no. 1");
        assertThat(operator.request().get(link.getAttribute("href")).status()).isEqualTo(404);
        assertThat(operator.locator(".tenancies tbody tr")).containsText(new String[] {"保存中", "已删除"});
        gallery.look(operator, "device-households", "zh-CN");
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
    private String inspected(ControlRoom room) throws InterruptedException {
        Instant now = office.part(Clock.class).instant();
        office.part(TwinNode.class)
                .journal()
                .append(List.of(new Reading(METER, Terms.ENERGY, now, 1834.5, 1, Quality.STUCK)));
        Actor operator = FiledCase.actor(office, "city");
        Map<String, Object> facts =
                Map.of("subject", METER, "alert", "", "evidence", "", "rule", "not-applied", "priority", 3L);
        room.dispatch().open(operator, "iot", facts, METER);
        String number = room.dispatch().caseOf(operator, METER).orElseThrow();
        Tasks tasks = office.part(Engine.class).tasks();
        Actor deng = FiledCase.actor(office, "inspector");
        for (int left = 1_200; left > 0 && tasks.inbox(deng, number).isEmpty(); left--) {
            Thread.sleep(50);
        }

        Page inspector = office.person("inspector", "en", ColorScheme.LIGHT, 1280, 800);
        inspector.navigate("inbox?task=" + tasks.inbox(deng, number).getFirst().id());
        assertThat(inspector.locator("chancery-form")).containsText(Pattern.compile("Its latest count.*Stuck"));
        inspector.navigate("case/" + number);
        assertThat(inspector.locator("body")).containsText(Pattern.compile("Its latest count[^A-Z]*Stuck"));
        return number;
    }

    /** Returns the output of {@code ./chancery verify}. */
    private static String verified(Path receipt) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        VerifyCommand.run(
                Locale.ENGLISH,
                out,
                out,
                List.of("--key-file", data.resolve("log.vkey").toString(), receipt.toString()));
        return said.toString(StandardCharsets.UTF_8);
    }

    private static Locator button(Page page, String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private static String key(String id) {
        return office.part(Engine.class).controlRoom().devices().credentials(ControlRoom.TWIN, 0).stream()
                .filter(each -> each.device().id().equals(id))
                .flatMap(each -> each.key().stream())
                .findFirst()
                .orElseThrow();
    }
}
