package org.chancery.engine.spi.model;

import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.spi.form.FormSchema;

/** The deployed models of one shard, with their parsed files. Thread-safe. */
public interface DeployedModels extends ModelService {

    /** Returns the parsed process of a definition. */
    ProcessMetadata process(String definitionId);

    /** Returns the start form and the task forms of a process, in file order. */
    Stream<FormSchema> forms(String definitionId);

    /** Returns a file that was deployed together with the process version. */
    Optional<String> findFile(String definitionId, String file);

    /** Returns the SHA-256 of the definition's file, as used in records. */
    String modelHash(String definitionId);

    /** Returns all files that were deployed together with the process version. */
    ModelFiles pack(String definitionId);

    /** Returns the definition id of the latest version of a process, even if it is suspended. */
    Optional<String> findLatestDefinition(String process);

    /**
     * Returns the definition id of the latest version of a process.
     *
     * @throws EngineException.NotFound if there is none, or it is suspended
     */
    String requireActiveDefinition(String process);

    /**
     * Evaluates the latest version of a decision outside any case, and writes nothing.
     *
     * @param clock gives the decision's time and the office's zone
     * @throws EngineException.Failed if the decision does not yield a valid result
     */
    DecisionResult evaluateDecision(String key, Map<String, Object> inputs, Clock clock);
}
