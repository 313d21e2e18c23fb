package org.chancery.console.editor;

import java.util.Optional;
import org.chancery.console.access.People;

/** Selects the editor for a file type. */
final class Editors {

    private Editors() {}

    /** Creates a new editor for the file. */
    static Optional<FileEditor> of(String file, People people) {
        return Optional.ofNullable(
                switch (suffix(file)) {
                    case ".bpmn" -> new ProcessEditor(people.departments());
                    case ".dmn" -> new DecisionEditor();
                    case ".form" -> new FormEditor();
                    case ".properties" -> new TextsEditor();
                    default -> null;
                });
    }

    /** Returns the file extension, including the dot. */
    static String suffix(String file) {
        return file.substring(Math.max(0, file.lastIndexOf('.')));
    }
}
