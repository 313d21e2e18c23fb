package org.chancery.twin.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.twin.Fault.Kind.CLOCK_SHIFT;
import static org.chancery.twin.Fault.Kind.FORGED;
import static org.chancery.twin.Fault.Kind.GAP;
import static org.chancery.twin.Fault.Kind.LATE;
import static org.chancery.twin.Fault.Kind.MALFORMED;
import static org.chancery.twin.Fault.Kind.OVERLOAD;
import static org.chancery.twin.Fault.Kind.REPLAY;
import static org.chancery.twin.Fault.Kind.UNKNOWN_DEVICE;
import static org.chancery.twin.ingest.Site.A;
import static org.chancery.twin.ingest.Site.ADMIN;
import static org.chancery.twin.ingest.Site.B;
import static org.chancery.twin.ingest.Site.C;
import static org.chancery.twin.ingest.Site.GATEWAY;
import static org.chancery.twin.ingest.Site.await;
import static org.chancery.twin.ingest.Site.publish;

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
import org.chancery.twin.Fault;
import org.chancery.twin.IntakeConfig;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.Uplink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests honest and misbehaving devices against the embedded broker, over TLS. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IntakeTest {

    private static final int ROOM = 100;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private Site site;
    private Mqtt5AsyncClient cabinet;

    @BeforeEach
    void begin(@TempDir Path folder) {
        site = new Site(folder, new IntakeConfig(IntakeConfig.USUAL.broker(), Duration.ofMinutes(2), ROOM));
        cabinet = site.connect(GATEWAY);
    }

    @AfterEach
    void end() {
        site.close();
    }

    @Test
    void aSpoofAReplayAShiftedClockAndAStuckValueHaveFourDifferentReasons() {
        String spoofed = site.occupancy(A, 1, 90);
        send(spoofed, site.occupancy(B, 1, 10), site.occupancy(C, 1, 11));
        assertThat(qualities(A)).containsExactly(Quality.NEIGHBOURS_DISAGREE);

        send(spoofed);
        assertThat(faults()).containsExactly(REPLAY);
        assertThat(site.readings(A)).hasSize(1);

        send(site.report(A, 2, site.clock.instant().plusSeconds(3_600), Map.of(Terms.OCCUPANCY, 12)));
        assertThat(faults()).containsExactly(REPLAY, CLOCK_SHIFT);
        assertThat(site.faults().getLast().facts()).containsEntry("seconds", "3600");
        assertThat(qualities(A)).endsWith(Quality.CLOCK_SHIFTED);

        for (int minute = 1; minute <= 16; minute++) {
            site.pass(MINUTE);
            send(
                    site.occupancy(A, 2 + minute, 14),
                    site.occupancy(B, 1 + minute, 10 + minute % 2),
                    site.occupancy(C, 1 + minute, 12 - minute % 2));
        }
        assertThat(qualities(A)).endsWith(Quality.TRUSTED, Quality.STUCK);
        assertThat(qualities(B)).containsOnly(Quality.TRUSTED);
    }

    @Test
    void whatIsMissingIsNamedWithTheMessageThatShowsIt() {
        send(site.occupancy(A, 1, 10), site.occupancy(A, 5, 11));
        send(site.occupancy(A, 7, 12));

        assertThat(site.faults())
                .extracting(Fault::device, Fault::kind, Fault::count, Fault::facts)
                .containsExactly(
                        tuple(A, GAP, 3L, Map.of("from", "2", "to", "4")),
                        tuple(A, GAP, 1L, Map.of("from", "6", "to", "6")));
        assertThat(site.reception.standing().faults()).isEqualTo(4);
    }

    @Test
    void whatIsAlteredUnreadableOrOfNobodyIsRefusedWithItsReasonAndCountsNoNumber() {
        site.keys.put("stranger", new DeviceKey("guessed"));
        site.enrol(GATEWAY, "undescribed");
        send(
                site.occupancy(A, 1, 10).replace("10.0", "90.0"),
                "good morning",
                site.report(B, 1, site.clock.instant(), Map.of(Terms.OCCUPANCY, List.of(1))),
                site.report(C, 1, site.clock.instant(), Map.of("a b", 1)),
                site.occupancy("stranger", 1, 10),
                site.occupancy("undescribed", 1, 10),
                site.occupancy(A, 1, 10));

        assertThat(site.faults())
                .extracting(Fault::device, Fault::kind, fault -> fault.facts().get("why"))
                .containsExactly(
                        tuple(A, FORGED, "mac"),
                        tuple(GATEWAY, MALFORMED, "line"),
                        tuple(B, MALFORMED, "values"),
                        tuple(C, MALFORMED, "values"),
                        tuple("", UNKNOWN_DEVICE, "not-enrolled"),
                        tuple("undescribed", UNKNOWN_DEVICE, "not-described"));
        assertThat(site.told(Reading.class)).extracting(Reading::value).containsExactly(10.0);
    }

    @Test
    void aDeviceNeitherSpeaksForAnotherNorListensToIt() {
        assertThatThrownBy(() -> site.connect(A, site.keys.get(B).password())).hasMessageContaining("BAD_USER_NAME");
        Mqtt5AsyncClient device = site.connect(A);
        for (String filter : List.of("#", Line.DOWN + "+", Line.DOWN + B, Line.UP + B)) {
            assertThatThrownBy(() ->
                            device.subscribeWith().topicFilter(filter).send().join())
                    .as(filter)
                    .cause()
                    .isInstanceOfSatisfying(
                            Mqtt5SubAckException.class,
                            refusal -> assertThat(refusal.getMqttMessage().getReasonCodes())
                                    .containsExactly(Mqtt5SubAckReasonCode.UNSPECIFIED_ERROR));
        }
        publish(device, A, site.occupancy(B, 1, 10)).join();
        Mqtt5AsyncClient impostor = site.connect(C);
        assertThatThrownBy(() -> publish(impostor, B, site.occupancy(B, 1, 10)).join())
                .rootCause()
                .isInstanceOfSatisfying(
                        Mqtt5DisconnectException.class,
                        refusal -> assertThat(refusal.getMqttMessage().getReasonCode())
                                .isEqualTo(Mqtt5DisconnectReasonCode.NOT_AUTHORIZED));

        await("three are told", () -> site.faults().size() == 3);
        assertThat(site.faults())
                .extracting(Fault::device, Fault::kind, fault -> fault.facts().get("why"))
                .containsExactly(
                        tuple("", FORGED, "login"), tuple(A, FORGED, "other-sender"), tuple(C, FORGED, "other-topic"));
        assertThat(site.told(Reading.class)).isEmpty();
    }

    @Test
    void emptyLinesTakeNoRoomFromOthers() {
        site.commits.acquireUninterruptibly();
        publish(site.connect(A), A, site.occupancy(A, 1, 10) + "\n".repeat(250_000));
        await("it holds back", () -> site.reception.standing().holdsBack());
        long waiting = site.reception.standing().waiting();
        CompletableFuture<?> other = publish(cabinet, GATEWAY, site.occupancy(B, 1, 10));
        await("it has come", () -> other.isDone() || site.reception.standing().waiting() > waiting);

        site.commits.release();
        other.join();
        assertThat(site.readings(B)).hasSize(1);
    }

    @Test
    void whatWaitedWhileTheTwinWasAwayIsLateAndAClockThatIsSetBackIsNot() {
        Instant before = site.clock.instant();
        send(site.occupancy(A, 1, 10), site.occupancy(B, 1, 10), site.occupancy(C, 1, 10));
        site.pass(MINUTE);
        String waited = site.occupancy(A, 2, 11);
        site.pass(Duration.ofMinutes(10));
        site.failOver();
        cabinet = site.connect(GATEWAY);
        site.pass(Duration.ofMinutes(10));

        send(
                waited,
                site.report(B, 2, before.minusSeconds(3_600), Map.of(Terms.OCCUPANCY, 11)),
                site.report(C, 2, site.clock.instant().minusSeconds(300), Map.of(Terms.OCCUPANCY, 11)));

        assertThat(site.faults())
                .extracting(Fault::device, Fault::kind)
                .containsExactly(tuple(A, LATE), tuple(B, CLOCK_SHIFT), tuple(C, CLOCK_SHIFT));
        assertThat(qualities(A)).containsExactly(Quality.TRUSTED, Quality.LATE);
    }

    @Test
    void whatWaitedForASlowCommitIsLate_butAClockThatWasSlowBeforeStaysSo() {
        send(site.occupancy(A, 1, 10), site.occupancy(B, 1, 10));
        site.pass(Duration.ofMinutes(10));
        send(behind(B, 2, 5));

        site.commits.acquireUninterruptibly();
        CompletableFuture<?> slow = publish(cabinet, GATEWAY, site.occupancy(A, 2, 11));
        await("it waits", () -> site.reception.standing().waiting() > 0);
        site.pass(Duration.ofMinutes(10));
        site.commits.release();
        slow.join();
        send(behind(A, 3, 5), behind(B, 3, 5));

        assertThat(qualities(A)).endsWith(Quality.TRUSTED, Quality.LATE);
        assertThat(qualities(B)).containsExactly(Quality.TRUSTED, Quality.CLOCK_SHIFTED, Quality.CLOCK_SHIFTED);
    }

    @Test
    void noDelayExplainsAClockThatIsAhead() {
        send(site.occupancy(A, 1, 10), site.occupancy(B, 1, 10));

        site.commits.acquireUninterruptibly();
        CompletableFuture<?> slow = publish(cabinet, GATEWAY, site.occupancy(A, 2, 11));
        await("it is being committed", site.commits::hasQueuedThreads);
        long waiting = site.reception.standing().waiting();
        CompletableFuture<?> ahead = publish(cabinet, GATEWAY, behind(B, 2, -5));
        await("it waits", () -> site.reception.standing().waiting() > waiting);
        site.pass(Duration.ofMinutes(10));
        site.commits.release();
        CompletableFuture.allOf(slow, ahead).join();

        assertThat(qualities(B)).containsExactly(Quality.TRUSTED, Quality.CLOCK_SHIFTED);
    }

    @Test
    void whatWaitedWhileDevicesWereHeldBackIsLate() {
        send(site.occupancy(A, 1, 10));
        site.pass(Duration.ofMinutes(10));
        send(IntStream.rangeClosed(1, 2 * ROOM)
                .mapToObj(number -> site.occupancy(B, number, number % 7))
                .toArray(String[]::new));
        await("it is told", () -> faults().contains(OVERLOAD));
        send(site.occupancy(C, 1, 10));
        send(behind(A, 2, 5));

        assertThat(faults()).containsExactly(OVERLOAD, LATE);
    }

    @Test
    void aBacklogIsLateIfItsDeviceShowsThatItsClockIsRight_andThatExcusesNothingElse() {
        String first = site.occupancy(A, 1, 10);
        send(first, site.occupancy(B, 1, 10), site.occupancy(C, 1, 10));
        site.pass(Duration.ofMinutes(30));
        String old = clock(C, 2, site.clock.instant());
        site.pass(Duration.ofMinutes(30));

        send(clock(A, 4, site.clock.instant()), behind(A, 2, 50));
        send(behind(A, 3, 40), behind(A, 4, 70), behind(A, 5, 30), site.occupancy(A, 6, 10), first);
        assertThat(qualities(A))
                .as("one is older than what was believed before it, one was measured after the clock was shown")
                .containsExactly(
                        Quality.TRUSTED,
                        Quality.LATE,
                        Quality.LATE,
                        Quality.CLOCK_SHIFTED,
                        Quality.CLOCK_SHIFTED,
                        Quality.TRUSTED);
        assertThat(faults()).containsOnly(LATE, CLOCK_SHIFT, REPLAY);

        send(clock(B, 2, site.clock.instant().minusSeconds(600)), behind(B, 2, 40), old, behind(C, 2, 40));
        assertThat(qualities(B)).as("a slow clock").endsWith(Quality.CLOCK_SHIFTED);
        assertThat(qualities(C)).as("a copy of an old line").endsWith(Quality.CLOCK_SHIFTED);
    }

    private String behind(String device, long number, int minutes) {
        Instant then = site.clock.instant().minus(Duration.ofMinutes(minutes));
        return site.report(device, number, then, Map.of(Terms.OCCUPANCY, 11));
    }

    /** Builds a clock message as specified in docs/DEVICES.md. */
    private String clock(String device, long number, Instant time) {
        String text = "clock " + device + " " + number + " " + time.toEpochMilli() + " {}";
        return site.keys.get(device).sign(text) + " " + text;
    }

    @Test
    void aKeyThatEndsTakesItsConnectionWithItAndANewOneCountsFromOne() {
        Mqtt5AsyncClient device = site.connect(A);
        String old = site.occupancy(A, 2, 10);
        publish(device, A, site.occupancy(A, 1, 10)).join();

        site.enrol(GATEWAY, A);
        site.devices.revoke(ADMIN, List.of(B));
        await("it is hung up on", () -> !device.getState().isConnected());
        site.pass(MINUTE);
        send(old, site.occupancy(A, 1, 11), site.occupancy(B, 1, 11));

        assertThat(faults()).containsExactly(FORGED, UNKNOWN_DEVICE);
        assertThat(site.told(Reading.class)).extracting(Reading::sequence).containsExactly(1L, 10_000_000_001L);
    }

    @Test
    void afterAFailoverWhatIsDeliveredAgainIsNeitherAnAttackNorASecondReading() {
        String[] unacknowledged = {
            site.occupancy(A, 1, 10), site.occupancy(B, 1, 10), site.occupancy(B, 2, 900), site.occupancy(C, 1, 900)
        };
        send(unacknowledged);

        site.failOver();
        cabinet = site.connect(GATEWAY);
        send(unacknowledged);
        site.pass(MINUTE);
        send(site.occupancy(B, 3, 11));
        assertThat(site.faults()).isEmpty();
        assertThat(site.told(Reading.class)).hasSize(5);

        send(unacknowledged[0], unacknowledged[1]);
        assertThat(site.faults())
                .as("a third time, or after something new")
                .extracting(Fault::device, Fault::kind)
                .containsExactly(tuple(A, REPLAY), tuple(B, REPLAY));
    }

    @Test
    void theNextLeaderKnowsWhatNeighboursSaidAndWhatIsStuck() {
        for (int minute = 1; minute <= 16; minute++) {
            site.pass(MINUTE);
            send(site.occupancy(A, minute, minute), site.occupancy(B, minute, minute), site.occupancy(C, minute, 7.5));
        }
        site.failOver();
        cabinet = site.connect(GATEWAY);
        site.pass(MINUTE);
        send(site.occupancy(A, 17, 90), site.occupancy(C, 17, 7.5));
        assertThat(qualities(A)).endsWith(Quality.TRUSTED, Quality.NEIGHBOURS_DISAGREE);
        assertThat(qualities(C)).endsWith(Quality.TRUSTED, Quality.STUCK, Quality.STUCK);
    }

    @Test
    void nothingIsAcknowledgedBeforeItsCommitAndWhoIsTooFastWaitsAndLosesNothing() {
        site.commits.acquireUninterruptibly();
        List<CompletableFuture<?>> sent = new ArrayList<>();
        for (int from = 1; from < 6_000; from += 200) {
            String[] lines = IntStream.range(from, from + 200)
                    .mapToObj(number -> site.occupancy(A, number, number % 7))
                    .toArray(String[]::new);
            sent.add(publish(cabinet, GATEWAY, lines));
        }
        await("it holds back", () -> site.reception.standing().holdsBack());
        site.connect(B); // takes several iterations of the broker's event loop
        assertThat(sent).noneMatch(CompletableFuture::isDone);
        assertThat(site.reception.standing().waiting()).isLessThan(6_000);

        site.commits.release();
        sent.forEach(CompletableFuture::join);

        assertThat(site.readings(A).stream().map(Reading::sequence))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, 6_000).boxed().toList());
        assertThat(faults()).containsOnly(OVERLOAD);
        assertThat(site.reception.standing().waiting()).isZero();
    }

    @Test
    void aGatewayOutlastsTheLossOfTheQuorum() {
        try (Uplink uplink = site.reception.gateway(ADMIN, "bench", List.of(A), site.clock)) {
            uplink.report(List.of(new Uplink.Report(A, site.clock.instant(), Map.of(Terms.OCCUPANCY, 10))));
            site.twin.loseQuorum();
            site.pass(MINUTE);
            CompletableFuture<?> second = CompletableFuture.runAsync(() ->
                    uplink.report(List.of(new Uplink.Report(A, site.clock.instant(), Map.of(Terms.OCCUPANCY, 11)))));
            await("it stands down", () -> !site.reception.standing().taking());
            assertThat(second).isNotDone();
            site.twin.lead();
            second.join();
        }
        assertThat(site.readings(A)).extracting(Reading::value).containsExactly(10.0, 11.0);
        assertThat(site.faults()).isEmpty();
    }

    private void send(String... lines) {
        publish(cabinet, GATEWAY, lines).join();
    }

    private List<Fault.Kind> faults() {
        return site.faults().stream().map(Fault::kind).toList();
    }

    private List<Quality> qualities(String device) {
        return site.readings(device).stream().map(Reading::quality).toList();
    }
}
