package org.chancery.features.city.twin.alerting;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.expression.DmnDecision;
import org.chancery.engine.expression.DmnModel;
import org.chancery.engine.expression.StandaloneDecisionEvaluator;
import org.chancery.ledger.Sha256;
import org.chancery.processes.ShippedPacks;

/** Evaluates the bundled decision tables as the engine does. */
final class AlertTablesFixture {

    private static final Map<List<Object>, DecisionResult> CACHE = new ConcurrentHashMap<>();

    private AlertTablesFixture() {}

    static DecisionResult decide(String decision, Map<String, Object> inputs) {
        return CACHE.computeIfAbsent(List.of(decision, inputs), first -> {
            String file = file(decision);
            DmnDecision table = DmnModel.parse(file.getBytes(StandardCharsets.UTF_8))
                    .decisions()
                    .get(decision);
            return new StandaloneDecisionEvaluator(table, inputs)
                    .evaluate(1, Sha256.base64Url(file), Clock.systemUTC());
        });
    }

    static String file(String decision) {
        try (InputStream in = new ByteArrayInputStream(ShippedPacks.file(decision + ".dmn"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
