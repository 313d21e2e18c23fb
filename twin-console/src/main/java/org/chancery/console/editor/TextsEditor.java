package org.chancery.console.editor;

import com.vaadin.flow.component.dependency.JsModule;
import org.chancery.engine.ModelFiles;

/** A file of texts, beside that of the other language. */
@JsModule("./editor/chancery-file-editors.js")
final class TextsEditor extends ScriptedEditor {

    private static final long serialVersionUID = 1;

    TextsEditor() {
        super("texts");
    }

    @Override
    TextPair texts(ModelFiles files, String file) {
        return TextPair.of(files, file);
    }
}
