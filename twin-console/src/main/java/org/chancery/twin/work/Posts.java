package org.chancery.twin.work;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.twin.Graph;
import org.chancery.twin.Mirror;
import org.chancery.twin.Order;
import org.chancery.twin.Terms;
import org.chancery.twin.work.Orders.Wish;

/** Sends signed commands to a district's posts, one per job, so that each has its own record and receipt. */
record Posts(Mirror mirror, Graph graph, Orders orders) {

    static final String NORMAL = "normal";

    /**
     * Sends the next post the regime in the variable named after its measure. While {@code ordersLeft} is above 0,
     * iteration continues after {@code post}.
     */
    Map<String, Object> orderNext(Step step) {
        List<String> posts = graph.touched(step.subject()).getOrDefault(Terms.POST, List.of());
        if (posts.isEmpty()) {
            throw new IllegalStateException("the twin knows no post in this district");
        }
        boolean goesOn = step.number("ordersLeft").orElse(0).longValue() > 0;
        List<Wish> left = posts.stream()
                .filter(post -> !goesOn || post.compareTo(step.text("post")) > 0)
                .sorted()
                .flatMap(post -> wish(step, post).stream())
                .filter(wish -> orders.isNeeded(step, wish) || wasToldOtherwise(wish))
                .toList();
        List<Order> given = orders.give(step, left.stream().limit(1).toList());
        Map<String, Object> told = orders.tell(step, given, goesOn);
        told.put("regime", step.needed("tier"));
        told.put("ordersLeft", (long) left.size() - given.size());
        told.put("post", given.isEmpty() ? "" : given.getFirst().device());
        told.put("outcome", given.isEmpty() ? "" : given.getFirst().stage().name());
        return told;
    }

    /** Returns the desired regime; empty if the model does not define the post's measure. */
    private Optional<Wish> wish(Step step, String post) {
        return mirror.now()
                .entity(post)
                .flatMap(entity -> entity.value(Terms.MEASURE))
                .map(measure -> step.text(measure.toString()))
                .filter(regime -> !regime.isEmpty())
                .map(regime -> new Wish(post, Terms.REGIME, regime, regime.equals(NORMAL)));
    }

    /** Checks even failed commands, since one may have been delivered by hand and must still be lifted. */
    private boolean wasToldOtherwise(Wish wish) {
        return orders.last(wish)
                .filter(order -> !order.value().equals(wish.value()))
                .isPresent();
    }
}
