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

/** The state machine of one device command. Stages only move forward. Not thread-safe. */
final class OpenOrder {

    /** Measured in system time, because it compensates for network loss. */
    private static final Duration SEND_AGAIN = Duration.ofSeconds(2);

    /** One or two readings may have been taken before the command was applied. */
    private static final int MOST_DIFFERING = 3;

    private static final Pattern CODE = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");

    private final long number;
    private final Instant lapses;
    private final InstantSource clock;
    private final List<Order> untold = new ArrayList<>();
    private Order order;

    /** In device time; empty until the device has responded to this node. */
    private Optional<Instant> heard = Optional.empty();

    private boolean answered;
    private boolean shown;
    private int differing;
    private long sendAt = System.nanoTime();

    /**
     * @param sent when the command was first sent; in epoch milliseconds, this is its number
     * @param order the command in the stage recorded in the journal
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

    /** Returns the message for the device if a send or resend is due. */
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

    /**
     * Checks a reading against the command. A reading may overtake the 'applied' response, but not the acknowledgement.
     */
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

    /** Returns the stages reached since the last call. */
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
