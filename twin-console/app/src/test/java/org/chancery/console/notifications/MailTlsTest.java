package org.chancery.console.notifications;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.chancery.console.notifications.SmtpProperties.Security;
import org.chancery.engine.api.notification.NotificationChannel.Outcome;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests against a server that requires a password and has a trusted certificate for {@code localhost}. */
@Tag(Suite.INTEROP)
class MailTlsTest {

    private static final String STORE = "secret";
    private static final String PASSWORD = "correct horse";

    @TempDir
    static Path directory;

    private static SSLContext before;
    private static SSLContext trusting;

    /** The lines that the server received over TLS. */
    private final List<String> received = new ArrayList<>();

    @BeforeAll
    static void trustServerCertificate() throws Exception {
        before = SSLContext.getDefault();
        Path file = directory.resolve("server.p12");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-keystore", file.toString(), "-storepass", STORE, "-keyalg", "EC"));
        command.addAll(List.of("-dname", "CN=localhost", "-ext", "san=dns:localhost"));
        Process made = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(made.getInputStream().readAllBytes(), US_ASCII);
        assertThat(made.waitFor()).as(output).isZero();

        KeyStore store = KeyStore.getInstance(file.toFile(), STORE.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, STORE.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        trusting = SSLContext.getInstance("TLS");
        trusting.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        SSLContext.setDefault(trusting);
    }

    @AfterAll
    static void restoreSslContext() {
        SSLContext.setDefault(before);
    }

    @ParameterizedTest
    @CsvSource({"STARTTLS", "TLS"})
    void itSignsInAndSends(Security security) throws Exception {
        assertThat(send("localhost", security, PASSWORD)).isEqualTo(Outcome.SENT);
        assertThat(received).contains("RCPT TO:<founder@example.org>", ".");
    }

    @ParameterizedTest
    @CsvSource({"STARTTLS", "TLS"})
    void nothingIsSentToAServerWithTheWrongName(Security security) throws Exception {
        assertThat(send("127.0.0.1", security, PASSWORD)).isEqualTo(Outcome.RETRY_LATER);
        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"STARTTLS", "TLS"})
    void wrongPasswordLosesNoNotification(Security security) throws Exception {
        assertThat(send("localhost", security, "stale")).isEqualTo(Outcome.RETRY_LATER);
        assertThat(received).anyMatch(line -> line.startsWith("AUTH")).doesNotContain("DATA");
    }

    private Outcome send(String host, Security security, String password) throws Exception {
        String file = Files.writeString(directory.resolve("password"), password).toString();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName(host))) {
            FutureTask<Boolean> served = new FutureTask<>(() -> serve(listener, security));
            Thread.ofPlatform().daemon().start(served);
            int port = listener.getLocalPort();
            SmtpProperties settings =
                    new SmtpProperties(host, port, security, "office", file, "a@b.example", "", Duration.ofSeconds(30));
            Outcome outcome = new MailChannel(settings, MailChannelTest.FORMATTER).send(MailChannelTest.letter("en"));
            served.get();
            return outcome;
        }
    }

    /** @return false if the client aborted */
    private boolean serve(ServerSocket listener, Security security) {
        try (Socket plain = listener.accept()) {
            if (security == Security.STARTTLS) {
                BufferedReader in = reader(plain);
                writeReply(plain, "220 ready");
                in.readLine();
                writeReply(plain, "250-hello\r\n250 STARTTLS");
                assertThat(in.readLine()).isEqualTo("STARTTLS");
                writeReply(plain, "220 go on");
            }
            try (Socket client = trusting.getSocketFactory().createSocket(plain, null, true)) {
                if (security == Security.TLS) {
                    writeReply(client, "220 ready");
                }
                handleSession(client);
            }
            return true;
        } catch (IOException disconnected) {
            return false;
        }
    }

    private void handleSession(Socket client) throws IOException {
        BufferedReader in = reader(client);
        boolean authenticated = false;
        boolean text = false;
        for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
            received.add(line);
            if (line.startsWith("EHLO")) {
                writeReply(client, "250-hello\r\n250 AUTH PLAIN");
            } else if (line.startsWith("AUTH PLAIN ")) {
                byte[] given = Base64.getDecoder().decode(line.substring("AUTH PLAIN ".length()));
                authenticated = new String(given, US_ASCII).endsWith("\0office\0" + PASSWORD);
                writeReply(client, authenticated ? "235 welcome" : "535 unknown");
            } else if (!authenticated) {
                writeReply(client, "530 sign in first");
            } else if (!text || line.equals(".")) {
                text = line.equals("DATA");
                writeReply(client, text ? "354 go" : "250 ok");
            }
        }
    }

    private static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }

    private static void writeReply(Socket socket, String reply) throws IOException {
        socket.getOutputStream().write((reply + "\r\n").getBytes(US_ASCII));
    }
}
