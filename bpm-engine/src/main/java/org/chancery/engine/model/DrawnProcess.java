package org.chancery.engine.model;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.ModelFiles;

/** A process as it is drawn, whether it is deployed or not. */
public record DrawnProcess(Outline outline, ProcessFile process) {

    public static DrawnProcess of(DeployedFiles files, String definitionId) {
        return new DrawnProcess(files.outline(definitionId), files.process(definitionId));
    }

    /** Without regard to its decisions; empty unless a file that can be read has it. */
    public static Optional<DrawnProcess> of(ModelFiles files, String key) {
        return Lineage.readable(files, ".bpmn")
                .filter(file -> Lineage.processes(file).anyMatch(key::equals))
                .findFirst()
                .map(file -> new DrawnProcess(Outline.of(file, key, List.of()), ProcessFile.of(file, key)));
    }
}
