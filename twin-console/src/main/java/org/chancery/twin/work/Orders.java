package org.chancery.twin.work;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.TextHash;
import org.chancery.twin.Commands;
import org.chancery.twin.Event;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.Order;

/** Issues a job's device commands and reports the results to its case. */
record Orders(Journal journal, Mirror mirror, Commands commands) {

    /** Stores command logs by their SHA-256, which the case holds in the variable {@code ordersHash}. */
    static final String SHELF = "orders";

    private static final String REASONS = "org.chancery.twin.work.reasons";

    /**
     * A variable holds 4,000 characters. {@code notApplied} still counts every failure, and the stored log lists them
     * all.
     */
    private static final int ROOM = 3_900;

    /** @param usual whether this is the device's default, without any command */
    record Wish(String device, String attribute, String value, boolean usual) {}

    /** Returns a stable id, so that a retried job does not issue a command twice. */
    private static String id(Step step, String device) {
        return step.job().id() + "/" + device;
    }

    /** Returns the newest command for this device and attribute, from any case. */
    Optional<Order> last(Wish wish) {
        return Optional.ofNullable(mirror.now().desired(wish.device()).get(wish.attribute()));
    }

    /**
     * Returns true unless the device has reported the desired value since the last conflicting command, which may apply
     * even if unconfirmed.
     */
    boolean isNeeded(Step step, Wish wish) {
        Optional<Order> last = last(wish);
        if (last.filter(order -> !order.stage().isLast() || order.id().equals(id(step, wish.device())))
                .isPresent()) {
            return true;
        }
        if (mirror.isPersonal(wish.device())) { // a decision based on its readings would reveal them
            return last.map(order -> failed(order) || !order.value().equals(wish.value()))
                    .orElse(!wish.usual());
        }
        Optional<Order> contrary = last.filter(order -> !order.value().equals(wish.value()));
        return Optional.ofNullable(mirror.now().reported(wish.device()).get(wish.attribute()))
                .map(reading -> !reading.value().equals(wish.value())
                        || contrary.filter(order -> !reading.at().isAfter(order.at()))
                                .isPresent())
                .orElse(!wish.usual() || contrary.isPresent());
    }

    /** Issues the commands in parallel and returns each in its final stage. */
    List<Order> give(Step step, List<Wish> wishes) {
        Duration patience = step.duration("patience");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<Order>> given = wishes.stream()
                    .map(wish -> CompletableFuture.supplyAsync(() -> give(step, wish, patience), threads))
                    .toList();
            return given.stream().map(CompletableFuture::join).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private Order give(Step step, Wish wish, Duration patience) {
        return commands.give(
                id(step, wish.device()), step.caseNumber(), wish.device(), wish.attribute(), wish.value(), patience);
    }

    /**
     * Returns the result variables for the commands. Their stages and read-backs are stored in the journal, and the
     * case gets the hash.
     *
     * @param adding whether to add failures to those that the case already has
     */
    Map<String, Object> tell(Step step, List<Order> given, boolean adding) {
        List<Order> failed = given.stream().filter(Orders::failed).toList();
        long before = adding ? step.number("notApplied").orElse(0).longValue() : 0;
        Map<String, Object> told = new HashMap<>();
        told.put("orders", (long) given.size());
        told.put("notApplied", before + failed.size());
        told.put(
                "failures",
                lines(adding ? step.text("failures") : "", failed.stream().map(this::why)));
        told.put(
                "failedDevices",
                lines(adding ? step.text("failedDevices") : "", failed.stream().map(Order::device)));
        told.put("ordersHash", given.isEmpty() ? "" : keep(step, given));
        return told;
    }

    static boolean failed(Order order) {
        return order.stage() != Order.Stage.CONFIRMED;
    }

    /** Describes a failure in both languages, like {@link Step#nameOf}. */
    private String why(Order order) {
        String name = mirror.now()
                .entity(order.device())
                .filter(device -> !mirror.isPersonal(device.id()))
                .map(Step::nameOf)
                .orElse(order.device());
        return name + ": "
                + Stream.of(Locale.SIMPLIFIED_CHINESE, Locale.ENGLISH)
                        .map(locale -> ResourceBundle.getBundle(REASONS, locale))
                        .map(words -> words.containsKey(order.reason())
                                ? words.getString(order.reason())
                                : words.getString("own-code").formatted(order.reason()))
                        .collect(Collectors.joining(" / "));
    }

    private static String lines(String known, Stream<String> more) {
        String all = Stream.concat(known.lines(), more).distinct().collect(Collectors.joining("\n"));
        return all.length() <= ROOM ? all : all.substring(0, Math.max(all.lastIndexOf('\n', ROOM), 0));
    }

    private String keep(Step step, List<Order> given) {
        List<Order> stages = mirror.orders(step.caseNumber());
        StringBuilder text = new StringBuilder("case " + step.caseNumber() + "\n");
        for (Order order : given) {
            text.append("order %s %s %s %s\n".formatted(order.id(), order.device(), order.attribute(), order.value()));
            stages.stream()
                    .filter(stage -> stage.id().equals(order.id()))
                    .map(stage -> "stage %s %s %s".formatted(stage.at(), stage.stage(), stage.reason()))
                    .forEach(line -> text.append(line.strip()).append('\n'));
            Optional.ofNullable(mirror.now().reported(order.device()).get(order.attribute()))
                    .filter(read -> !mirror.isPersonal(read.device())) // stored documents cannot be erased
                    .ifPresent(
                            read -> text.append("read %s %s %s\n".formatted(read.at(), read.sequence(), read.value())));
        }
        String hash = TextHash.of(text.toString());
        journal.append(List.of(new Event.Kept(SHELF, hash, Optional.of(text.toString()))));
        return hash;
    }

    /** Returns the range from a case's first command to the latest stage of its last; empty if it has issued none. */
    Optional<Span> spanOf(Step step) {
        List<Order> stages = mirror.orders(step.caseNumber());
        return stages.isEmpty()
                ? Optional.empty()
                : Optional.of(new Span(stages.getFirst().at(), stages.getLast().at()));
    }
}
