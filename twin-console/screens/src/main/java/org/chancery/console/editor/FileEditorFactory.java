package org.chancery.console.editor;

import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.model.ModelFiles;

/** Selects the editor for a file type. */
final class FileEditorFactory {

    private FileEditorFactory() {}

    /** Creates a new editor for the file. */
    static Optional<DraftFileEditor> create(String file, WorkbenchContext context) {
        return Optional.ofNullable(
                switch (editorType(file)) {
                    case ".bpmn" ->
                        new ProcessEditor(
                                context.people().departments(),
                                context.workbench().drafts().taskTemplates(CurrentUser.actor()));
                    case ".dmn" -> new DecisionEditor();
                    case ".form" -> new FormEditor();
                    case ".properties" -> new TranslationEditor();
                    default -> null;
                });
    }

    /** Returns the extension that selects the editor. A module's declaration is edited as a form. */
    static String editorType(String file) {
        return ModelFiles.isDeclaration(file) ? ".form" : extension(file);
    }

    /** Returns the file extension, including the dot. */
    static String extension(String file) {
        return file.substring(Math.max(0, file.lastIndexOf('.')));
    }
}
