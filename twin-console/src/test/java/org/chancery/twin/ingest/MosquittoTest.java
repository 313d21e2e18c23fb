package org.chancery.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.twin.ingest.Site.A;
import static org.chancery.twin.ingest.Site.ADMIN;
import static org.chancery.twin.ingest.Site.SIGNAL;
import static org.chancery.twin.ingest.Site.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.chancery.twin.Fault;
import org.chancery.twin.IntakeConfig;
import org.chancery.twin.Order;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.Uplink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests with independent tools: Debian's Mosquitto, its clients, and openssl as used in docs/DEVICES.md. */
@Requires({Tool.MOSQUITTO, Tool.OPENSSL})
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag(Suite.INTEROP)
class MosquittoTest {

    private static final List<String> VERSIONS = List.of("mqttv5", "mqttv311");

    @TempDir
    private Path folder;

    @Test
    void theDocumentedLinesOfShellReportInBothVersionsAndOrdersArrive() throws Exception {
        try (Site site = new Site(folder, IntakeConfig.USUAL)) {
            String key = site.devices.issue(ADMIN, List.of(A), "").get(A);
            CompletableFuture.runAsync(() -> site.reception.give("1", "case", A, "mode", "test", Duration.ofHours(1)));
            await("the key is known", () -> !site.told(Order.class).isEmpty());

            for (String version : VERSIONS) {
                site.pass(Duration.ofSeconds(1));
                run(site, key, version, documented());
            }
            assertThat(site.readings(A))
                    .extracting(Reading::attribute, Reading::value)
                    .containsExactly(tuple(Terms.OCCUPANCY, 12.5), tuple(Terms.OCCUPANCY, 12.5));

            String heard =
                    run(site, key, "mqttv311", documented().lines().findFirst().orElseThrow() + """

                    mosquitto_sub -V "$VERSION" -h "$HOST" -p "$PORT" --cafile "$CERTIFICATE" -q 1 -C 1 \
                        -u "$DEVICE" -P "$(mac login)" -t "chancery/down/$DEVICE"
                    """);
            Line.Signed order = Line.parse(heard.strip()).orElseThrow();
            assertThat(order.isBy(new DeviceKey(key))).isTrue();
            assertThat(order.line().content()).contains(Map.of("attribute", "mode", "value", "test"));
            assertThat(site.faults()).isEmpty();
        }
    }

    @Test
    void anothersBrokerCarriesReadingsAndOrdersAndKeepsWhatTheLastLeaderDidNotCommit() throws Exception {
        IntakeConfig.External external = external();
        Process mosquitto = new ProcessBuilder(Tool.MOSQUITTO.path().toString(), "-c", "mosquitto.conf")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("mosquitto.log").toFile())
                .start();
        try (Site site = new Site(folder, new IntakeConfig(external, Duration.ofMinutes(2), 100));
                Uplink uplink = site.reception.gateway(ADMIN, "bench", List.of(SIGNAL), site.clock)) {
            String key = site.devices.issue(ADMIN, List.of(A), "").get(A);
            shell("mosquitto_passwd -b passwords device " + new DeviceKey(key).password() + " && kill -HUP "
                    + mosquitto.pid());
            String report = documented().replace("-u \"$DEVICE\"", "-u device");
            await("Mosquitto has read its users", () -> log().contains("Reloading config"));
            for (String version : VERSIONS) {
                site.pass(Duration.ofSeconds(1));
                run(site, key, version, report);
            }
            await("both are read", () -> site.readings(A).size() == 2);

            uplink.onOrder((device, attribute, value) -> Optional.of("manual-control"));
            assertThat(site.reception
                            .give("1", "case", SIGNAL, Terms.PROGRAMME, "peak", Duration.ofHours(1))
                            .reason())
                    .isEqualTo("manual-control");

            site.commits.acquireUninterruptibly();
            uplink.report(List.of(new Uplink.Report(SIGNAL, site.clock.instant(), Map.of(Terms.PROGRAMME, "normal"))));
            await("the leader is about to commit it", site.commits::hasQueuedThreads);
            site.twin.loseQuorum();
            site.commits.release();
            site.failOver();

            await("the next leader has it", () -> site.readings(SIGNAL).size() == 1);
            assertThat(site.faults()).isEmpty();

            run(site, key, VERSIONS.getFirst(), report.replace("-q 1", "-q 0") + report);
            await("the repetition is told", () -> !site.faults().isEmpty());
            assertThat(site.faults()).extracting(Fault::kind).containsExactly(Fault.Kind.REPEATED);
            assertThat(site.readings(A)).hasSize(2);
            assertThat(site.reception.standing().taking()).isTrue();
        } finally {
            mosquitto.destroyForcibly().waitFor();
        }
    }

    private IntakeConfig.External external() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        Path certificate = Tls.own(folder, "127.0.0.1").certificate();
        Path password = Files.writeString(folder.resolve("password"), "secret\n");
        shell("mosquitto_passwd -b -c passwords chancery secret");
        Files.writeString(folder.resolve("mosquitto.conf"), """
                user %s
                listener %d 127.0.0.1
                certfile broker.crt
                keyfile broker.key
                password_file passwords
                allow_anonymous false
                """.formatted(System.getProperty("user.name"), port));
        return new IntakeConfig.External("127.0.0.1", port, Optional.of(certificate), "chancery", password);
    }

    private String log() {
        try {
            return Files.readString(folder.resolve("mosquitto.log"));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String documented() throws IOException {
        String page = Files.readString(Path.of("../docs/DEVICES.md"));
        int from = page.indexOf("```sh\n") + "```sh\n".length();
        return page.substring(from, page.indexOf("```", from));
    }

    private String run(Site site, String key, String version, String script) throws Exception {
        return shell("KEY=%s DEVICE=%s NUMBER=%d TIME=%d VERSION=%s HOST=localhost PORT=%d CERTIFICATE=broker.crt%n%s"
                .formatted(
                        key,
                        A,
                        VERSIONS.indexOf(version) + 1,
                        site.clock.millis(),
                        version,
                        site.reception.standing().broker().getPort(),
                        script));
    }

    private String shell(String script) throws Exception {
        Process shell = new ProcessBuilder("sh", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String printed = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as(printed).isZero();
        return printed;
    }
}
