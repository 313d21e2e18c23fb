package org.chancery.console.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.chancery.console.notifications.SmtpProperties.Security;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.NextAction;
import org.chancery.engine.api.notification.NotificationChannel.Envelope;
import org.chancery.engine.api.notification.NotificationChannel.Outcome;
import org.chancery.engine.api.notification.NotificationService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Tests against a third-party mail server and a scripted one. */
@ExtendWith(OutputCaptureExtension.class)
class MailChannelTest {

    private static final String NUMBER = "EST-20261123-7F3K2Q";
    static final NotificationFormatter FORMATTER = new NotificationFormatter(
            new MessageBundles(List.of("org.chancery.console.messages")),
            new DateTimeFormats(ZoneId.of("Asia/Shanghai")));

    private final GreenMail server = new GreenMail(new ServerSetup[] {
        withStartupTimeout(ServerSetup.SMTP.dynamicPort()), withStartupTimeout(ServerSetup.SMTPS.dynamicPort())
    });

    private static ServerSetup withStartupTimeout(ServerSetup setup) {
        setup.setServerStartupTimeout(60_000);
        return setup;
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private static MailChannel channel(int port, Security security) {
        return channel(port, security, Duration.ofSeconds(30));
    }

    private static MailChannel channel(int port, Security security, Duration timeout) {
        return new MailChannel(
                new SmtpProperties(
                        "127.0.0.1",
                        port,
                        security,
                        "",
                        "",
                        "政务服务 <notices@office.example>",
                        "https://office.example/",
                        timeout),
                FORMATTER);
    }

    static Envelope letter(String language) {
        return letter(language, Optional.empty());
    }

    static Envelope letter(String language, Optional<NextAction> action) {
        return new Envelope(
                new NotificationService.Contact("mail", "founder@example.org", language),
                new NotificationService.CaseNotification(
                        NUMBER,
                        2,
                        "est:1",
                        NotificationService.Kind.ASKED,
                        CaseService.Status.SUPPLEMENT_ASKED,
                        Instant.parse("2026-11-23T01:00:00Z"),
                        Optional.of(Instant.parse("2026-11-30T10:00:00Z")),
                        false,
                        Map.of(),
                        Map.of(),
                        action),
                Map.of(language, Map.of("status.SUPPLEMENT_ASKED", "(the model's own words)")));
    }

    @Test
    void closedCaseIsAnnouncedWithTheOutcomeOfItsServiceAndNeverWithTheSameWordTwice() {
        NotificationService.CaseNotification closed = new NotificationService.CaseNotification(
                NUMBER,
                3,
                "est:1",
                NotificationService.Kind.CLOSED,
                CaseService.Status.COMPLETED,
                Instant.EPOCH,
                Optional.empty(),
                false,
                Map.of(),
                Map.of(),
                Optional.empty());

        assertThat(FORMATTER.title(closed, Map.of("outcome.COMPLETED", "已支付"), MessageBundles.CHINESE))
                .isEqualTo("已办结：已支付");
        assertThat(FORMATTER.title(closed, Map.of(), MessageBundles.CHINESE)).isEqualTo("您的办件已办结");
    }

    @Test
    void saysWhatHappenedWhatIsNextAndByWhen() throws Exception {
        server.start();
        MailChannel channel = channel(server.getSmtp().getPort(), Security.NONE);

        assertThat(channel.send(letter("zh-CN"))).isEqualTo(Outcome.SENT);
        assertThat(channel.send(letter("en"))).isEqualTo(Outcome.SENT);

        MimeMessage[] mails = server.getReceivedMessages();
        assertThat(mails).hasSize(2);
        assertThat(mails[0].getSubject()).isEqualTo("需要您处理 · " + NUMBER);
        assertThat(mails[0].getContent().toString()).contains("请打开办件", "请于 2026年11月30日 18:00 前提交");
        assertThat(mails[1].getContent().toString())
                .contains("Please answer by 30 Nov 2026, 18:00", "(the model's own words)")
                .contains("https://office.example/case/" + NUMBER);
        for (MimeMessage mail : mails) {
            assertThat(mail.getMessageID()).isEqualTo("<" + NUMBER + ".2@office.example>");
            assertThat(((InternetAddress) mail.getFrom()[0]).getPersonal()).isEqualTo("政务服务");
        }
    }

    @Test
    void nothingGoesInClearOrToAServerThatCannotProveItsName() {
        server.start();
        assertThat(channel(server.getSmtp().getPort(), Security.STARTTLS).send(letter("en")))
                .isEqualTo(Outcome.RETRY_LATER);
        assertThat(channel(server.getSmtps().getPort(), Security.TLS).send(letter("en")))
                .isEqualTo(Outcome.RETRY_LATER);
        assertThat(server.getReceivedMessages()).isEmpty();
        assertThatThrownBy(() -> new SmtpProperties("h", 25, Security.NONE, "u", "file", "a@b", "", Duration.ZERO))
                .hasMessageContaining("unencrypted");
    }

    /** @param reply the reply to the line with this prefix; if absent, the server disconnects there */
    @ParameterizedTest
    @CsvSource({
        "MAIL, 530 sign in first, RETRY_LATER",
        "RCPT, 450 greylisted, RETRY_LATER",
        "RCPT, 530 sign in first, RETRY_LATER",
        "RCPT, 550 no such user founder@example.org, REFUSED",
        "DATA, , RETRY_LATER",
        "., 451 try later, RETRY_LATER",
        "., 554 spam, REFUSED",
        "., , UNKNOWN",
        "QUIT, , SENT"
    })
    void onlyWhatCertainlyWasNotTakenIsTriedAgain(String at, String reply, Outcome outcome, CapturedOutput log)
            throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            CompletableFuture<Void> served = CompletableFuture.runAsync(
                    () -> serve(listener, at, Optional.ofNullable(reply)),
                    Thread.ofPlatform().daemon()::start);
            assertThat(channel(listener.getLocalPort(), Security.NONE).send(letter("en")))
                    .isEqualTo(outcome);
            served.join();
            assertThat(log.getAll()).doesNotContain("founder").contains(outcome == Outcome.SENT ? "" : outcome.name());
        }
    }

    private static void serve(ServerSocket listener, String at, Optional<String> reply) {
        try (Socket client = listener.accept()) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            Optional<String> answer = Optional.of("220 ready");
            while (answer.isPresent()) {
                client.getOutputStream().write((answer.get() + "\r\n").getBytes(StandardCharsets.US_ASCII));
                boolean text = answer.get().startsWith("354");
                answer = in.lines()
                        .filter(line -> !text || line.equals("."))
                        .findFirst()
                        .filter(line -> !line.equals("QUIT"))
                        .flatMap(line ->
                                line.startsWith(at) ? reply : Optional.of(line.equals("DATA") ? "354 go" : "250 ok"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void anAddressIsOneMailbox() {
        MailChannel channel = channel(25, Security.NONE);
        assertThat(channel.accepts("chen.si+yuan@example.org")).isTrue();
        assertThat(List.of("", "chen", "chen@host", "a@b.cn, c@d.cn", "Chen <a@b.cn>", "a@b.cn\r\nBcc: c@d.cn"))
                .noneMatch(channel::accepts);
    }

    @ParameterizedTest
    @CsvSource({"NONE", "TLS"})
    void silentServerTimesOut(Security security) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            MailChannel channel = channel(silent.getLocalPort(), security, Duration.ofMillis(200));
            assertThat(channel.send(letter("en"))).isEqualTo(Outcome.RETRY_LATER);
        }
    }
}
