package org.chancery.features.registers.console;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.console.form.FieldValueFormatter;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterLoadService.Problem;
import org.chancery.features.registers.RegisterService.Entry;

/**
 * Formats a register's names and values in one language.
 *
 * @param texts the texts of the owning pack
 * @param messages looks up the console's texts by key
 */
record RegisterFormatter(
        RegisterDeclaration declaration, Map<String, String> texts, Function<String, String> messages) {

    String title() {
        return texts.getOrDefault("register." + declaration.name(), declaration.name());
    }

    /** Returns the fields with translated labels. */
    List<RegisterField> fields() {
        return RegisterField.of(declaration).stream()
                .map(field -> new RegisterField(
                        field.key(),
                        texts.getOrDefault("field." + field.key(), field.label()),
                        field.kind(),
                        field.personal()))
                .toList();
    }

    /** Returns the field's label, or the key itself if there is no such field. */
    String label(String key) {
        return fields().stream()
                .filter(field -> field.key().equals(key))
                .map(RegisterField::label)
                .findFirst()
                .orElseGet(() -> texts.getOrDefault("field." + key, key));
    }

    /** Returns the field's value, or the reason why the user cannot read it; empty if it has none. */
    String value(Entry entry, String field) {
        if (entry.withheld().contains(field)) {
            return messages.apply("field.hidden");
        }
        if (entry.erased().contains(field)) {
            return messages.apply("field.erased");
        }
        return field.equals(declaration.key()) && !declaration.personal()
                ? entry.key()
                : format(field, entry.values().get(field));
    }

    private String format(String field, Object value) {
        return switch (value) {
            case null -> "";
            case List<?> items ->
                items.stream()
                        .map(item -> format(field, item))
                        .collect(Collectors.joining(
                                items.stream().anyMatch(Map.class::isInstance) ? "\n" : messages.apply("list.and")));
            case Map<?, ?> members ->
                members.entrySet().stream()
                        .map(member -> messages.apply("list.member")
                                .replace("{0}", label(member.getKey().toString()))
                                .replace("{1}", format(member.getKey().toString(), member.getValue())))
                        .collect(Collectors.joining(messages.apply("list.and")));
            default -> new FieldValueFormatter(texts, messages).format(field, RegisterField.toText(value));
        };
    }

    /** Explains a problem in a file. An invariant is named by the pack's text. */
    String explain(Problem problem, ErrorMessages errors, Locale locale) {
        Map<String, Object> details = new HashMap<>(problem.details());
        if (problem.code().equals("register.invariant")) {
            details.computeIfPresent("name", (key, name) -> texts.getOrDefault("invariant." + name, name.toString()));
        }
        return errors.text(problem.code(), details, texts, locale);
    }
}
