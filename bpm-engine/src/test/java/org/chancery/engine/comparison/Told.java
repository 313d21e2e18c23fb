package org.chancery.engine.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.Comparisons.Change;
import org.chancery.engine.ModelFiles;

/** Formats model changes in English, each prefixed with the first word of its severity. */
final class Told {

    private Told() {}

    /** @param edits pairs of a text fragment and its replacement */
    static List<String> of(String file, String text, String... edits) {
        return between(Map.of(file, text), Map.of(file, edited(text, edits)));
    }

    static String edited(String text, String... edits) {
        String edited = text;
        for (int i = 0; i < edits.length; i += 2) {
            assertThat(edited).contains(edits[i]);
            edited = edited.replace(edits[i], edits[i + 1]);
        }
        return edited;
    }

    static List<String> between(Map<String, String> before, Map<String, String> after) {
        return FileChanges.between(ModelFiles.of(before), ModelFiles.of(after)).stream()
                .map(Told::line)
                .toList();
    }

    private static String line(Change change) {
        assertThat(change.sentence(Locale.SIMPLIFIED_CHINESE)).endsWith("。");
        List<String> particulars = change.particulars(Locale.ENGLISH);
        return change.severity().name().split("_")[0] + " " + change.sentence(Locale.ENGLISH)
                + (particulars.isEmpty() ? "" : " " + particulars);
    }
}
