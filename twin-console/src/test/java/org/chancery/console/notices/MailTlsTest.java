package org.chancery.console.notices;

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
import org.chancery.console.notices.MailSettings.Security;
import org.chancery.engine.NoticeChannel.Outcome;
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
    static Path folder;

    private static SSLContext before;
    private static SSLContext trusting;

    /** The lines that the server received over TLS. */
    private final List<String> heard = new ArrayList<>();

    @BeforeAll
    static void trust() throws Exception {
        before = SSLContext.getDefault();
        Path file = folder.resolve("server.p12");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-keystore", file.toString(), "-storepass", STORE, "-keyalg", "EC"));
        command.addAll(List.of("-dname", "CN=localhost", "-ext", "san=dns:localhost"));
        Process made = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(made.getInputStream().readAllBytes(), US_ASCII);
        assertThat(made.waitFor()).as(said).isZero();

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
    static void trustAsBefore() {
        SSLContext.setDefault(before);
    }

    @ParameterizedTest
    @CsvSource({"STARTTLS", "TLS"})
    void itSignsInAndSends(Security security) throws Exception {
        assertThat(send("localhost", security, PASSWORD)).isEqualTo(Outcome.SENT);
        assertThat(heard).contains("RCPT TO:<founder@example.org>", ".");
    }

    @ParameterizedTest
    @CsvSource({"STARTTLS", "TLS"})
    void aServerOfAnotherNameIsToldNothing(Security security) throws Exception {
        assertThat(send("127.0.0.1", security, PASSWORD)).isEqualTo(Outcome.NOT_NOW);
        assertThat(heard).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"STARTTLS", "TLS"})
    void aWrongPasswordLosesNoNotice(Security security) throws Exception {
        assertThat(send("localhost", security, "stale")).isEqualTo(Outcome.NOT_NOW);
        assertThat(heard).anyMatch(line -> line.startsWith("AUTH")).doesNotContain("DATA");
    }

    private Outcome send(String host, Security security, String password) throws Exception {
        String file = Files.writeString(folder.resolve("password"), password).toString();
        try (ServerSocket door = new ServerSocket(0, 1, InetAddress.getByName(host))) {
            FutureTask<Boolean> served = new FutureTask<>(() -> serve(door, security));
            Thread.ofPlatform().daemon().start(served);
            int port = door.getLocalPort();
            MailSettings settings =
                    new MailSettings(host, port, security, "office", file, "a@b.example", "", Duration.ofSeconds(30));
            Outcome outcome = new MailChannel(settings, MailChannelTest.WORDS).send(MailChannelTest.letter("en"));
            served.get();
            return outcome;
        }
    }

    /** @return false if the client aborted */
    private boolean serve(ServerSocket door, Security security) {
        try (Socket plain = door.accept()) {
            if (security == Security.STARTTLS) {
                BufferedReader in = reader(plain);
                say(plain, "220 ready");
                in.readLine();
                say(plain, "250-hello\r\n250 STARTTLS");
                assertThat(in.readLine()).isEqualTo("STARTTLS");
                say(plain, "220 go on");
            }
            try (Socket client = trusting.getSocketFactory().createSocket(plain, null, true)) {
                if (security == Security.TLS) {
                    say(client, "220 ready");
                }
                talk(client);
            }
            return true;
        } catch (IOException brokenOff) {
            return false;
        }
    }

    private void talk(Socket client) throws IOException {
        BufferedReader in = reader(client);
        boolean known = false;
        boolean text = false;
        for (String line = in.readLine(); line != null && !line.equals("QUIT"); line = in.readLine()) {
            heard.add(line);
            if (line.startsWith("EHLO")) {
                say(client, "250-hello\r\n250 AUTH PLAIN");
            } else if (line.startsWith("AUTH PLAIN ")) {
                byte[] given = Base64.getDecoder().decode(line.substring("AUTH PLAIN ".length()));
                known = new String(given, US_ASCII).endsWith("\0office\0" + PASSWORD);
                say(client, known ? "235 welcome" : "535 unknown");
            } else if (!known) {
                say(client, "530 sign in first");
            } else if (!text || line.equals(".")) {
                text = line.equals("DATA");
                say(client, text ? "354 go" : "250 ok");
            }
        }
    }

    private static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
    }

    private static void say(Socket socket, String reply) throws IOException {
        socket.getOutputStream().write((reply + "\r\n").getBytes(US_ASCII));
    }
}
