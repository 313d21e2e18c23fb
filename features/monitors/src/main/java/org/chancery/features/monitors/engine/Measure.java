package org.chancery.features.monitors.engine;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.chancery.features.accounts.engine.TransferRepository.Side;

/** A named value that a monitor computes for its decision. */
sealed interface Measure {

    /** Returns the inputs and measures that it uses as keys. */
    default List<String> keys() {
        return List.of();
    }

    /** How a {@link Window} reduces its transfers to a number. */
    enum Aggregate {
        SUM,
        COUNT,
        MAX,
        DISTINCT,
        /** The amount of the newest. */
        LAST,
        DAYS_SINCE
    }

    /**
     * A number about the subject's transfers, up to and including the evaluated one.
     *
     * @param days 0 for all time
     * @param thisMonth whether it starts with the calendar month, in the office's time zone
     * @param with the account type on the other side; empty for any
     * @param same the attributes that they share with the evaluated transfer
     * @param tolerance the fraction by which the smaller of their amount and the evaluated one may fall short
     * @param below counts only smaller amounts, if present
     * @param attribute what {@link Aggregate#DISTINCT} counts
     */
    record Window(
            Aggregate aggregate,
            Side side,
            int days,
            boolean thisMonth,
            String with,
            List<String> same,
            BigDecimal tolerance,
            Optional<BigDecimal> below,
            String attribute)
            implements Measure {}

    /** The subject's balance after the evaluated transfer. */
    record Balance() implements Measure {}

    /** A public field of the entry whose key is another value. */
    record Field(String register, String field, String key) implements Measure {

        @Override
        public List<String> keys() {
            return List.of(key);
        }
    }

    /** The fewest references, in these fields, that lead from two keys to a common one. */
    record Distance(String register, List<String> fields, String from, String to, int hops) implements Measure {

        @Override
        public List<String> keys() {
            return List.of(from, to);
        }
    }
}
