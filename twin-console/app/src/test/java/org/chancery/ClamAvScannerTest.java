package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.chancery.engine.api.document.DocumentPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a fake daemon that reads the clamd(8) protocol and returns a configured response. */
class ClamAvScannerTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final byte[] content = new byte[150_000];
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    @Test
    void allOfAFileIsSentAndWhatWasFoundIsReported() throws IOException {
        new Random(1).nextBytes(content);
        assertThat(scan("stream: OK\0")).isEmpty();
        assertThat(received.toByteArray()).isEqualTo(content);
        assertThat(scan("stream: Win.Test.EICAR_HDB-1 FOUND\0")).contains("Win.Test.EICAR_HDB-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"INSTREAM size limit exceeded. ERROR\0", "stream: OK", "stream: not OK\0", ""})
    void unexpectedResponseIsAnError(String answer) {
        assertThatIOException().isThrownBy(() -> scan(answer));
    }

    @Test
    void daemonThatSaysNothingIsGivenUp() throws IOException {
        try (ServerSocket unresponsive = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ClamAvScanner clamd = ClamAvScanner.of("127.0.0.1:" + unresponsive.getLocalPort(), Duration.ofMillis(200));
            assertThatIOException().isThrownBy(() -> clamd.scan(new byte[DocumentPolicy.MAX_BYTES]));
        }
    }

    private Optional<String> scan(String answer) throws IOException {
        try (ServerSocket daemon = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> served =
                    CompletableFuture.runAsync(() -> serve(daemon, answer), Thread.ofPlatform()::start);
            try {
                return ClamAvScanner.of("127.0.0.1:" + daemon.getLocalPort(), TIMEOUT)
                        .scan(content);
            } finally {
                served.join();
            }
        }
    }

    private void serve(ServerSocket daemon, String answer) {
        try (Socket client = daemon.accept()) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            assertThat(in.readNBytes(10)).asString().isEqualTo("zINSTREAM\0");
            for (int length = in.readInt(); length > 0; length = in.readInt()) {
                received.writeBytes(in.readNBytes(length));
            }
            client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
