package org.chancery.features.city.twin.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.features.city.twin.DeviceCommand.Stage.ACKNOWLEDGED;
import static org.chancery.features.city.twin.DeviceCommand.Stage.APPLIED;
import static org.chancery.features.city.twin.DeviceCommand.Stage.CONFIRMED;
import static org.chancery.features.city.twin.DeviceCommand.Stage.NOT_APPLIED;
import static org.chancery.features.city.twin.DeviceCommand.Stage.SENT;
import static org.chancery.features.city.twin.ingest.IngestFixture.ADMIN;
import static org.chancery.features.city.twin.ingest.IngestFixture.GATEWAY;
import static org.chancery.features.city.twin.ingest.IngestFixture.SIGNAL;
import static org.chancery.features.city.twin.ingest.IngestFixture.await;

import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DeviceCommandService;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.IngestConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests commands to a traffic signal, from the call to the confirming reading. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DeviceCommandDeliveryTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final List<String> executed = new CopyOnWriteArrayList<>();
    private final DeviceUplink.Actuator acceptingActuator = (device, attribute, value) -> {
        executed.add(value);
        return Optional.empty();
    };
    private IngestFixture fixture;

    @BeforeEach
    void setUp(@TempDir Path directory) {
        fixture = new IngestFixture(directory, IngestConfig.DEFAULT);
    }

    @AfterEach
    void tearDown() {
        fixture.close();
    }

    @Test
    void orderIsConfirmedOnlyByALaterReadingAndIsNotGivenTwice() {
        try (DeviceUplink uplink = uplink(acceptingActuator)) {
            reportProgramme(uplink, "peak");
            CompletableFuture<DeviceCommand> command = sendCommand("1", "peak");
            awaitStage("1", APPLIED);
            assertThat(command).isNotDone();
            reportProgramme(uplink, "peak");

            assertThat(command.join().stage()).isEqualTo(CONFIRMED);
            assertThat(sendCommand("1", "peak").join()).isEqualTo(command.join());
            assertThat(stages("1")).containsExactly(SENT, ACKNOWLEDGED, APPLIED, CONFIRMED);
            assertThat(executed).containsExactly("peak");
        }
    }

    @Test
    void refusalBringsTheDevicesReason() {
        DeviceUplink uplink = uplink((device, attribute, value) -> Optional.of("manual-control"));
        assertThat(sendCommand("1", "peak").join())
                .extracting(DeviceCommand::stage, DeviceCommand::reason)
                .containsExactly(NOT_APPLIED, "manual-control");
        uplink.close();
    }

    @Test
    void deviceThatSaysAppliedIsHeldToWhatItReports() {
        try (DeviceUplink uplink = uplink(acceptingActuator)) {
            CompletableFuture<DeviceCommand> contradicted = sendCommand("1", "peak");
            awaitStage("1", APPLIED);
            List.of("normal", "normal", "normal").forEach(value -> reportProgramme(uplink, value));
            assertThat(contradicted.join().reason()).isEqualTo("read-back-differs");

            CompletableFuture<DeviceCommand> unseen = sendCommand("2", "peak");
            awaitStage("2", APPLIED);
            fixture.advanceClock(TIMEOUT);
            assertThat(unseen.join().reason()).isEqualTo("no-read-back");
        }
    }

    @Test
    void unansweredCommandTimesOutAndRevokedDeviceIsSentNothing() {
        CompletableFuture<DeviceCommand> command = sendCommand("1", "peak");
        awaitStage("1", SENT);
        fixture.advanceClock(TIMEOUT);
        assertThat(command.join().reason()).isEqualTo("no-answer");

        fixture.devices.revoke(ADMIN, List.of(SIGNAL));
        assertThat(sendCommand("2", "peak").join().reason()).isEqualTo("not-enrolled");
    }

    @Test
    void nextLeaderContinuesWithAnOrderAndTheDeviceCarriesItOutOnce() {
        List<Mqtt5AsyncClient> clients = new CopyOnWriteArrayList<>();
        DeviceCommandReceiver signal = new DeviceCommandReceiver(
                fixture.keys, fixture.clock, line -> IngestFixture.publish(clients.getLast(), GATEWAY, line));
        signal.setActuator(acceptingActuator);
        listen(clients, signal);
        CompletableFuture<DeviceCommand> first = sendCommand("1", "peak");
        awaitStage("1", APPLIED);

        fixture.failOver();
        assertThatThrownBy(first::join).hasCauseInstanceOf(EngineException.NoQuorum.class);
        listen(clients, signal);
        CompletableFuture<DeviceCommand> again = sendCommand("1", "peak");
        for (int number = 1; !again.isDone(); number++) {
            fixture.advanceClock(Duration.ofMillis(1));
            String shown =
                    fixture.report(SIGNAL, number, fixture.clock.instant(), Map.of(CityVocabulary.PROGRAMME, "peak"));
            IngestFixture.publish(clients.getLast(), GATEWAY, shown).join();
        }

        assertThat(stages("1")).containsExactly(SENT, ACKNOWLEDGED, APPLIED, CONFIRMED);
        assertThat(executed).containsExactly("peak");
    }

    @Test
    void ordersOfOneMomentAreAllCarriedOut() {
        DeviceUplink uplink = uplink(acceptingActuator);
        sendCommand("1", "peak");
        sendCommand("2", "normal");
        awaitStage("1", APPLIED);
        awaitStage("2", APPLIED);
        assertThat(executed).containsExactlyInAnyOrder("peak", "normal");
        uplink.close();
    }

    @Test
    void deviceCarriesOutNoOrderThatIsOldAlteredOrLate() {
        List<String> answers = new ArrayList<>();
        DeviceCommandReceiver signal = new DeviceCommandReceiver(fixture.keys, fixture.clock, answers::add);
        signal.setActuator(acceptingActuator);
        Instant later = fixture.clock.instant().plus(TIMEOUT);

        signal.handle(signedCommand(1, "peak", later));
        signal.handle(signedCommand(2, "normal", later));
        signal.handle(signedCommand(1, "peak", later));
        signal.handle(signedCommand(3, "normal", later).replace("normal", "peak"));
        signal.handle(signedCommand(4, "peak", fixture.clock.instant().minusSeconds(1)));

        assertThat(executed).containsExactly("peak", "normal");
        assertThat(List.of(DeviceMessage.parse(answers.getLast()).orElseThrow().message()))
                .extracting(
                        DeviceMessage::number,
                        line -> line.content().orElseThrow().get("reason"))
                .containsExactly(tuple(4L, "lapsed"));
    }

    private String signedCommand(long number, String value, Instant expires) {
        return DeviceMessage.of(
                        DeviceMessage.Kind.ORDER,
                        SIGNAL,
                        number,
                        expires,
                        Map.of("attribute", CityVocabulary.PROGRAMME, "value", value))
                .sign(fixture.keys.get(SIGNAL));
    }

    private void listen(List<Mqtt5AsyncClient> clients, DeviceCommandReceiver signal) {
        clients.add(fixture.connect(GATEWAY));
        clients.getLast()
                .subscribeWith()
                .topicFilter(DeviceMessage.DOWNLINK_TOPIC_PREFIX + GATEWAY)
                .callback(command ->
                        DeviceMessage.split(command.getPayloadAsBytes()).forEach(signal::handle))
                .executor(Runnable::run)
                .send()
                .join();
    }

    private DeviceUplink uplink(DeviceUplink.Actuator actuator) {
        DeviceUplink uplink = fixture.pipeline.connectGateway(ADMIN, "bench", List.of(SIGNAL), fixture.clock);
        uplink.onCommand(actuator);
        return uplink;
    }

    private void reportProgramme(DeviceUplink uplink, String programme) {
        fixture.advanceClock(Duration.ofSeconds(1));
        uplink.report(List.of(
                new DeviceUplink.Report(SIGNAL, fixture.clock.instant(), Map.of(CityVocabulary.PROGRAMME, programme))));
    }

    private CompletableFuture<DeviceCommand> sendCommand(String id, String programme) {
        DeviceCommandService commands = fixture.pipeline;
        return CompletableFuture.supplyAsync(
                () -> commands.execute(id, "case", SIGNAL, CityVocabulary.PROGRAMME, programme, TIMEOUT),
                Thread::startVirtualThread);
    }

    private void awaitStage(String id, DeviceCommand.Stage stage) {
        await("order " + id + " is " + stage, () -> stages(id).contains(stage));
    }

    private List<DeviceCommand.Stage> stages(String id) {
        return fixture.twin.readModel().commands("case").stream()
                .filter(command -> command.id().equals(id))
                .map(DeviceCommand::stage)
                .toList();
    }
}
