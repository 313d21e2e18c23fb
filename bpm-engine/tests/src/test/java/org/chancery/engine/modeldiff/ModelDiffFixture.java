package org.chancery.engine.modeldiff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelDiffService.Change;

/** Formats model changes in English, each prefixed with the first word of its severity. */
final class ModelDiffFixture {

    private ModelDiffFixture() {}

    /** @param edits pairs of a text fragment and its replacement */
    static List<String> of(String file, String text, String... edits) {
        return between(Map.of(file, text), Map.of(file, applyEdits(text, edits)));
    }

    static String applyEdits(String text, String... edits) {
        String edited = text;
        for (int i = 0; i < edits.length; i += 2) {
            assertThat(edited).contains(edits[i]);
            edited = edited.replace(edits[i], edits[i + 1]);
        }
        return edited;
    }

    static List<String> between(Map<String, String> before, Map<String, String> after) {
        return ModelFilesDiff.between(ModelFiles.of(before), ModelFiles.of(after)).stream()
                .map(ModelDiffFixture::format)
                .toList();
    }

    private static String format(Change change) {
        assertThat(change.message(Locale.SIMPLIFIED_CHINESE)).endsWith("。");
        List<String> details = change.detailLines(Locale.ENGLISH);
        return change.severity().name().split("_")[0] + " " + change.message(Locale.ENGLISH)
                + (details.isEmpty() ? "" : " " + details);
    }
}
