package org.chancery.engine.dispatch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineException;
import org.chancery.engine.backtest.Question;
import org.chancery.engine.conformance.Decision;
import org.chancery.engine.gate.Digests;
import org.operaton.bpm.engine.RepositoryService;
import org.operaton.bpm.engine.repository.DecisionDefinition;

/** Evaluates the latest version of a decision and caches its parsed file. Thread-safe. */
final class DecisionsInForce {

    private record Read(String definitionId, int version, String sha256, Decision table) {}

    private final Map<String, Read> known = new ConcurrentHashMap<>();
    private final RepositoryService repository;

    DecisionsInForce(RepositoryService repository) {
        this.repository = repository;
    }

    Dispatch.Answer ask(String key, Map<String, Object> inputs) {
        DecisionDefinition newest = repository
                .createDecisionDefinitionQuery()
                .decisionDefinitionKey(key)
                .withoutTenantId()
                .latestVersion()
                .singleResult();
        if (newest == null) {
            throw new EngineException.NotFound("decision", key);
        }
        Read read = known.compute(
                key, (same, last) -> last != null && last.definitionId().equals(newest.getId()) ? last : read(newest));
        return new Question(read.table(), inputs).answer(read.version(), read.sha256());
    }

    private Read read(DecisionDefinition definition) {
        try (InputStream in = repository.getDecisionModel(definition.getId())) {
            byte[] file = in.readAllBytes();
            Decision table = Optional.ofNullable(Decision.read(file).get(definition.getKey()))
                    .orElseThrow(() -> new EngineException.NotFound("decision", definition.getKey()));
            return new Read(definition.getId(), definition.getVersion(), Digests.hash(file), table);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
