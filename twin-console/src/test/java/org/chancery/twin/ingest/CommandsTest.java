package org.chancery.twin.ingest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.twin.Order.Stage.ACKNOWLEDGED;
import static org.chancery.twin.Order.Stage.APPLIED;
import static org.chancery.twin.Order.Stage.CONFIRMED;
import static org.chancery.twin.Order.Stage.NOT_APPLIED;
import static org.chancery.twin.Order.Stage.SENT;
import static org.chancery.twin.ingest.Site.ADMIN;
import static org.chancery.twin.ingest.Site.GATEWAY;
import static org.chancery.twin.ingest.Site.SIGNAL;
import static org.chancery.twin.ingest.Site.await;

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
import org.chancery.engine.EngineException;
import org.chancery.twin.Commands;
import org.chancery.twin.IntakeConfig;
import org.chancery.twin.Order;
import org.chancery.twin.Terms;
import org.chancery.twin.Uplink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests commands to a traffic signal, from the call to the confirming reading. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CommandsTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<String> carriedOut = new CopyOnWriteArrayList<>();
    private final Uplink.Actuator willing = (device, attribute, value) -> {
        carriedOut.add(value);
        return Optional.empty();
    };
    private Site site;

    @BeforeEach
    void begin(@TempDir Path folder) {
        site = new Site(folder, IntakeConfig.USUAL);
    }

    @AfterEach
    void end() {
        site.close();
    }

    @Test
    void anOrderIsConfirmedOnlyByALaterReadingAndIsNotGivenTwice() {
        try (Uplink uplink = uplink(willing)) {
            show(uplink, "peak");
            CompletableFuture<Order> order = give("1", "peak");
            reaches("1", APPLIED);
            assertThat(order).isNotDone();
            show(uplink, "peak");

            assertThat(order.join().stage()).isEqualTo(CONFIRMED);
            assertThat(give("1", "peak").join()).isEqualTo(order.join());
            assertThat(stages("1")).containsExactly(SENT, ACKNOWLEDGED, APPLIED, CONFIRMED);
            assertThat(carriedOut).containsExactly("peak");
        }
    }

    @Test
    void aRefusalBringsTheDevicesReason() {
        Uplink uplink = uplink((device, attribute, value) -> Optional.of("manual-control"));
        assertThat(give("1", "peak").join())
                .extracting(Order::stage, Order::reason)
                .containsExactly(NOT_APPLIED, "manual-control");
        uplink.close();
    }

    @Test
    void aDeviceThatSaysAppliedIsHeldToWhatItReports() {
        try (Uplink uplink = uplink(willing)) {
            CompletableFuture<Order> belied = give("1", "peak");
            reaches("1", APPLIED);
            List.of("normal", "normal", "normal").forEach(value -> show(uplink, value));
            assertThat(belied.join().reason()).isEqualTo("read-back-differs");

            CompletableFuture<Order> unseen = give("2", "peak");
            reaches("2", APPLIED);
            site.pass(PATIENCE);
            assertThat(unseen.join().reason()).isEqualTo("no-read-back");
        }
    }

    @Test
    void silenceEndsWithThePatienceAndARevokedDeviceIsSentNothing() {
        CompletableFuture<Order> order = give("1", "peak");
        reaches("1", SENT);
        site.pass(PATIENCE);
        assertThat(order.join().reason()).isEqualTo("no-answer");

        site.devices.revoke(ADMIN, List.of(SIGNAL));
        assertThat(give("2", "peak").join().reason()).isEqualTo("not-enrolled");
    }

    @Test
    void theNextLeaderGoesOnWithAnOrderAndTheDeviceCarriesItOutOnce() {
        List<Mqtt5AsyncClient> wire = new CopyOnWriteArrayList<>();
        Obedience signal = new Obedience(site.keys, site.clock, line -> Site.publish(wire.getLast(), GATEWAY, line));
        signal.through(willing);
        listen(wire, signal);
        CompletableFuture<Order> first = give("1", "peak");
        reaches("1", APPLIED);

        site.failOver();
        assertThatThrownBy(first::join).hasCauseInstanceOf(EngineException.NoQuorum.class);
        listen(wire, signal);
        CompletableFuture<Order> again = give("1", "peak");
        for (int number = 1; !again.isDone(); number++) {
            site.pass(Duration.ofMillis(1));
            String shown = site.report(SIGNAL, number, site.clock.instant(), Map.of(Terms.PROGRAMME, "peak"));
            Site.publish(wire.getLast(), GATEWAY, shown).join();
        }

        assertThat(stages("1")).containsExactly(SENT, ACKNOWLEDGED, APPLIED, CONFIRMED);
        assertThat(carriedOut).containsExactly("peak");
    }

    @Test
    void ordersOfOneMomentAreAllCarriedOut() {
        Uplink uplink = uplink(willing);
        give("1", "peak");
        give("2", "normal");
        reaches("1", APPLIED);
        reaches("2", APPLIED);
        assertThat(carriedOut).containsExactlyInAnyOrder("peak", "normal");
        uplink.close();
    }

    @Test
    void aDeviceCarriesOutNoOrderThatIsOldAlteredOrLate() {
        List<String> answers = new ArrayList<>();
        Obedience signal = new Obedience(site.keys, site.clock, answers::add);
        signal.through(willing);
        Instant later = site.clock.instant().plus(PATIENCE);

        signal.obey(order(1, "peak", later));
        signal.obey(order(2, "normal", later));
        signal.obey(order(1, "peak", later));
        signal.obey(order(3, "normal", later).replace("normal", "peak"));
        signal.obey(order(4, "peak", site.clock.instant().minusSeconds(1)));

        assertThat(carriedOut).containsExactly("peak", "normal");
        assertThat(List.of(Line.parse(answers.getLast()).orElseThrow().line()))
                .extracting(Line::number, line -> line.content().orElseThrow().get("reason"))
                .containsExactly(tuple(4L, "lapsed"));
    }

    private String order(long number, String value, Instant lapses) {
        return Line.of(Line.Kind.ORDER, SIGNAL, number, lapses, Map.of("attribute", Terms.PROGRAMME, "value", value))
                .signed(site.keys.get(SIGNAL));
    }

    private void listen(List<Mqtt5AsyncClient> wire, Obedience signal) {
        wire.add(site.connect(GATEWAY));
        wire.getLast()
                .subscribeWith()
                .topicFilter(Line.DOWN + GATEWAY)
                .callback(order -> Line.split(order.getPayloadAsBytes()).forEach(signal::obey))
                .executor(Runnable::run)
                .send()
                .join();
    }

    private Uplink uplink(Uplink.Actuator actuator) {
        Uplink uplink = site.reception.gateway(ADMIN, "bench", List.of(SIGNAL), site.clock);
        uplink.onOrder(actuator);
        return uplink;
    }

    private void show(Uplink uplink, String programme) {
        site.pass(Duration.ofSeconds(1));
        uplink.report(List.of(new Uplink.Report(SIGNAL, site.clock.instant(), Map.of(Terms.PROGRAMME, programme))));
    }

    private CompletableFuture<Order> give(String id, String programme) {
        Commands commands = site.reception;
        return CompletableFuture.supplyAsync(
                () -> commands.give(id, "case", SIGNAL, Terms.PROGRAMME, programme, PATIENCE),
                Thread::startVirtualThread);
    }

    private void reaches(String id, Order.Stage stage) {
        await("order " + id + " is " + stage, () -> stages(id).contains(stage));
    }

    private List<Order.Stage> stages(String id) {
        return site.twin.mirror().orders("case").stream()
                .filter(order -> order.id().equals(id))
                .map(Order::stage)
                .toList();
    }
}
