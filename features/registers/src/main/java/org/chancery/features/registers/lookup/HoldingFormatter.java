package org.chancery.features.registers.lookup;

import java.text.NumberFormat;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.form.FieldValueFormatter;
import org.chancery.console.shell.MessageBundles;
import org.chancery.features.registers.HoldingService.Column;
import org.chancery.features.registers.HoldingService.Holding;
import org.chancery.features.registers.RegisterField;

/**
 * Words a holding in one language.
 *
 * @param texts those of the pack that owns the register
 */
public record HoldingFormatter(Holding holding, Map<String, String> texts, MessageBundles messages, Locale locale) {

    /** Returns the heading of the holder's entries in this register. */
    public String heading() {
        String register = holding.register();
        return texts.getOrDefault("holding." + register, texts.getOrDefault("register." + register, register));
    }

    public String title() {
        return value(holding.title());
    }

    /** Returns the balances and the columns by their labels, in that order. */
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        holding.balances().forEach(balance -> {
            NumberFormat format = NumberFormat.getCurrencyInstance(locale);
            format.setCurrency(Currency.getInstance(balance.currency()));
            facts.merge(
                    messages.getTranslation("holdings.balance", locale),
                    format.format(balance.amount()),
                    (one, other) -> one + " + " + other);
        });
        holding.columns()
                .forEach(column ->
                        facts.put(texts.getOrDefault("field." + column.key(), column.label()), value(column)));
        return facts;
    }

    private String value(Column column) {
        return new FieldValueFormatter(texts, key -> messages.getTranslation(key, locale))
                .format(column.key(), RegisterField.toText(column.value()));
    }
}
