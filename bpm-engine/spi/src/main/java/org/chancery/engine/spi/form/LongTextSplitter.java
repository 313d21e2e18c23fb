package org.chancery.engine.spi.form;

import static org.chancery.engine.spi.form.FormInputValidator.MAX_TEXT_LENGTH;

import java.util.LinkedHashMap;
import java.util.Map;

/** Moves the end of a text that is too long for its field {@code text} into the fields {@code text2} to {@code text9}. */
public final class LongTextSplitter {

    private static final int LAST_PART = 9;

    private LongTextSplitter() {}

    /** Returns a copy of the input. What a later field already holds follows what is moved into it. */
    static Map<String, ?> split(FormSchema form, Map<String, ?> entered) {
        Map<String, Object> values = new LinkedHashMap<>(entered);
        for (FormField field : form.fields()) {
            String key = field.key();
            for (int part = 2; part <= LAST_PART && isWritableText(form, field.key() + part); part++) {
                String next = field.key() + part;
                if (values.get(key) instanceof String text && text.length() > MAX_TEXT_LENGTH) {
                    int end = findEnd(text);
                    String later = values.get(next) instanceof String own ? own : "";
                    values.put(key, text.substring(0, end));
                    values.put(next, (text.substring(end) + "\n" + later).strip());
                }
                key = next;
            }
        }
        return values;
    }

    /** Reverses {@link #split}, so that a user who replaces a text leaves none of its old parts. Returns a copy. */
    public static Map<String, Object> join(FormSchema form, Map<String, Object> stored) {
        Map<String, Object> values = new LinkedHashMap<>(stored);
        for (FormField field : form.fields()) {
            for (int part = 2; part <= LAST_PART && isWritableText(form, field.key() + part); part++) {
                if (values.get(field.key()) instanceof String text
                        && values.get(field.key() + part) instanceof String later
                        && isShownOnlyIfFilled(form, field.key() + part)) {
                    values.put(field.key(), text + "\n" + later);
                    values.remove(field.key() + part);
                }
            }
        }
        return values;
    }

    /** Tells a continuation from a question of its own, such as {@code address2}. */
    private static boolean isShownOnlyIfFilled(FormSchema form, String key) {
        return form.field(key).orElseThrow().limits().hiddenIf().stream()
                .anyMatch(condition -> condition.variableNames().contains(key));
    }

    private static boolean isWritableText(FormSchema form, String key) {
        return form.field(key)
                .filter(field -> field.kind() == FormField.Kind.TEXT && !field.readOnly())
                .isPresent();
    }

    /** Prefers the end of a paragraph, because readers see each part begin with a new one. */
    private static int findEnd(String text) {
        int paragraph = text.lastIndexOf('\n', MAX_TEXT_LENGTH);
        if (paragraph > MAX_TEXT_LENGTH / 2) {
            return paragraph;
        }
        return Character.isLowSurrogate(text.charAt(MAX_TEXT_LENGTH)) ? MAX_TEXT_LENGTH - 1 : MAX_TEXT_LENGTH;
    }
}
