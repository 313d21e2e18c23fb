package org.chancery.console.editor;

import java.util.Map;
import org.chancery.engine.ModelFiles;

/** Edits a text file side by side with its counterpart in the other language. */
final class TextsEditor extends FileEditor {

    private static final long serialVersionUID = 1;

    TextsEditor() {
        super("texts");
    }

    @Override
    Kit kit(ModelFiles files, String file) {
        return kit(TextPair.of(files, file), Map.of());
    }
}
