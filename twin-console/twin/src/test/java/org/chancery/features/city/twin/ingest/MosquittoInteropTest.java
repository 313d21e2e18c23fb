package org.chancery.features.city.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.features.city.twin.ingest.IngestFixture.A;
import static org.chancery.features.city.twin.ingest.IngestFixture.ADMIN;
import static org.chancery.features.city.twin.ingest.IngestFixture.SIGNAL;
import static org.chancery.features.city.twin.ingest.IngestFixture.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.IngestConfig;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests with independent tools: Mosquitto, its clients, and openssl as used in docs/how-to/connect-a-device.md. */
@Requires({Tool.MOSQUITTO, Tool.OPENSSL})
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag(Suite.INTEROP)
class MosquittoInteropTest {

    private static final List<String> VERSIONS = List.of("mqttv5", "mqttv311");

    @TempDir
    private Path directory;

    @Test
    void documentedLinesOfShellReportInBothVersionsAndOrdersArrive() throws Exception {
        try (IngestFixture fixture = new IngestFixture(directory, IngestConfig.DEFAULT)) {
            String key = fixture.devices.issueKeys(ADMIN, List.of(A), "").get(A);
            CompletableFuture.runAsync(
                    () -> fixture.pipeline.execute("1", "case", A, "mode", "test", Duration.ofHours(1)));
            await(
                    "the key is known",
                    () -> !fixture.committedEvents(DeviceCommand.class).isEmpty());

            for (String version : VERSIONS) {
                fixture.advanceClock(Duration.ofSeconds(1));
                run(fixture, key, version, documentedScript());
            }
            assertThat(fixture.readings(A))
                    .extracting(SensorReading::attribute, SensorReading::value)
                    .containsExactly(tuple(CityVocabulary.OCCUPANCY, 12.5), tuple(CityVocabulary.OCCUPANCY, 12.5));

            String received = run(
                    fixture,
                    key,
                    "mqttv311",
                    documentedScript().lines().findFirst().orElseThrow() + """

                    mosquitto_sub -V "$VERSION" -h "$HOST" -p "$PORT" --cafile "$CERTIFICATE" -q 1 -C 1 \
                        -u "$DEVICE" -P "$(mac login)" -t "chancery/down/$DEVICE"
                    """);
            DeviceMessage.Signed command = DeviceMessage.parse(received.strip()).orElseThrow();
            assertThat(command.isSignedBy(new DeviceKey(key))).isTrue();
            assertThat(command.message().content()).contains(Map.of("attribute", "mode", "value", "test"));
            assertThat(fixture.faults()).isEmpty();
        }
    }

    @Test
    void anothersBrokerCarriesReadingsAndOrdersAndKeepsWhatTheLastLeaderDidNotCommit() throws Exception {
        IngestConfig.External external = configureExternalBroker();
        Process mosquitto = new ProcessBuilder(Tool.MOSQUITTO.path().toString(), "-c", "mosquitto.conf")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("mosquitto.log").toFile())
                .start();
        try (IngestFixture fixture =
                        new IngestFixture(directory, new IngestConfig(external, Duration.ofMinutes(2), 100));
                DeviceUplink uplink = fixture.pipeline.connectGateway(ADMIN, "bench", List.of(SIGNAL), fixture.clock)) {
            String key = fixture.devices.issueKeys(ADMIN, List.of(A), "").get(A);
            shell("mosquitto_passwd -b passwords device " + new DeviceKey(key).password() + " && kill -HUP "
                    + mosquitto.pid());
            String report = documentedScript().replace("-u \"$DEVICE\"", "-u device");
            await("Mosquitto has read its users", () -> log().contains("Reloading config"));
            for (String version : VERSIONS) {
                fixture.advanceClock(Duration.ofSeconds(1));
                run(fixture, key, version, report);
            }
            await("both are read", () -> fixture.readings(A).size() == 2);

            uplink.onCommand((device, attribute, value) -> Optional.of("manual-control"));
            assertThat(fixture.pipeline
                            .execute("1", "case", SIGNAL, CityVocabulary.PROGRAMME, "peak", Duration.ofHours(1))
                            .reason())
                    .isEqualTo("manual-control");

            fixture.commits.acquireUninterruptibly();
            uplink.report(List.of(new DeviceUplink.Report(
                    SIGNAL, fixture.clock.instant(), Map.of(CityVocabulary.PROGRAMME, "normal"))));
            await("the leader is about to commit it", fixture.commits::hasQueuedThreads);
            fixture.twin.loseQuorum();
            fixture.commits.release();
            fixture.failOver();

            await("the next leader has it", () -> fixture.readings(SIGNAL).size() == 1);
            assertThat(fixture.faults()).isEmpty();

            run(fixture, key, VERSIONS.getFirst(), report.replace("-q 1", "-q 0") + report);
            await("the repetition is told", () -> !fixture.faults().isEmpty());
            assertThat(fixture.faults()).extracting(IngestFault::kind).containsExactly(IngestFault.Kind.REPEATED);
            assertThat(fixture.readings(A)).hasSize(2);
            assertThat(fixture.pipeline.status().accepting()).isTrue();
        } finally {
            mosquitto.destroyForcibly().waitFor();
        }
    }

    private IngestConfig.External configureExternalBroker() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        Path certificate = MqttTls.loadOrCreateIdentity(directory, "127.0.0.1").certificate();
        Path password = Files.writeString(directory.resolve("password"), "secret\n");
        shell("mosquitto_passwd -b -c passwords chancery secret");
        Files.writeString(directory.resolve("mosquitto.conf"), """
                user %s
                listener %d 127.0.0.1
                certfile broker.crt
                keyfile broker.key
                password_file passwords
                allow_anonymous false
                """.formatted(System.getProperty("user.name"), port));
        return new IngestConfig.External("127.0.0.1", port, Optional.of(certificate), "chancery", password);
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("mosquitto.log"));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String documentedScript() throws IOException {
        String page = Files.readString(Path.of("../../docs/how-to/connect-a-device.md"));
        int from = page.indexOf("```sh\n") + "```sh\n".length();
        return page.substring(from, page.indexOf("```", from));
    }

    private String run(IngestFixture fixture, String key, String version, String script) throws Exception {
        return shell("KEY=%s DEVICE=%s NUMBER=%d TIME=%d VERSION=%s HOST=localhost PORT=%d CERTIFICATE=broker.crt%n%s"
                .formatted(
                        key,
                        A,
                        VERSIONS.indexOf(version) + 1,
                        fixture.clock.millis(),
                        version,
                        fixture.pipeline.status().broker().getPort(),
                        script));
    }

    private String shell(String script) throws Exception {
        Process shell = new ProcessBuilder("sh", "-ec", script)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as(printed).isZero();
        return printed;
    }
}
