package org.chancery.features.registers.documents;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.form.FieldValueFormatter;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.features.registers.IssuedDocumentService.Field;
import org.chancery.features.registers.IssuedDocumentService.IssuedDocument;

/**
 * Words a document in one language.
 *
 * @param pack the owning pack's texts in that language
 */
record DocumentWording(IssuedDocument document, Map<String, String> pack, MessageBundles messages, Locale locale) {

    String title() {
        return pack.getOrDefault("document." + document.type() + ".title", document.type());
    }

    /** Returns the paragraphs below the title. */
    List<String> paragraphs() {
        return pack.getOrDefault("document." + document.type() + ".text", "")
                .lines()
                .toList();
    }

    String issuer() {
        return messages.find("org." + document.issuer(), locale).orElse(document.issuer());
    }

    String label(Field field) {
        return pack.getOrDefault("field." + field.key(), field.label());
    }

    String value(Field field) {
        return field.value().map(value -> format(field.key(), value)).orElseGet(() -> text("issued.erased"));
    }

    private String format(String key, Object value) {
        return switch (value) {
            case List<?> items ->
                items.stream()
                        .map(item -> format(key, item))
                        .collect(Collectors.joining(
                                items.stream().anyMatch(Map.class::isInstance) ? "\n" : text("list.and")));
            case Map<?, ?> row ->
                row.entrySet().stream()
                        .map(cell -> text(
                                "list.member",
                                pack.getOrDefault(
                                        "field." + cell.getKey(), cell.getKey().toString()),
                                format(cell.getKey().toString(), cell.getValue())))
                        .collect(Collectors.joining(text("list.and")));
            case null, default -> new FieldValueFormatter(pack, this::text).format(key, CaseValues.toText(value));
        };
    }

    String text(String key, Object... parameters) {
        return messages.getTranslation(key, locale, parameters);
    }
}
