package org.chancery.engine.model;

import java.util.List;
import java.util.Optional;
import org.chancery.engine.ModelFiles;

/** The structure of a process model, deployed or not. */
public record ProcessStructure(ProcessOutline outline, ProcessMetadata process) {

    public static ProcessStructure of(DeploymentResourceCache files, String definitionId) {
        return new ProcessStructure(files.outline(definitionId), files.process(definitionId));
    }

    /** Parses a process without its decisions; empty if no readable file contains it. */
    public static Optional<ProcessStructure> of(ModelFiles files, String key) {
        return DeploymentHistory.parseReadable(files, ".bpmn")
                .filter(file -> DeploymentHistory.processKeys(file).anyMatch(key::equals))
                .findFirst()
                .map(file ->
                        new ProcessStructure(ProcessOutline.of(file, key, List.of()), ProcessMetadata.of(file, key)));
    }
}
