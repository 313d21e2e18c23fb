package org.chancery.console.notifications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.cases.NextAction;
import org.chancery.engine.api.notification.NotificationChannel.Envelope;
import org.chancery.engine.api.notification.NotificationChannel.Outcome;
import org.chancery.engine.api.notification.NotificationService.Contact;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends text messages to a local HTTP server. */
class SmsChannelTest {

    private static final int NO_ANSWER = 0;
    private static final Contact PHONE = new Contact("sms", "139 0991 2345", "zh-CN");

    private record Request(String secret, String body) {}

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private HttpServer gateway;
    private volatile int status = 202;

    @BeforeEach
    void start() throws IOException {
        gateway = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        gateway.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            requests.add(new Request(exchange.getRequestHeaders().getFirst("Authorization"), body));
            if (status != NO_ANSWER) {
                exchange.getResponseHeaders().add("Location", "/elsewhere");
                exchange.sendResponseHeaders(status, -1);
                exchange.close();
            }
        });
        gateway.start();
    }

    @AfterEach
    void stop() {
        gateway.stop(0);
    }

    private SmsChannel channel(Map<String, String> overrides) {
        Map<String, String> values = new HashMap<>();
        values.put("sms.url", "http://127.0.0.1:" + gateway.getAddress().getPort() + "/send");
        overrides.forEach((name, value) -> values.put("sms." + name, value));
        SmsProperties settings =
                new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("sms", SmsProperties.class);
        return new SmsChannel(
                settings, new SmsComposer(MailChannelTest.FORMATTER, settings.countryCode()), "https://office.example");
    }

    private Outcome send(Map<String, String> settings) {
        Envelope letter = MailChannelTest.letter("zh-CN");
        try (SmsChannel channel = channel(settings)) {
            return channel.send(new Envelope(PHONE, letter.notification(), letter.texts()));
        }
    }

    @Test
    void securityNoticeThatMayHaveGoneOutIsNotRepeated() {
        SecurityNotice notice = new SecurityNotice(SecurityNotice.Type.CONTACT_CHANGED, Instant.EPOCH, false);
        try (SmsChannel channel = channel(Map.of())) {
            status = 500;
            assertThat(channel.sendSecurityNotice("13909912345", notice)).isEqualTo(Outcome.SENT);
            status = 503;
            assertThat(channel.sendSecurityNotice("13909912345", notice)).isEqualTo(Outcome.RETRY_LATER);
        }
    }

    @Test
    void noticesOverTheLimitOfANumberAreDroppedAndThoseOverTheTotalWait() {
        SecurityNotice notice = new SecurityNotice(SecurityNotice.Type.CONTACT_CHANGED, Instant.EPOCH, false);
        try (SmsChannel channel = channel(Map.of("notices-per-hour", "7"))) {
            for (int i = 0; i < 6; i++) {
                assertThat(channel.sendSecurityNotice("13909912345", notice)).isEqualTo(Outcome.SENT);
            }
            assertThat(channel.sendSecurityNotice("13909912345", notice)).isEqualTo(Outcome.REFUSED);
            assertThat(channel.sendSecurityNotice("13909912346", notice)).isEqualTo(Outcome.SENT);
            assertThat(channel.sendSecurityNotice("13909912347", notice)).isEqualTo(Outcome.RETRY_LATER);
        }
        assertThat(requests).hasSize(7);
    }

    @Test
    void messageIsShortAndEndsWithTheLink(@TempDir Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "Bearer abc\n");

        assertThat(send(Map.of("secret-file", secret.toString(), "fields.from", "12345")))
                .isEqualTo(Outcome.SENT);

        JsonNode body = JsonMapper.shared().readTree(requests.getFirst().body());
        assertThat(requests.getFirst().secret()).isEqualTo("Bearer abc");
        assertThat(body.path("to").asString()).isEqualTo("+8613909912345");
        assertThat(body.path("from").asString()).isEqualTo("12345");
        assertThat(body.path("text").asString())
                .matches("【.+】.+\nhttps://office.example/case/EST-20261123-7F3K2Q")
                .hasSizeLessThan(134); // two parts of a Chinese SMS
    }

    @Test
    void messageGivesTheDeadlineOfTheNextActionButNotWhatItIs() {
        Instant due = Instant.parse("2026-11-30T10:00:00Z");
        NextAction action = new NextAction(
                "7", NextAction.Kind.TASK, "est:1", "sign", "Sign", Optional.of(due), NextAction.Consequence.ENDS);
        Envelope letter = MailChannelTest.letter("en", Optional.of(action));

        try (SmsChannel channel = channel(Map.of())) {
            channel.send(
                    new Envelope(new Contact("sms", PHONE.address(), "en"), letter.notification(), letter.texts()));
        }

        assertThat(requests.getFirst().body())
                .contains("Do this by " + MailChannelTest.FORMATTER.time().dateTime(due, Locale.ENGLISH))
                .doesNotContain("Sign");
    }

    @Test
    void codeGoesToAGatewayThatTakesFormsWithItsOwnFieldNames() {
        Map<String, String> settings = Map.of("format", "form", "to-field", "To", "text-field", "Body", "secret", "k");
        try (SmsChannel channel = channel(settings)) {
            assertThat(channel.sendCode(PHONE, "12345678", Instant.EPOCH)).isEqualTo(Outcome.SENT);
        }
        assertThat(requests.getFirst().secret()).isEqualTo("k");
        assertThat(URLDecoder.decode(requests.getFirst().body(), UTF_8))
                .matches("Body=.*12345678.*&To=\\+8613909912345");
    }

    @ParameterizedTest
    @CsvSource({"307,RETRY_LATER", "400,REFUSED", "401,RETRY_LATER", "429,RETRY_LATER", "500,UNKNOWN", "503,RETRY_LATER"
    })
    void onlyWhatWasCertainlyNotSentIsRetried(int answer, Outcome expected) {
        status = answer;
        assertThat(send(Map.of())).isEqualTo(expected);
        assertThat(requests).hasSize(1);
    }

    @Test
    void silentGatewayTimesOutAndAnUnreachableOneIsRetried() {
        status = NO_ANSWER;
        assertThat(send(Map.of("timeout", "2s"))).isEqualTo(Outcome.UNKNOWN);
        assertThat(send(Map.of("url", "http://127.0.0.1:1/"))).isEqualTo(Outcome.RETRY_LATER);
    }

    @ParameterizedTest
    @CsvSource({
        "13909912345,true",
        "+86 139-0991-2345,true",
        "+447700900123,false",
        "00447700900123,false",
        "12345,false",
        "a@b.cn,false"
    })
    void acceptsOnlyNumbersOfItsCountry(String address, boolean accepted) {
        try (SmsChannel channel = channel(Map.of())) {
            assertThat(channel.accepts(address)).isEqualTo(accepted);
        }
    }

    @Test
    void refusesAnUnencryptedGatewayAndAnUnboundedTimeout() {
        assertThatThrownBy(() -> channel(Map.of("url", "http://sms.example/")))
                .rootCause()
                .hasMessageContaining("must use HTTPS");
        assertThatThrownBy(() -> channel(Map.of("timeout", "0s"))).rootCause().hasMessageContaining("timeout");
    }
}
