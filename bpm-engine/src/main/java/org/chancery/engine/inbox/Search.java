package org.chancery.engine.inbox;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Matches a user's search text against tasks. */
final class Search {

    /** Spaces, dashes and the invisible characters that pasted text often contains. */
    private static final Pattern STRAY = Pattern.compile("[\\p{Z}\\p{Pd}\\p{Cc}\\p{Cf}]");

    private final String plain;
    private final String asId;
    private final PersonMarks marks;
    private final int mark;

    Search(String typed, PersonMarks marks) {
        this.plain = plain(typed);
        this.asId = typed.replaceAll("[\\p{Z}\\p{Cc}\\p{Cf}]", "");
        this.marks = marks;
        this.mark = marks.mark(plain);
    }

    static String plain(String text) {
        return STRAY.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }

    /** Returns the matching tasks of the segment. */
    Pile in(Pile pile) {
        if (plain.isEmpty()) {
            return pile;
        }
        marks.make(pile);
        return pile.maySay(plain) || pile.bears(mark) ? pile.where(this::finds) : new Pile(pile.kind(), List.of());
    }

    private boolean finds(OpenTask open) {
        return open.texts.contains(plain)
                || open.task.id().equalsIgnoreCase(asId)
                || Pile.has(open.marks, mark) && marks.shows(open, plain);
    }
}
