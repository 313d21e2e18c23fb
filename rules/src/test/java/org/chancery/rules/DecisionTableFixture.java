package org.chancery.rules;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.operaton.bpm.dmn.engine.DmnDecision;
import org.operaton.bpm.dmn.engine.DmnDecisionTableResult;
import org.operaton.bpm.dmn.engine.DmnEngine;
import org.operaton.bpm.dmn.engine.DmnEngineConfiguration;
import org.operaton.bpm.dmn.engine.delegate.DmnDecisionTableEvaluationListener;
import org.operaton.bpm.dmn.engine.delegate.DmnEvaluatedDecisionRule;
import org.operaton.bpm.dmn.engine.impl.DefaultDmnEngineConfiguration;

/** Evaluates a decision table and records the matched rules. */
final class DecisionTableFixture {

    private final DmnEngine engine;
    private final DmnDecision decision;
    private List<String> matchedRules = List.of();

    DecisionTableFixture(String file, String key) {
        DefaultDmnEngineConfiguration configuration =
                (DefaultDmnEngineConfiguration) DmnEngineConfiguration.createDefaultDmnEngineConfiguration();
        DmnDecisionTableEvaluationListener listener = event -> {
            if (event.getDecision().getKey().equals(key)) {
                matchedRules = event.getMatchingRules().stream()
                        .map(DmnEvaluatedDecisionRule::getId)
                        .toList();
            }
        };
        configuration.getCustomPostDecisionTableEvaluationListeners().add(listener);
        engine = configuration.buildEngine();
        try (InputStream in = Files.newInputStream(Path.of("../process-models/business-registration", file))) {
            decision = engine.parseDecision(key, in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Map<String, Object>> evaluate(Map<String, Object> facts) {
        DmnDecisionTableResult result = engine.evaluateDecisionTable(decision, facts);
        return result.getResultList();
    }

    /** Returns the ids of the rules that matched in the last {@link #evaluate}. */
    List<String> matchedRules() {
        return matchedRules;
    }
}
