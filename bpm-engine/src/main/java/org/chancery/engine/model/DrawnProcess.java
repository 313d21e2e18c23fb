package org.chancery.engine.model;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.ModelFiles;

/** The structure of a process model, deployed or not. */
public record DrawnProcess(Outline outline, ProcessFile process) {

    public static DrawnProcess of(DeployedFiles files, String definitionId) {
        return new DrawnProcess(files.outline(definitionId), files.process(definitionId));
    }

    /** Parses a process without its decisions; empty if no readable file contains it. */
    public static Optional<DrawnProcess> of(ModelFiles files, String key) {
        return Lineage.readable(files, ".bpmn")
                .filter(file -> Lineage.processes(file).anyMatch(key::equals))
                .findFirst()
                .map(file -> new DrawnProcess(Outline.of(file, key, List.of()), ProcessFile.of(file, key)));
    }
}
