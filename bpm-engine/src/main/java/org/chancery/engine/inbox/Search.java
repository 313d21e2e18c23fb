package org.chancery.engine.inbox;

import java.text.Normalizer;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** What somebody typed or pasted, held against tasks. For one question, on one thread. */
final class Search implements Predicate<OpenTask> {

    /** Blanks, dashes, and the invisible marks that come along with what is copied. */
    private static final Pattern STRAY = Pattern.compile("[\\p{Z}\\p{Pd}\\p{Cc}\\p{Cf}]");

    private final String plain;
    private final String asId;
    private final Predicate<OpenTask> person;

    Search(String typed, PersonMarks marks) {
        plain = plain(typed);
        asId = typed.replaceAll("[\\p{Z}\\p{Cc}\\p{Cf}]", "");
        person = plain.isEmpty() ? open -> false : marks.about(plain);
    }

    static String plain(String text) {
        return STRAY.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }

    @Override
    public boolean test(OpenTask open) {
        return plain.isEmpty()
                || open.texts.contains(plain)
                || open.task.id().equalsIgnoreCase(asId)
                || person.test(open);
    }
}
