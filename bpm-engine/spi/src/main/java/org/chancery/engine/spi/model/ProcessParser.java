package org.chancery.engine.spi.model;

import java.util.Optional;
import java.util.ServiceLoader;
import org.chancery.engine.api.model.ModelFiles;

/** Parses BPMN for {@link ProcessMetadata#of}. Only the engine implements and calls it. */
public interface ProcessParser {

    ProcessParser INSTANCE = ServiceLoader.load(ProcessParser.class, ProcessParser.class.getClassLoader())
            .findFirst()
            .orElseThrow();

    Optional<ProcessMetadata> parse(ModelFiles files, String key);
}
