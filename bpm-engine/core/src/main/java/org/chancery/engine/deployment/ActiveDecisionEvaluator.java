package org.chancery.engine.deployment;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.expression.StandaloneDecisionEvaluator;
import org.chancery.engine.spi.expression.CompiledDecision;
import org.chancery.engine.spi.record.RecordDigests;
import org.operaton.bpm.engine.RepositoryService;
import org.operaton.bpm.engine.repository.DecisionDefinition;

/** Evaluates the latest version of a decision and caches its parsed file. Thread-safe. */
final class ActiveDecisionEvaluator {

    private record LoadedDecision(String definitionId, int version, String sha256, CompiledDecision table) {}

    private final Map<String, LoadedDecision> cache = new ConcurrentHashMap<>();
    private final RepositoryService repository;

    ActiveDecisionEvaluator(RepositoryService repository) {
        this.repository = repository;
    }

    DecisionResult evaluate(String key, Map<String, Object> inputs, Clock clock) {
        DecisionDefinition latest = repository
                .createDecisionDefinitionQuery()
                .decisionDefinitionKey(key)
                .withoutTenantId()
                .latestVersion()
                .singleResult();
        if (latest == null) {
            throw new EngineException.NotFound("decision", key);
        }
        LoadedDecision loaded = cache.compute(
                key,
                (unused, cached) ->
                        cached != null && cached.definitionId().equals(latest.getId()) ? cached : load(latest));
        return new StandaloneDecisionEvaluator(loaded.table(), inputs)
                .evaluate(loaded.version(), loaded.sha256(), clock);
    }

    private LoadedDecision load(DecisionDefinition definition) {
        try (InputStream in = repository.getDecisionModel(definition.getId())) {
            byte[] file = in.readAllBytes();
            CompiledDecision table = Optional.ofNullable(
                            CompiledDecision.parseAll(file).get(definition.getKey()))
                    .orElseThrow(() -> new EngineException.NotFound("decision", definition.getKey()));
            return new LoadedDecision(definition.getId(), definition.getVersion(), RecordDigests.hash(file), table);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
