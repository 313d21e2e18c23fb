package org.chancery.twin.ingest;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.chancery.twin.Order;
import org.chancery.twin.Order.Stage;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;

/** One order on its way through the stages, none of which it leaves backwards. For one thread. */
final class OpenOrder {

    /** Of the machine's time: it is the wire that loses orders. */
    private static final Duration SEND_AGAIN = Duration.ofSeconds(2);

    /** One or two readings may have been taken before the order was carried out. */
    private static final int MOST_DIFFERING = 3;

    private static final Pattern CODE = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");

    private final long number;
    private final Instant lapses;
    private final InstantSource clock;
    private final List<Order> untold = new ArrayList<>();
    private Order order;

    /** By the device's clock; empty until it has answered to this node. */
    private Optional<Instant> heard = Optional.empty();

    private boolean answered;
    private boolean shown;
    private int differing;
    private long sendAt = System.nanoTime();

    /**
     * @param sent when it was first sent; in milliseconds, that is its number
     * @param order at the stage that the journal has
     */
    OpenOrder(Instant sent, Order order, Duration patience, InstantSource clock) {
        this.number = sent.toEpochMilli();
        this.order = order;
        this.clock = clock;
        this.lapses = clock.instant().plus(patience);
    }

    Order order() {
        return order;
    }

    boolean awaitsAnswer() {
        return !answered && !order.stage().isLast();
    }

    /** What is to go to the device now. */
    Optional<Line> due() {
        if (System.nanoTime() - sendAt < 0) {
            return Optional.empty();
        }
        sendAt = System.nanoTime() + SEND_AGAIN.toNanos();
        Map<String, String> content = Map.of("attribute", order.attribute(), "value", order.value());
        return Optional.of(Line.of(Line.Kind.ORDER, order.device(), number, lapses, content));
    }

    void hear(Line answer, Map<String, Object> content) {
        if (answer.number() != number) {
            return;
        }
        heard = heard.or(() -> Optional.of(answer.time()));
        reach(Stage.ACKNOWLEDGED, "");
        if ("applied".equals(content.get("stage"))) {
            answered = true;
            reach(Stage.APPLIED, "");
            conclude();
        } else if ("refused".equals(content.get("stage"))) {
            answered = true;
            reach(
                    Stage.NOT_APPLIED,
                    content.get("reason") instanceof String code
                                    && CODE.matcher(code).matches()
                            ? code
                            : "refused");
        }
    }

    /** A reading may overtake the answer that says 'applied', but not the one that acknowledges. */
    void see(Reading reading) {
        if (reading.attribute().equals(order.attribute())
                && reading.quality().isTimely()
                && heard.filter(since -> !reading.at().isBefore(since)).isPresent()) {
            shown = reading.quality() == Quality.TRUSTED && isDesired(reading);
            differing += answered && !shown ? 1 : 0;
            conclude();
        }
    }

    void lapseBy(Instant now) {
        if (!now.isBefore(lapses)) {
            boolean applied = order.stage() == Stage.APPLIED;
            reach(Stage.NOT_APPLIED, !applied ? "no-answer" : differing > 0 ? "read-back-differs" : "no-read-back");
        }
    }

    /** The stages that it has reached since it was last asked. */
    List<Order> news() {
        List<Order> news = List.copyOf(untold);
        untold.clear();
        return news;
    }

    private void conclude() {
        if (answered && shown) {
            reach(Stage.CONFIRMED, "");
        } else if (differing >= MOST_DIFFERING) {
            reach(Stage.NOT_APPLIED, "read-back-differs");
        }
    }

    private boolean isDesired(Reading reading) {
        try {
            return reading.value() instanceof Double value
                    ? value == Double.parseDouble(order.value())
                    : reading.value().equals(order.value());
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private void reach(Stage next, String why) {
        if (!order.stage().isLast() && next.compareTo(order.stage()) > 0) {
            Instant now = Instant.ofEpochMilli(clock.millis());
            order = order.reaching(next, now.isAfter(order.at()) ? now : order.at(), why);
            untold.add(order);
        }
    }
}
