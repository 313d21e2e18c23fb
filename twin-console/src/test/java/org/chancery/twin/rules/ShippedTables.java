package org.chancery.twin.rules;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.Dispatch;
import org.chancery.engine.TextHash;
import org.chancery.engine.backtest.Question;
import org.chancery.engine.conformance.Decision;

/** Evaluates the bundled decision tables as the engine does. */
final class ShippedTables {

    private static final Map<List<Object>, Dispatch.Answer> ANSWERS = new ConcurrentHashMap<>();

    private ShippedTables() {}

    static Dispatch.Answer decide(String decision, Map<String, Object> inputs) {
        return ANSWERS.computeIfAbsent(List.of(decision, inputs), first -> {
            String file = file(decision);
            Decision table =
                    Decision.read(file.getBytes(StandardCharsets.UTF_8)).get(decision);
            return new Question(table, inputs).answer(1, TextHash.of(file));
        });
    }

    static String file(String decision) {
        try (InputStream in = ShippedTables.class.getResourceAsStream("/decisions/" + decision + ".dmn")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
