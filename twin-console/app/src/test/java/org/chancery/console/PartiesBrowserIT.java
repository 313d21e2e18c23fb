package org.chancery.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.SaleModels;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.crypto.password.PasswordEncoder;
import tools.jackson.databind.JsonNode;

/** A seller invites a buyer in the console and a guarantor through the API. */
@Requires(Tool.CHROMIUM)
@Tag(Suite.BROWSER)
class PartiesBrowserIT {

    private static final String BUYER = "buyer@example.org";
    private static final String GUARANTOR = "guarantor@example.org";
    private static final String ENGLISH = "party.buyer=Buyer\nparty.guarantor=Guarantor\nelement.agree=Agree\n";
    private static final String CHINESE = "party.buyer=买方\nparty.guarantor=保证人\nelement.agree=确认购买\n";

    private static ConsoleFixture console;
    private static Engine engine;

    private final ScreenChecker screens = new ScreenChecker(Path.of("target", "screens"));
    private String number;

    @BeforeAll
    static void open(@TempDir Path data) {
        console = new ConsoleFixture(data);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        Map<String, byte[]> files = ModelFiles.read(SaleModels.files(SaleModels.BPMN))
                .with(Map.of("sale_en.properties", ENGLISH, "sale_zh_CN.properties", CHINESE))
                .resources();
        engine.models().deploy(actor("analyst"), "sale", files);
        String hash = console.bean(PasswordEncoder.class).encode(ConsoleFixture.PASSWORD);
        engine.accounts().register(BUYER, "李云杉", hash);
        engine.accounts().register(GUARANTOR, "王经办", hash);
    }

    @AfterAll
    static void close() {
        console.close();
    }

    @BeforeEach
    void submit() {
        number = engine.cases()
                .start(
                        actor("founder"),
                        "sale",
                        Map.of("district", "6501", "sellerPhone", "13900000001"),
                        UUID.randomUUID().toString());
    }

    @Test
    void buyerJoinsByTheLinkOnTheCasePage() {
        Page seller = console.openAs("founder");
        seller.navigate("case/" + number);
        String old = seller.locator("#invitation-buyer").inputValue();
        seller.locator("#replace-buyer").click();
        assertThat(seller.locator("#invitation-buyer")).not().hasValue(old);
        String link = seller.locator("#invitation-buyer").inputValue();
        screens.check(seller, "parties", "zh-CN");

        Page chinese = console.openAs(BUYER);
        chinese.navigate(old);
        assertThat(chinese.locator(".notice")).containsText("邀请无效");
        chinese.navigate(link);
        assertThat(chinese.locator(".lead")).containsText("买方");
        screens.check(chinese, "join", "zh-CN");

        Page buyer = console.openAnonymous("en", ColorScheme.LIGHT, 1280, 800);
        buyer.navigate(link);
        buyer.locator("input[name=username]").fill(BUYER);
        buyer.locator("input[name=password]").fill(ConsoleFixture.PASSWORD);
        buyer.locator("input[name=password]").press("Enter");
        assertThat(buyer.locator("#join")).isVisible();
        screens.check(buyer, "join", "en");
        buyer.locator("#join").click();
        assertThat(buyer.locator(".case-parties")).containsText("李云杉 has joined");
        assertThat(buyer.locator(".case-page")).not().containsText("13900000001");
        assertThat(buyer.locator("#invitation-guarantor")).hasCount(0);
        screens.check(buyer, "party-case", "en");
        assertThat(seller.locator(".case-parties")).containsText("李云杉已加入");

        assertThat(screens.findings()).isEmpty();
        assertThat(console.browserErrors).isEmpty();
    }

    @Test
    void onlyThePartyCompletesItsTaskThroughTheApi() throws Exception {
        String parties = "api/cases/" + number + "/parties";
        assertThat(post("founder", parties + "/buyer/invitation", "")).isEqualTo(200);
        JsonNode offered = ApiClientFixture.of(console, "founder").json(parties).get(0);
        assertThat(ApiClientFixture.of(console, "registrar").json(parties).toString())
                .doesNotContain(offered.get("invitation").asString());
        String acceptance = "{\"invitation\":" + offered.get("invitation") + "}";
        assertThat(post("founder", parties, acceptance)).isEqualTo(403);
        assertThat(post(BUYER, parties, "{}")).isEqualTo(403);
        assertThat(post(BUYER, parties, acceptance)).isEqualTo(200);
        assertThat(post(GUARANTOR, parties, acceptance)).isEqualTo(403);

        String task = "engine-rest/task/"
                + engine.tasks().inbox(actor(BUYER), number).getFirst().id();
        for (String other : List.of("founder", GUARANTOR, "registrar")) {
            assertThat(post(other, task + "/complete", "{}")).as(other).isEqualTo(403);
        }
        assertThat(post(BUYER, task + "/complete", "{}")).isEqualTo(204);
    }

    private static Actor actor(String username) {
        return engine.accounts().findByUsername(username).orElseThrow().actor();
    }

    private static int post(String user, String path, String body) throws Exception {
        ApiClientFixture api = ApiClientFixture.of(console, user);
        HttpRequest request = HttpRequest.newBuilder(api.baseUri().resolve(path))
                .header("Authorization", api.authorization())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }
}
