package org.chancery.console.editor;

import java.util.Map;
import org.chancery.engine.ModelFiles;

/** A file of texts, beside that of the other language. */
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
