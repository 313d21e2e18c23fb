package org.chancery.console.editor;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Which editor a file gets. */
final class Editors {

    private static final Map<String, Supplier<FileEditor>> BY_SUFFIX = Map.ofEntries(
            Map.entry(".bpmn", ProcessEditor::new),
            Map.entry(".dmn", DecisionEditor::new),
            Map.entry(".form", FormEditor::new),
            Map.entry(".properties", TextsEditor::new));

    private Editors() {}

    /** A new one. */
    static Optional<FileEditor> of(String file) {
        return Optional.ofNullable(BY_SUFFIX.get(suffix(file))).map(Supplier::get);
    }

    /** With its dot. */
    static String suffix(String file) {
        return file.substring(Math.max(0, file.lastIndexOf('.')));
    }
}
