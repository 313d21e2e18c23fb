package org.chancery.console.editor;

import java.util.Optional;
import org.chancery.console.access.People;

/** Which editor a file gets. */
final class Editors {

    private Editors() {}

    /** A new one. */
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

    /** With its dot. */
    static String suffix(String file) {
        return file.substring(Math.max(0, file.lastIndexOf('.')));
    }
}
