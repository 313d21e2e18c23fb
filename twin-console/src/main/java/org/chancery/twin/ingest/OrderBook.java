package org.chancery.twin.ingest;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.chancery.twin.Mirror;
import org.chancery.twin.Order;
import org.chancery.twin.Order.Stage;
import org.chancery.twin.Reading;

/**
 * Tracks the device commands that callers are waiting for. A command's number is the time it was first sent, and is
 * higher than that of every earlier command to the device. A device therefore needs to remember only one number to
 * avoid duplicates, and the journal holds all that the next leader needs. Not thread-safe; valid only while this node
 * leads.
 */
final class OrderBook {

    private static final Set<String> STAGES = Set.of("acknowledged", "applied", "refused");

    /** A call of {@link org.chancery.twin.Commands#give}. */
    record Wish(
            String id,
            String caseNumber,
            String device,
            String attribute,
            String value,
            Duration patience,
            CompletableFuture<Order> end) {}

    private final Mirror mirror;
    private final Keyring keys;
    private final InstantSource clock;

    /** By device, oldest first. */
    private final Map<String, List<OpenOrder>> open = new HashMap<>();

    private final Map<String, List<CompletableFuture<Order>>> waiting = new HashMap<>();
    private final List<Order> begun = new ArrayList<>();

    OrderBook(Mirror mirror, Keyring keys, InstantSource clock) {
        this.mirror = mirror;
        this.keys = keys;
        this.clock = clock;
    }

    void take(Wish wish) {
        List<CompletableFuture<Order>> callers = waiting.computeIfAbsent(wish.id(), id -> new ArrayList<>());
        callers.add(wish.end());
        if (callers.size() > 1) {
            return;
        }
        List<Order> past = mirror.orders(wish.caseNumber()).stream()
                .filter(order -> order.id().equals(wish.id()))
                .toList();
        if (past.isEmpty()) {
            past = List.of(first(wish));
            begun.addAll(past);
        }
        open.computeIfAbsent(past.getLast().device(), device -> new ArrayList<>())
                .add(new OpenOrder(past.getFirst().at(), past.getLast(), wish.patience(), clock));
    }

    private Order first(Wish wish) {
        Instant at = Stream.concat(
                        mirror.now().desired(wish.device()).values().stream(),
                        of(wish.device()).stream().map(OpenOrder::order))
                .map(before -> before.at().plusMillis(1))
                .reduce(Instant.ofEpochMilli(clock.millis()), (one, other) -> one.isAfter(other) ? one : other);
        Order sent = new Order(
                wish.id(), wish.caseNumber(), wish.device(), wish.attribute(), wish.value(), Stage.SENT, at, "");
        return keys.find(wish.device()).isPresent() ? sent : sent.reaching(Stage.NOT_APPLIED, at, "not-enrolled");
    }

    /** @return whether the response is well-formed; a response to a finished command is valid but has no effect */
    boolean hear(Line answer) {
        Optional<Map<String, Object>> content =
                answer.content().filter(told -> told.get("stage") instanceof String stage && STAGES.contains(stage));
        content.ifPresent(told -> of(answer.device()).forEach(order -> order.hear(answer, told)));
        return content.isPresent();
    }

    void see(Reading reading) {
        of(reading.device()).forEach(order -> order.see(reading));
    }

    /** @param read all earlier arrivals have been processed, so no command expires while its response is queued */
    List<Order> news(Instant read) {
        List<Order> news = new ArrayList<>(begun);
        begun.clear();
        open.values().stream().flatMap(List::stream).forEach(order -> {
            order.lapseBy(read);
            news.addAll(order.news());
        });
        return news;
    }

    /**
     * Sends due commands and completes finished ones after a commit. Each device gets one command at a time, or a
     * higher number could make it skip one.
     */
    void committed(Broker broker) {
        for (List<OpenOrder> orders : open.values()) {
            orders.stream()
                    .filter(OpenOrder::awaitsAnswer)
                    .findFirst()
                    .flatMap(OpenOrder::due)
                    .ifPresent(line -> keys.find(line.device())
                            .ifPresent(device -> broker.send(device.reachedAt(), line.signed(device.key()))));
            orders.stream()
                    .map(OpenOrder::order)
                    .filter(order -> order.stage().isLast())
                    .forEach(order -> waiting.remove(order.id()).forEach(caller -> caller.complete(order)));
            orders.removeIf(order -> order.order().stage().isLast());
        }
        open.values().removeIf(List::isEmpty);
    }

    void abandon(RuntimeException why) {
        waiting.values().stream().flatMap(List::stream).forEach(caller -> caller.completeExceptionally(why));
    }

    private List<OpenOrder> of(String device) {
        return open.getOrDefault(device, List.of());
    }
}
