package org.chancery.features.accounts.console;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.Actor;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService.DeployedBook;
import org.chancery.features.registers.RegisterService;

/** Formats one book's names and amounts for one reader, in one language. Not thread-safe. */
final class BookFormatter {

    private final BookContext context;
    private final Book book;
    private final Locale locale;
    private final Map<String, String> texts;
    private final AccountNameResolver names;

    BookFormatter(BookContext context, Actor reader, DeployedBook deployed, Locale locale) {
        this.context = context;
        this.book = deployed.book();
        this.locale = locale;
        this.names = new AccountNameResolver(context.engine().service(RegisterService.class), reader, book, locale);
        this.texts = context.texts().get(deployed.definitionId(), locale);
    }

    /** Formats an amount with its unit. Its scale is kept. */
    static String money(BigDecimal amount, String currency, MessageBundles messages, Locale locale) {
        String number = number(amount.abs(), locale);
        return (amount.signum() < 0 ? "-" : "")
                + messages.find("books.unit." + currency, locale)
                        .map(pattern -> pattern.replace("{0}", number))
                        .orElse(number + " " + currency);
    }

    static String number(BigDecimal amount, Locale locale) {
        return String.format(locale, "%,." + Math.max(0, amount.scale()) + "f", amount);
    }

    String money(BigDecimal amount) {
        return money(amount, book.currency(), context.messages(), locale);
    }

    String title() {
        return texts.getOrDefault("book." + book.name(), book.name());
    }

    Optional<String> summary() {
        return Optional.ofNullable(texts.get("book." + book.name() + ".summary"));
    }

    String typeName(String type) {
        return Book.BUILT_IN.contains(type)
                ? context.messages().getTranslation("books.built-in." + type, locale)
                : texts.getOrDefault("account." + type, type);
    }

    /** Returns the name in the account's register entry, or else its type and key. */
    String label(String account) {
        return entryName(account).orElseGet(() -> (typeName(Book.typeOf(account)) + " " + key(account)).strip());
    }

    /** Returns empty for an account without a key. */
    static String key(String account) {
        return account.replaceFirst("^[^:]*:?", "");
    }

    /** Returns empty if there is no entry, or the reader may not see it. */
    Optional<String> entryName(String account) {
        return names.find(account);
    }
}
