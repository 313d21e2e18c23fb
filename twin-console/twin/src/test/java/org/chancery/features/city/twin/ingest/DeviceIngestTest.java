package org.chancery.features.city.twin.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.features.city.twin.IngestFault.Kind.CLOCK_SHIFT;
import static org.chancery.features.city.twin.IngestFault.Kind.FORGED;
import static org.chancery.features.city.twin.IngestFault.Kind.GAP;
import static org.chancery.features.city.twin.IngestFault.Kind.LATE;
import static org.chancery.features.city.twin.IngestFault.Kind.MALFORMED;
import static org.chancery.features.city.twin.IngestFault.Kind.OVERLOAD;
import static org.chancery.features.city.twin.IngestFault.Kind.REPLAY;
import static org.chancery.features.city.twin.IngestFault.Kind.UNKNOWN_DEVICE;
import static org.chancery.features.city.twin.ingest.IngestFixture.A;
import static org.chancery.features.city.twin.ingest.IngestFixture.ADMIN;
import static org.chancery.features.city.twin.ingest.IngestFixture.B;
import static org.chancery.features.city.twin.ingest.IngestFixture.C;
import static org.chancery.features.city.twin.ingest.IngestFixture.GATEWAY;
import static org.chancery.features.city.twin.ingest.IngestFixture.await;
import static org.chancery.features.city.twin.ingest.IngestFixture.publish;

import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5DisconnectException;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5SubAckException;
import com.hivemq.client.mqtt.mqtt5.message.disconnect.Mqtt5DisconnectReasonCode;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.suback.Mqtt5SubAckReasonCode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.IngestConfig;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests honest and misbehaving devices against the embedded broker, over TLS. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DeviceIngestTest {

    private static final int CAPACITY = 100;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private IngestFixture fixture;
    private Mqtt5AsyncClient gateway;

    @BeforeEach
    void setUp(@TempDir Path directory) {
        fixture = new IngestFixture(
                directory, new IngestConfig(IngestConfig.DEFAULT.broker(), Duration.ofMinutes(2), CAPACITY));
        gateway = fixture.connect(GATEWAY);
    }

    @AfterEach
    void tearDown() {
        fixture.close();
    }

    @Test
    void spoofAReplayAShiftedClockAndAStuckValueHaveFourDifferentReasons() {
        String spoofed = fixture.occupancy(A, 1, 90);
        send(spoofed, fixture.occupancy(B, 1, 10), fixture.occupancy(C, 1, 11));
        assertThat(qualities(A)).containsExactly(ReadingQuality.NEIGHBOURS_DISAGREE);

        send(spoofed);
        assertThat(faults()).containsExactly(REPLAY);
        assertThat(fixture.readings(A)).hasSize(1);

        send(fixture.report(A, 2, fixture.clock.instant().plusSeconds(3_600), Map.of(CityVocabulary.OCCUPANCY, 12)));
        assertThat(faults()).containsExactly(REPLAY, CLOCK_SHIFT);
        assertThat(fixture.faults().getLast().details()).containsEntry("seconds", "3600");
        assertThat(qualities(A)).endsWith(ReadingQuality.CLOCK_SHIFTED);

        for (int minute = 1; minute <= 16; minute++) {
            fixture.advanceClock(MINUTE);
            send(
                    fixture.occupancy(A, 2 + minute, 14),
                    fixture.occupancy(B, 1 + minute, 10 + minute % 2),
                    fixture.occupancy(C, 1 + minute, 12 - minute % 2));
        }
        assertThat(qualities(A)).endsWith(ReadingQuality.TRUSTED, ReadingQuality.STUCK);
        assertThat(qualities(B)).containsOnly(ReadingQuality.TRUSTED);
    }

    @Test
    void gapIsReportedWithTheMessageThatRevealsIt() {
        send(fixture.occupancy(A, 1, 10), fixture.occupancy(A, 5, 11));
        send(fixture.occupancy(A, 7, 12));

        assertThat(fixture.faults())
                .extracting(IngestFault::device, IngestFault::kind, IngestFault::count, IngestFault::details)
                .containsExactly(
                        tuple(A, GAP, 3L, Map.of("from", "2", "to", "4")),
                        tuple(A, GAP, 1L, Map.of("from", "6", "to", "6")));
        assertThat(fixture.pipeline.status().faults()).isEqualTo(4);
    }

    @Test
    void invalidMessageIsRejectedWithoutAdvancingTheSequence() {
        fixture.keys.put("stranger", new DeviceKey("guessed"));
        fixture.enrol(GATEWAY, "undescribed");
        send(
                fixture.occupancy(A, 1, 10).replace("10.0", "90.0"),
                "good morning",
                fixture.report(B, 1, fixture.clock.instant(), Map.of(CityVocabulary.OCCUPANCY, List.of(1))),
                fixture.report(C, 1, fixture.clock.instant(), Map.of("a b", 1)),
                fixture.occupancy("stranger", 1, 10),
                fixture.occupancy("undescribed", 1, 10),
                fixture.occupancy(A, 1, 10));

        assertThat(fixture.faults())
                .extracting(
                        IngestFault::device,
                        IngestFault::kind,
                        fault -> fault.details().get("why"))
                .containsExactly(
                        tuple(A, FORGED, "mac"),
                        tuple(GATEWAY, MALFORMED, "line"),
                        tuple(B, MALFORMED, "values"),
                        tuple(C, MALFORMED, "values"),
                        tuple("", UNKNOWN_DEVICE, "not-enrolled"),
                        tuple("undescribed", UNKNOWN_DEVICE, "not-described"));
        assertThat(fixture.committedEvents(SensorReading.class))
                .extracting(SensorReading::value)
                .containsExactly(10.0);
    }

    @Test
    void deviceNeitherSpeaksForAnotherNorListensToIt() {
        assertThatThrownBy(() -> fixture.connect(A, fixture.keys.get(B).password()))
                .hasMessageContaining("BAD_USER_NAME");
        Mqtt5AsyncClient device = fixture.connect(A);
        for (String filter : List.of(
                "#",
                DeviceMessage.DOWNLINK_TOPIC_PREFIX + "+",
                DeviceMessage.DOWNLINK_TOPIC_PREFIX + B,
                DeviceMessage.UPLINK_TOPIC_PREFIX + B)) {
            assertThatThrownBy(() ->
                            device.subscribeWith().topicFilter(filter).send().join())
                    .as(filter)
                    .cause()
                    .isInstanceOfSatisfying(
                            Mqtt5SubAckException.class,
                            rejection -> assertThat(rejection.getMqttMessage().getReasonCodes())
                                    .containsExactly(Mqtt5SubAckReasonCode.UNSPECIFIED_ERROR));
        }
        publish(device, A, fixture.occupancy(B, 1, 10)).join();
        Mqtt5AsyncClient impostor = fixture.connect(C);
        assertThatThrownBy(
                        () -> publish(impostor, B, fixture.occupancy(B, 1, 10)).join())
                .rootCause()
                .isInstanceOfSatisfying(
                        Mqtt5DisconnectException.class,
                        rejection -> assertThat(rejection.getMqttMessage().getReasonCode())
                                .isEqualTo(Mqtt5DisconnectReasonCode.NOT_AUTHORIZED));

        await("three are told", () -> fixture.faults().size() == 3);
        assertThat(fixture.faults())
                .extracting(
                        IngestFault::device,
                        IngestFault::kind,
                        fault -> fault.details().get("why"))
                .containsExactly(
                        tuple("", FORGED, "login"), tuple(A, FORGED, "other-sender"), tuple(C, FORGED, "other-topic"));
        assertThat(fixture.committedEvents(SensorReading.class)).isEmpty();
    }

    @Test
    void emptyLinesTakeNoRoomFromOthers() {
        fixture.commits.acquireUninterruptibly();
        publish(fixture.connect(A), A, fixture.occupancy(A, 1, 10) + "\n".repeat(250_000));
        await("it holds back", () -> fixture.pipeline.status().isThrottling());
        long waiting = fixture.pipeline.status().pending();
        CompletableFuture<?> other = publish(gateway, GATEWAY, fixture.occupancy(B, 1, 10));
        await("it has come", () -> other.isDone() || fixture.pipeline.status().pending() > waiting);

        fixture.commits.release();
        other.join();
        assertThat(fixture.readings(B)).hasSize(1);
    }

    @Test
    void outageBacklogIsLateButAClockSetBackIsNot() {
        Instant before = fixture.clock.instant();
        send(fixture.occupancy(A, 1, 10), fixture.occupancy(B, 1, 10), fixture.occupancy(C, 1, 10));
        fixture.advanceClock(MINUTE);
        String waited = fixture.occupancy(A, 2, 11);
        fixture.advanceClock(Duration.ofMinutes(10));
        fixture.failOver();
        gateway = fixture.connect(GATEWAY);
        fixture.advanceClock(Duration.ofMinutes(10));

        send(
                waited,
                fixture.report(B, 2, before.minusSeconds(3_600), Map.of(CityVocabulary.OCCUPANCY, 11)),
                fixture.report(C, 2, fixture.clock.instant().minusSeconds(300), Map.of(CityVocabulary.OCCUPANCY, 11)));

        assertThat(fixture.faults())
                .extracting(IngestFault::device, IngestFault::kind)
                .containsExactly(tuple(A, LATE), tuple(B, CLOCK_SHIFT), tuple(C, CLOCK_SHIFT));
        assertThat(qualities(A)).containsExactly(ReadingQuality.TRUSTED, ReadingQuality.LATE);
    }

    @Test
    void slowCommitMakesReadingsLateButDoesNotExcuseASlowClock() {
        send(fixture.occupancy(A, 1, 10), fixture.occupancy(B, 1, 10));
        fixture.advanceClock(Duration.ofMinutes(10));
        send(backdatedReport(B, 2, 5));

        fixture.commits.acquireUninterruptibly();
        CompletableFuture<?> slow = publish(gateway, GATEWAY, fixture.occupancy(A, 2, 11));
        await("it waits", () -> fixture.pipeline.status().pending() > 0);
        fixture.advanceClock(Duration.ofMinutes(10));
        fixture.commits.release();
        slow.join();
        send(backdatedReport(A, 3, 5), backdatedReport(B, 3, 5));

        assertThat(qualities(A)).endsWith(ReadingQuality.TRUSTED, ReadingQuality.LATE);
        assertThat(qualities(B))
                .containsExactly(ReadingQuality.TRUSTED, ReadingQuality.CLOCK_SHIFTED, ReadingQuality.CLOCK_SHIFTED);
    }

    @Test
    void noDelayExplainsAClockThatIsAhead() {
        send(fixture.occupancy(A, 1, 10), fixture.occupancy(B, 1, 10));

        fixture.commits.acquireUninterruptibly();
        CompletableFuture<?> slow = publish(gateway, GATEWAY, fixture.occupancy(A, 2, 11));
        await("it is being committed", fixture.commits::hasQueuedThreads);
        long waiting = fixture.pipeline.status().pending();
        CompletableFuture<?> ahead = publish(gateway, GATEWAY, backdatedReport(B, 2, -5));
        await("it waits", () -> fixture.pipeline.status().pending() > waiting);
        fixture.advanceClock(Duration.ofMinutes(10));
        fixture.commits.release();
        CompletableFuture.allOf(slow, ahead).join();

        assertThat(qualities(B)).containsExactly(ReadingQuality.TRUSTED, ReadingQuality.CLOCK_SHIFTED);
    }

    @Test
    void readingsDelayedByBackpressureAreLate() {
        send(fixture.occupancy(A, 1, 10));
        fixture.advanceClock(Duration.ofMinutes(10));
        send(IntStream.rangeClosed(1, 2 * CAPACITY)
                .mapToObj(number -> fixture.occupancy(B, number, number % 7))
                .toArray(String[]::new));
        await("it is told", () -> faults().contains(OVERLOAD));
        send(fixture.occupancy(C, 1, 10));
        send(backdatedReport(A, 2, 5));

        assertThat(faults()).containsExactly(OVERLOAD, LATE);
    }

    @Test
    void backlogIsLateIfItsDeviceShowsThatItsClockIsRightAndThatExcusesNothingElse() {
        String first = fixture.occupancy(A, 1, 10);
        send(first, fixture.occupancy(B, 1, 10), fixture.occupancy(C, 1, 10));
        fixture.advanceClock(Duration.ofMinutes(30));
        String old = clockMessage(C, 2, fixture.clock.instant());
        fixture.advanceClock(Duration.ofMinutes(30));

        send(clockMessage(A, 4, fixture.clock.instant()), backdatedReport(A, 2, 50));
        send(
                backdatedReport(A, 3, 40),
                backdatedReport(A, 4, 70),
                backdatedReport(A, 5, 30),
                fixture.occupancy(A, 6, 10),
                first);
        assertThat(qualities(A))
                .as("one is older than what was believed before it, one was measured after the clock was shown")
                .containsExactly(
                        ReadingQuality.TRUSTED,
                        ReadingQuality.LATE,
                        ReadingQuality.LATE,
                        ReadingQuality.CLOCK_SHIFTED,
                        ReadingQuality.CLOCK_SHIFTED,
                        ReadingQuality.TRUSTED);
        assertThat(faults()).containsOnly(LATE, CLOCK_SHIFT, REPLAY);

        send(
                clockMessage(B, 2, fixture.clock.instant().minusSeconds(600)),
                backdatedReport(B, 2, 40),
                old,
                backdatedReport(C, 2, 40));
        assertThat(qualities(B)).as("a slow clock").endsWith(ReadingQuality.CLOCK_SHIFTED);
        assertThat(qualities(C)).as("a copy of an old line").endsWith(ReadingQuality.CLOCK_SHIFTED);
    }

    private String backdatedReport(String device, long number, int minutes) {
        Instant then = fixture.clock.instant().minus(Duration.ofMinutes(minutes));
        return fixture.report(device, number, then, Map.of(CityVocabulary.OCCUPANCY, 11));
    }

    /** Builds a clock message as specified in docs/reference/device-protocol.md. */
    private String clockMessage(String device, long number, Instant time) {
        String text = "clock " + device + " " + number + " " + time.toEpochMilli() + " {}";
        return fixture.keys.get(device).sign(text) + " " + text;
    }

    @Test
    void keyThatEndsTakesItsConnectionWithItAndANewOneCountsFromOne() {
        Mqtt5AsyncClient device = fixture.connect(A);
        String old = fixture.occupancy(A, 2, 10);
        publish(device, A, fixture.occupancy(A, 1, 10)).join();

        fixture.enrol(GATEWAY, A);
        fixture.devices.revoke(ADMIN, List.of(B));
        await("it is hung up on", () -> !device.getState().isConnected());
        fixture.advanceClock(MINUTE);
        send(old, fixture.occupancy(A, 1, 11), fixture.occupancy(B, 1, 11));

        assertThat(faults()).containsExactly(FORGED, UNKNOWN_DEVICE);
        assertThat(fixture.committedEvents(SensorReading.class))
                .extracting(SensorReading::sequence)
                .containsExactly(1L, 10_000_000_001L);
    }

    @Test
    void afterAFailoverWhatIsDeliveredAgainIsNeitherAnAttackNorASecondReading() {
        String[] unacknowledged = {
            fixture.occupancy(A, 1, 10),
            fixture.occupancy(B, 1, 10),
            fixture.occupancy(B, 2, 900),
            fixture.occupancy(C, 1, 900)
        };
        send(unacknowledged);

        fixture.failOver();
        gateway = fixture.connect(GATEWAY);
        send(unacknowledged);
        fixture.advanceClock(MINUTE);
        send(fixture.occupancy(B, 3, 11));
        assertThat(fixture.faults()).isEmpty();
        assertThat(fixture.committedEvents(SensorReading.class)).hasSize(5);

        send(unacknowledged[0], unacknowledged[1]);
        assertThat(fixture.faults())
                .as("a third time, or after something new")
                .extracting(IngestFault::device, IngestFault::kind)
                .containsExactly(tuple(A, REPLAY), tuple(B, REPLAY));
    }

    @Test
    void nextLeaderKnowsWhatNeighboursSaidAndWhatIsStuck() {
        for (int minute = 1; minute <= 16; minute++) {
            fixture.advanceClock(MINUTE);
            send(
                    fixture.occupancy(A, minute, minute),
                    fixture.occupancy(B, minute, minute),
                    fixture.occupancy(C, minute, 7.5));
        }
        fixture.failOver();
        gateway = fixture.connect(GATEWAY);
        fixture.advanceClock(MINUTE);
        send(fixture.occupancy(A, 17, 90), fixture.occupancy(C, 17, 7.5));
        assertThat(qualities(A)).endsWith(ReadingQuality.TRUSTED, ReadingQuality.NEIGHBOURS_DISAGREE);
        assertThat(qualities(C)).endsWith(ReadingQuality.TRUSTED, ReadingQuality.STUCK, ReadingQuality.STUCK);
    }

    @Test
    void nothingIsAcknowledgedBeforeItsCommitAndWhoIsTooFastWaitsAndLosesNothing() {
        fixture.commits.acquireUninterruptibly();
        List<CompletableFuture<?>> sent = new ArrayList<>();
        for (int from = 1; from < 6_000; from += 200) {
            String[] lines = IntStream.range(from, from + 200)
                    .mapToObj(number -> fixture.occupancy(A, number, number % 7))
                    .toArray(String[]::new);
            sent.add(publish(gateway, GATEWAY, lines));
        }
        await("it holds back", () -> fixture.pipeline.status().isThrottling());
        fixture.connect(B); // takes several iterations of the broker's event loop
        assertThat(sent).noneMatch(CompletableFuture::isDone);
        assertThat(fixture.pipeline.status().pending()).isLessThan(6_000);

        fixture.commits.release();
        sent.forEach(CompletableFuture::join);

        assertThat(fixture.readings(A).stream().map(SensorReading::sequence))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, 6_000).boxed().toList());
        assertThat(faults()).containsOnly(OVERLOAD);
        assertThat(fixture.pipeline.status().pending()).isZero();
    }

    @Test
    void gatewayOutlastsTheLossOfTheQuorum() {
        try (DeviceUplink uplink = fixture.pipeline.connectGateway(ADMIN, "bench", List.of(A), fixture.clock)) {
            uplink.report(
                    List.of(new DeviceUplink.Report(A, fixture.clock.instant(), Map.of(CityVocabulary.OCCUPANCY, 10))));
            fixture.twin.loseQuorum();
            fixture.advanceClock(MINUTE);
            CompletableFuture<?> second = CompletableFuture.runAsync(() -> uplink.report(List.of(
                    new DeviceUplink.Report(A, fixture.clock.instant(), Map.of(CityVocabulary.OCCUPANCY, 11)))));
            await("it stands down", () -> !fixture.pipeline.status().accepting());
            assertThat(second).isNotDone();
            fixture.twin.becomeLeader();
            second.join();
        }
        assertThat(fixture.readings(A)).extracting(SensorReading::value).containsExactly(10.0, 11.0);
        assertThat(fixture.faults()).isEmpty();
    }

    private void send(String... lines) {
        publish(gateway, GATEWAY, lines).join();
    }

    private List<IngestFault.Kind> faults() {
        return fixture.faults().stream().map(IngestFault::kind).toList();
    }

    private List<ReadingQuality> qualities(String device) {
        return fixture.readings(device).stream().map(SensorReading::quality).toList();
    }
}
