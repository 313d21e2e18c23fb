package org.chancery.console.editor;

import java.util.Map;
import org.chancery.engine.api.model.ModelFiles;

/** Edits a text file side by side with its counterpart in the other language. */
final class TranslationEditor extends DraftFileEditor {

    TranslationEditor() {
        super("texts");
    }

    @Override
    EditorConfig createConfig(ModelFiles files, String file) {
        return createConfig(ProcessTextFiles.of(files, file), Map.of());
    }
}
