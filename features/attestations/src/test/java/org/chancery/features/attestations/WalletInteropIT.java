package org.chancery.features.attestations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.NodeJsProcess;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.attestations.token.Credential;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Has the npm libraries {@code @openid4vc} and {@code @sd-jwt} on the other side of every endpoint. */
@Requires({Tool.NODE, Tool.CHROMIUM})
@Tag(Suite.INTEROP)
class WalletInteropIT {

    private static ConsoleFixture console;
    private static Engine engine;
    private static Actor founder;

    @BeforeAll
    static void start(@TempDir Path directory) {
        console = new ConsoleFixture(directory);
        engine = console.bean(Engine.class);
        ConsoleFixture.awaitWritable(engine);
        AccountStore accounts = console.bean(AccountStore.class);
        founder = accounts.findByUsername("founder").orElseThrow().actor();
        engine.models()
                .deploy(
                        accounts.findByUsername("analyst").orElseThrow().actor(),
                        "dog",
                        DogPack.files().resources());
    }

    @AfterAll
    static void stop() {
        console.close();
    }

    @AutoClose
    private final NodeJsProcess library = new NodeJsProcess(
            "wallet.mjs", Long.toString(console.bean(Clock.class).millis() - System.currentTimeMillis()));

    WalletInteropIT() throws IOException, InterruptedException {}

    private String ask(String command) throws IOException, InterruptedException {
        String id = UUID.randomUUID().toString();
        library.sendLine(id + " " + command);
        return library.awaitLine(id + ":");
    }

    private static String link(String path) throws IOException {
        URLConnection request = URI.create(console.address() + "api/credentials/" + path)
                .toURL()
                .openConnection();
        request.setRequestProperty(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(("founder:" + ConsoleFixture.PASSWORD).getBytes(UTF_8)));
        try (InputStream in = request.getInputStream()) {
            return JsonCodec.parse(in.readAllBytes()).path("link").asString();
        }
    }

    private String present() throws IOException, InterruptedException {
        return ask("present " + link("requests?type=dog-licence&claims=breed,keeper"));
    }

    private static Map<String, Object> presented() {
        return engine.service(PresentationService.class)
                .findUnused(founder, DogPack.LICENCE)
                .orElseThrow()
                .claims();
    }

    @Test
    void theyCollectPresentAndVerifyOurLicenceAndSeeItsRevocation() throws Exception {
        String offer = link("offers/" + DogPack.issueLicence(engine, founder, "A1"));

        assertThat(ask("collect " + offer)).isEqualTo(DogPack.LICENCE);
        assertThat(ask("collect " + offer)).contains("invalid_grant");
        assertThat(ask("verify breed"))
                .contains("\"breed\":\"Beagle\"", "\"boundTo\":\"me\"")
                .doesNotContain(DogPack.KEEPER);
        assertThat(present()).isEqualTo("200 {}");
        assertThat(presented()).isEqualTo(Map.of("breed", "Beagle", "keeper", DogPack.KEEPER));

        DogPack.start(engine, founder, "revoke", Map.of("chip", "A1"));

        assertThat(ask("verify breed")).startsWith("error:").containsIgnoringCase("status");
        assertThat(present()).startsWith("400 ").contains("refusal.revoked");
    }

    @Test
    void weAcceptTheirCredentialAndSeeItsRevocation() throws Exception {
        String[] issuer = ask("issue " + Credential.toVct(DogPack.LICENCE)).split(" ", 2);
        assertThat(present()).contains("refusal.unknown-issuer");

        DogPack.trust(engine, "npm", issuer[0], issuer[1], DogPack.LICENCE, "none");

        assertThat(present()).isEqualTo("200 {}");
        assertThat(presented()).isEqualTo(Map.of("breed", "Pug", "keeper", "Li"));
        ask("revoke");
        assertThat(present()).contains("refusal.revoked");
    }
}
