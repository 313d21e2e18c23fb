package org.chancery.features.city.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.city.twin.ingest.IngestFixture.A;
import static org.chancery.features.city.twin.ingest.IngestFixture.B;
import static org.chancery.features.city.twin.ingest.IngestFixture.C;
import static org.chancery.features.city.twin.ingest.IngestFixture.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.chancery.features.city.twin.IngestConfig;
import org.chancery.features.city.twin.IngestFault;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the embedded broker at byte level. Section numbers refer to MQTT 5. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MqttWireProtocolTest {

    private static final HexFormat HEX = HexFormat.of();
    private static final byte[] NO_PROPERTIES = {0};
    private static final byte[] PING = HEX.parseHex("c000");

    private static IngestFixture fixture;
    private static SSLContext tls;

    @BeforeAll
    static void setUp(@TempDir Path directory) throws Exception {
        fixture = new IngestFixture(directory, IngestConfig.DEFAULT);
        tls = SSLContext.getInstance("TLS");
        tls.init(
                null,
                MqttTls.clientConfig(Optional.of(fixture.certificate()))
                        .build()
                        .getTrustManagerFactory()
                        .orElseThrow()
                        .getTrustManagers(),
                null);
    }

    @AfterAll
    static void tearDown() {
        fixture.close();
    }

    @Test
    void clientThatPublishesOrSendsTooMuchBeforeLoginIsDisconnected() throws IOException {
        for (String bytes : List.of("300400017878", "10ffff07" + "00044d51545404020000ffff")) {
            try (Socket socket = open()) {
                socket.getOutputStream().write(HEX.parseHex(bytes));
                assertThat(readUntilClosed(socket)).isEmpty();
            }
        }
    }

    @Test
    void propertiesThatReachBeyondTheirPacketAreNotWaitedFor() throws IOException {
        assertThat(disconnectReason(
                        packet(0x30, text(DeviceMessage.UPLINK_TOPIC_PREFIX + A), HEX.parseHex("ffffff7f"))))
                .isEqualTo("81");
    }

    @Test
    void unsupportedFeatureDisconnectsWithAReason() throws IOException {
        byte[] topic = text(DeviceMessage.UPLINK_TOPIC_PREFIX + A);
        byte[] id = {0, 1};
        assertThat(disconnectReason(packet(0x34, topic, id, NO_PROPERTIES)))
                .as("QoS 2, 3.2.2.3.4")
                .isEqualTo("9b");
        assertThat(disconnectReason(packet(0x31, topic, NO_PROPERTIES)))
                .as("retained, 3.2.2.3.5")
                .isEqualTo("9a");
        assertThat(disconnectReason(packet(0x30, topic, HEX.parseHex("03230001"))))
                .as("an alias, 3.3.2.3.4")
                .isEqualTo("94");
        assertThat(disconnectReason(HEX.parseHex("3080808001")))
                .as("2 MB, 3.2.2.3.6")
                .isEqualTo("95");
        assertThat(disconnectReason(HEX.parseHex("82808001")))
                .as("a subscription of 16 KB")
                .isEqualTo("95");
        assertThat(disconnectReason(HEX.parseHex("30ffffffff")))
                .as("a length without end, 1.5.5")
                .isEqualTo("95");
        assertThat(disconnectReason(packet(0x82, id, NO_PROPERTIES)))
                .as("no filter, 3.8.3")
                .isEqualTo("82");
        assertThat(disconnectReason(connectPacket(A, "again", 0)))
                .as("a second CONNECT, 3.1")
                .isEqualTo("82");
    }

    @Test
    void silenceBeyondTheKeepAliveEndsIt() throws IOException {
        try (Socket socket = logIn(A, "silent", 1)) {
            assertThat(readUntilClosed(socket)).matches("e0..8d.*");
        }
    }

    @Test
    void reportOfQosZeroIsReadHoweverItIsCutAndNotAcknowledged() throws IOException {
        try (Socket socket = logIn(B, "slow", 0)) {
            for (byte each : packet(
                    0x30,
                    text(DeviceMessage.UPLINK_TOPIC_PREFIX + B),
                    NO_PROPERTIES,
                    fixture.occupancy(B, 1, 10).getBytes(UTF_8))) {
                socket.getOutputStream().write(each);
            }
            await("it is read", () -> fixture.readings(B).size() == 1);
            socket.getOutputStream().write(PING);
            assertThat(readPacket(socket)).isEqualTo("d000");
        }
    }

    @Test
    void quickReconnectIsNotAReplay() throws IOException {
        byte[] report = packet(
                0x32,
                text(DeviceMessage.UPLINK_TOPIC_PREFIX + C),
                new byte[] {0, 1, 0},
                fixture.occupancy(C, 1, 10).getBytes(UTF_8));
        try (Socket lost = logIn(C, "one", 0)) {
            lost.getOutputStream().write(report);
            assertThat(readPacket(lost)).startsWith("40");
            try (Socket back = logIn(C, "other", 0)) {
                back.getOutputStream().write(report);
                assertThat(readPacket(back)).startsWith("40");
            }
        }
        assertThat(fixture.readings(C)).hasSize(1);
        assertThat(fixture.faults()).extracting(IngestFault::kind).doesNotContain(IngestFault.Kind.REPLAY);
    }

    /** Lengths are not altered, so each packet is complete: the following ping is answered or the connection closes. */
    @Test
    void alteredPacketsHangNeitherConnectionNorIngest() throws IOException {
        long seed = Long.getLong("seed", 7);
        Random random = new Random(seed);
        byte[] properties = HEX.parseHex("0c" + "0200000005" + "26000161000162");
        List<byte[]> validPackets = List.of(
                packet(
                        0x32,
                        text(DeviceMessage.UPLINK_TOPIC_PREFIX + A),
                        new byte[] {0, 1},
                        properties,
                        "no report".getBytes(UTF_8)),
                packet(0x82, new byte[] {0, 1, 0}, text(DeviceMessage.DOWNLINK_TOPIC_PREFIX + A), new byte[] {1}),
                packet(0xa2, new byte[] {0, 1, 0}, text(DeviceMessage.DOWNLINK_TOPIC_PREFIX + A)),
                packet(0x40, new byte[] {0, 1, 0}, properties));
        for (int round = 0; round < Integer.getInteger("rounds", 30); round++) {
            byte[] bytes = validPackets.get(random.nextInt(validPackets.size())).clone();
            for (int changes = random.nextInt(3); changes >= 0; changes--) {
                int at = random.nextInt(bytes.length);
                bytes[at == 1 ? 0 : at] = (byte) random.nextInt(256);
            }
            try (Socket socket = logIn(A, "fuzz", 0)) {
                socket.getOutputStream().write(concat(bytes, PING));
                for (String response = readPacket(socket); !response.isEmpty() && !response.equals("d000"); ) {
                    response = readPacket(socket);
                }
            } catch (IOException e) {
                throw new AssertionError("seed " + seed + ", packet " + HEX.formatHex(bytes), e);
            }
        }
        assertThat(fixture.pipeline.status().accepting()).isTrue();
    }

    /** Sends the bytes and returns the reason code of the resulting DISCONNECT. */
    private static String disconnectReason(byte[] bytes) throws IOException {
        try (Socket socket = logIn(A, "rude", 0)) {
            socket.getOutputStream().write(bytes);
            String response = readUntilClosed(socket);
            assertThat(response).startsWith("e0");
            return response.substring(4, 6);
        }
    }

    private static Socket logIn(String login, String clientId, int keepAlive) throws IOException {
        Socket socket = open();
        socket.getOutputStream().write(connectPacket(login, clientId, keepAlive));
        assertThat(readPacket(socket)).matches("20..0000.*");
        return socket;
    }

    private static Socket open() throws IOException {
        Socket socket = tls.getSocketFactory()
                .createSocket("127.0.0.1", fixture.pipeline.status().broker().getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(15_000); // shorter than the broker's login timeout
        return socket;
    }

    /**
     * Returns the next packet in hexadecimal, or an empty string once disconnected. All responses are under 128 bytes.
     */
    private static String readPacket(Socket socket) throws IOException {
        try {
            byte[] head = socket.getInputStream().readNBytes(2);
            return head.length < 2
                    ? ""
                    : HEX.formatHex(concat(head, socket.getInputStream().readNBytes(head[1])));
        } catch (SocketException | SSLException reset) {
            return "";
        }
    }

    private static String readUntilClosed(Socket socket) throws IOException {
        String next = readPacket(socket);
        return next.isEmpty() ? "" : next + readUntilClosed(socket);
    }

    private static byte[] connectPacket(String login, String clientId, int keepAlive) {
        return packet(
                0x10,
                text("MQTT"),
                new byte[] {5, (byte) 0xc2, 0, (byte) keepAlive},
                NO_PROPERTIES,
                text(clientId),
                text(login),
                text(fixture.keys.get(login).password()));
    }

    private static byte[] packet(int first, byte[]... parts) {
        byte[] body = concat(parts);
        return body.length < 128
                ? concat(new byte[] {(byte) first, (byte) body.length}, body)
                : concat(new byte[] {(byte) first, (byte) (body.length | 128), (byte) (body.length >> 7)}, body);
    }

    private static byte[] text(String text) {
        return concat(new byte[] {0, (byte) text.length()}, text.getBytes(UTF_8));
    }

    private static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
