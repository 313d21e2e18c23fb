package org.chancery.features.accounts.conformance;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Objects;
import org.chancery.engine.spi.conformance.ModuleChecker.Event;
import org.chancery.features.accounts.conformance.BookState.Balance;
import org.chancery.features.accounts.conformance.BookState.Item;
import org.chancery.features.accounts.conformance.BookState.Rules;
import tools.jackson.databind.JsonNode;

/**
 * A movement as a record describes it, with the rules of a witness.
 *
 * @param caseName empty outside a case
 */
record RecordedTransfer(String book, String from, String to, long amount, boolean flagged, String caseName) {

    private static final long MAX_AMOUNT = 99_999_999_999_999L;

    /** @throws RuntimeException if the members are malformed */
    static RecordedTransfer of(Event event, Map<?, ?> members) {
        long amount = toLong(members.get("amount"));
        if (amount <= 0) {
            throw new IllegalArgumentException("the amount is not positive");
        }
        return new RecordedTransfer(
                event.text("book"),
                (String) Objects.requireNonNull(members.get("from")),
                (String) Objects.requireNonNull(members.get("to")),
                amount,
                Boolean.TRUE.equals(members.get("flagged")),
                event.caseName());
    }

    static long toLong(Object member) {
        long value = new BigDecimal(((Number) member).toString()).longValueExact();
        if (value > MAX_AMOUNT || value < -MAX_AMOUNT) {
            throw new IllegalArgumentException("the amount is too large");
        }
        return value;
    }

    boolean isSameAs(Item item) {
        return book.equals(item.book()) && from.equals(item.from()) && to.equals(item.to()) && amount == item.amount();
    }

    Item toItem(String state, String party) {
        return new Item(state, book, from, to, amount, party);
    }

    /**
     * Returns what the book's limits say to this debit: {@code frozen}, {@code limit}, {@code flagged} or nothing.
     *
     * @param released what it frees of a reservation first
     */
    String checkLimits(BookState state, String process, long released) {
        Rules rules = state.findRules(book).orElseThrow();
        Balance source = state.balance(book, from, caseName);
        JsonNode maxDebit = rules.type(from).path("maxDebit");
        if (source.frozen && !rules.lists("overrideFreezes", process)) {
            return "frozen";
        }
        if (maxDebit.isNumber()
                && rules.toMinorUnits(maxDebit.decimalValue()).compareTo(BigDecimal.valueOf(amount)) < 0) {
            return "limit";
        }
        if (amount <= source.available + released || rules.overdraft(from).equals("allow")) {
            return "";
        }
        return rules.overdraft(from).equals("flag") ? "flagged" : "limit";
    }

    /** Moves the money, and returns how much of it was doubtful. */
    long apply(BookState state) {
        Balance source = state.balance(book, from, caseName);
        long doubtful = Math.clamp(amount - (source.available - source.doubtful), 0, Math.min(amount, source.doubtful));
        source.available -= amount;
        source.doubtful -= doubtful;
        state.balance(book, to, caseName).available += amount;
        return doubtful;
    }

    /** A case's own account needs no mark, because the case has one. */
    void markDoubtful(BookState state, long part) {
        if (!state.findRules(book).orElseThrow().type(to).path("perCase").asBoolean(false)) {
            Balance target = state.balance(book, to, caseName);
            target.doubtful = Math.addExact(target.doubtful, part);
        }
    }
}
