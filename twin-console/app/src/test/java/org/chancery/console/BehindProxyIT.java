package org.chancery.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.chancery.Application;
import org.chancery.audit.VerifyCommand;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.security.crypto.password.PasswordEncoder;

/** Tests a production installation behind a proxy that terminates TLS on the same machine. */
@Tag(Suite.INTEROP)
class BehindProxyIT {

    private static final int MAX_FAILED_ATTEMPTS = 8;

    @TempDir
    static Path data;

    private static ConfigurableApplicationContext application;
    private static String address;
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @BeforeAll
    static void open() {
        application = start("prod");
        int port = ((WebServerApplicationContext) application).getWebServer().getPort();
        address = "http://127.0.0.1:" + port;
        ConsoleFixture.awaitWritable(application.getBean(Engine.class));
        String hash = application.getBean(PasswordEncoder.class).encode("真密码");
        application.getBean(Engine.class).accounts().provision(List.of(account("liu", hash), account("zhao", hash)));
    }

    private static UserAccount account(String name, String hash) {
        return UserAccount.of(new Actor("p-" + name, "public", Set.of(Role.APPLICANT), Set.of()), name, Map.of(), hash);
    }

    private static ConfigurableApplicationContext start(String profile) {
        return SpringApplication.run(
                Application.class,
                "--server.port=0",
                "--spring.profiles.active=" + profile,
                "--chancery.data=" + data,
                "--chancery.keystore.secret=" + "0123456789abcdef".repeat(2));
    }

    @AfterAll
    static void close() {
        application.close();
        assertThatThrownBy(() -> start("demo"))
                .hasStackTraceContaining("lets anyone sign in with a published password");
    }

    @Test
    void keyHistoryIsPublicAndInitiallyEmpty() throws Exception {
        assertThat(get("/log.keys").statusCode()).isEqualTo(200);
        assertThat(get("/log.keys").body()).isEqualTo("chancery keys v1\n");
        Files.writeString(data.resolve("log.keys"), "chancery keys v1\nAAAA\n");
        assertThat(get("/log.keys").body()).isEqualTo("chancery keys v1\nAAAA\n");
        Files.delete(data.resolve("log.keys"));
        // the key was rotated but its history is missing, which must not be reported as 'unchanged'
        Files.writeString(data.resolve("log.current"), "log-later.p12\n");
        assertThat(get("/log.keys").statusCode()).isEqualTo(404);
        Files.delete(data.resolve("log.current"));
        assertThat(get("/officers.vkey").statusCode()).isEqualTo(200);
        assertThat(get("/officers.vkey").body()).isEmpty();
        Files.writeString(data.resolve("officers.vkey"), "# nobody yet\n");
        assertThat(get("/officers.vkey").body()).isEqualTo("# nobody yet\n");
        Files.delete(data.resolve("officers.vkey"));
    }

    @Test
    void publishedPolicyRequiresTheWitnessesOfASingleNodeWhichAreNotIndependent(@TempDir Path files) throws Exception {
        Path policy = Files.writeString(
                files.resolve("log.policy"), get("/log.policy").body());
        assertThat(policy).content().contains("group witnesses all witness-1 witness-2\nquorum witnesses\n");
        Path receipt = Files.writeString(
                files.resolve("receipt"), get("/api/receipts/0").body());
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        VerifyCommand.run(Locale.ENGLISH, out, out, List.of(receipt.toString(), "--policy", policy.toString()));
        assertThat(output.toString(StandardCharsets.UTF_8)).startsWith("VALID").contains("not independent");
    }

    @Test
    void noKeystoreOpensWithTheFileBesideIt() throws Exception {
        for (String key :
                List.of("voter-1/keys/log", "voter-2/keys/log", "voter-1/keys/member", "witness-1/keys/witness")) {
            char[] password =
                    Files.readString(data.resolve(key + ".p12.password")).toCharArray();
            assertThatThrownBy(() ->
                            KeyStore.getInstance(data.resolve(key + ".p12").toFile(), password))
                    .hasMessageContaining("password was incorrect");
        }
    }

    @Test
    void cookieIsSecureAndHstsIsSet() throws Exception {
        HttpResponse<String> secure = get("/login", "X-Forwarded-Proto", "https", "X-Forwarded-For", "192.0.2.9");
        assertThat(secure.headers().allValues("Set-Cookie"))
                .anySatisfy(cookie ->
                        assertThat(cookie).startsWith("__Host-JSESSIONID").contains("Secure", "HttpOnly", "SameSite"));
        assertThat(secure.headers().firstValue("Strict-Transport-Security")).isPresent();
        assertThat(secure.headers().firstValue("Content-Security-Policy"))
                .hasValueSatisfying(
                        header -> assertThat(header).contains("connect-src 'self';", "frame-ancestors 'none'"));
        HttpResponse<String> log = get("/checkpoint", "X-Forwarded-Proto", "https");
        assertThat(log.headers().firstValue("Strict-Transport-Security"))
                .hasValueSatisfying(
                        header -> assertThat(header).contains("max-age=").doesNotContain("includeSubDomains"));

        HttpResponse<String> plain = get("/login");
        assertThat(plain.headers().allValues("Set-Cookie"))
                .anySatisfy(
                        cookie -> assertThat(cookie).startsWith("JSESSIONID").doesNotContain("Secure"));
        assertThat(get("/checkpoint").headers().firstValue("Strict-Transport-Security"))
                .isEmpty();
    }

    @Test
    void guessesCountForTheAddressThatTheProxySawWhateverTheClientClaims() throws Exception {
        HttpResponse<String> rejected = null;
        for (int i = 0;
                i <= MAX_FAILED_ATTEMPTS;
                i++) { // the client claims another address each time; the proxy adds the true one
            rejected = getAuthenticated("liu", "guess", "203.0.113." + i + ", 192.0.2.1");
            assertThat(rejected.statusCode()).isEqualTo(i < MAX_FAILED_ATTEMPTS ? 401 : 429);
        }
        assertThat(rejected.headers().firstValue("Content-Type")).contains("application/problem+json;charset=UTF-8");
        assertThat(rejected.headers().firstValueAsLong("Retry-After").orElseThrow())
                .isBetween(1L, 300L);
        assertThat(rejected.body()).contains("locked", "Your password was not checked", "min");
        assertThat(getAuthenticated("liu", "真密码", "192.0.2.1").statusCode()).isEqualTo(429);
        assertThat(getAuthenticated("liu", "真密码", "192.0.2.2").statusCode()).isEqualTo(404);
    }

    @Test
    void rejectedClientGetsAReadableError() throws Exception {
        HttpResponse<String> anonymous = get("/api/cases/1", "Accept-Language", "zh-CN");
        assertThat(anonymous.statusCode()).isEqualTo(401);
        assertThat(anonymous.body()).contains("sign-in", "或用户名和密码");
        assertThat(anonymous.headers().firstValue("WWW-Authenticate")).isPresent();
        HttpResponse<String> missing = getAuthenticated("zhao", "真密码", "192.0.2.7");
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(missing.body()).contains("\"detail\":\"This does not exist");
        assertThat(get("/api/receipts/999999", "Sec-Fetch-Site", "cross-site").body())
                .contains("not-found", "\"detail\"");
    }

    @Test
    void scriptsAreCacheableButPagesAreNot() throws Exception {
        HttpResponse<String> page = get("/login");
        assertThat(page.headers().firstValue("Cache-Control").orElseThrow()).contains("no-store");

        HttpResponse<String> script = get(page.body().replaceFirst("(?s).*?(/VAADIN/build/[\\w-]+\\.js).*", "$1"));
        assertThat(script.headers().allValues("Cache-Control")).containsExactly("max-age=3600");
        assertThat(script.headers().map()).doesNotContainKeys("pragma", "expires");
    }

    /** Immutable files stay cacheable forever, despite the default headers added to pages. */
    @Test
    void logsFilesSayHowLongTheyMayBeKept() throws Exception {
        assertThat(get("/checkpoint").headers().allValues("Cache-Control")).containsExactly("no-cache");
        for (String path : List.of("/tile/0/000.p/1", "/tile/entries/000.p/1")) {
            HttpResponse<String> file = get(path);
            assertThat(file.statusCode()).isEqualTo(200);
            assertThat(file.headers().allValues("Cache-Control"))
                    .containsExactly("public, max-age=31536000, immutable");
            assertThat(file.headers().firstValue("Content-Type")).contains("application/octet-stream");
            assertThat(file.headers().firstValue("Pragma")).isEmpty();
        }
        assertThat(get("/tile/0/999").statusCode()).isEqualTo(404);
    }

    private static HttpResponse<String> getAuthenticated(String name, String password, String forwardedFor)
            throws Exception {
        String credentials =
                Base64.getEncoder().encodeToString((name + ':' + password).getBytes(StandardCharsets.UTF_8));
        return get(
                "/api/cases/1",
                "Authorization",
                "Basic " + credentials,
                "X-Forwarded-For",
                forwardedFor,
                "Accept-Language",
                "en");
    }

    private static HttpResponse<String> get(String path, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
