package org.chancery.features.accounts.engine;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.features.accounts.Book;

/**
 * Money that is to move between two accounts of a book.
 *
 * @param amount positive, in minor units
 */
record Movement(String from, String to, long amount, String purpose, String reference) {

    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9][\\w.-]{0,63}");
    private static final Pattern PURPOSE = Pattern.compile("[\\P{C}\\p{Co}]*");
    private static final int MAX_PURPOSE = 100;
    private static final int MAX_REFERENCE = 40;

    Movement {
        if (from.equals(to)) {
            throw new NotPermitted("money.invalid-same-account", Map.of());
        }
        if (purpose.length() > MAX_PURPOSE
                || reference.length() > MAX_REFERENCE
                || !PURPOSE.matcher(purpose + reference).matches()) {
            throw new NotPermitted("money.invalid-text", Map.of("purpose", MAX_PURPOSE, "reference", MAX_REFERENCE));
        }
    }

    Movement(String from, String to, long amount) {
        this(from, to, amount, "", "");
    }

    Movement between(String newFrom, String newTo) {
        return new Movement(newFrom, newTo, amount, purpose, reference);
    }

    Movement withAmount(long newAmount) {
        return new Movement(from, to, newAmount, purpose, reference);
    }

    /** Converts a positive number to minor units. */
    static long requireAmount(Book book, Object value) {
        return Optional.ofNullable(value instanceof Number ? new BigDecimal(value.toString()) : null)
                .flatMap(book::toMinorUnits)
                .filter(amount -> amount > 0)
                .orElseThrow(() -> invalidAmount(book));
    }

    static NotPermitted invalidAmount(Book book) {
        return new NotPermitted(
                "money.invalid-amount",
                Map.of(
                        "places",
                        book.scale(),
                        "max",
                        book.toDecimal(Book.MAX_AMOUNT).toPlainString()));
    }

    static void requireCurrency(Book book, Object currency) {
        if (!book.currency().equals(currency)) {
            throw new NotPermitted("money.invalid-currency", Map.of("currency", book.currency()));
        }
    }

    /** Requires a declared type and, if there is a key, a well-formed one. */
    static String requireAccount(Book book, String account) {
        String[] parts = account.split(":", 2);
        if (!book.types().containsKey(parts[0])
                || parts.length == 2 && !KEY.matcher(parts[1]).matches()) {
            throw new NotPermitted("money.invalid-account", Map.of("book", book.name()));
        }
        return account;
    }
}
