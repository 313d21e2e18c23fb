package org.chancery.engine.operaton;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.EngineException;
import org.operaton.bpm.engine.ProcessEngineException;

/** Recognises the errors of Operaton that mean that a model has no way forward with the values it was given. */
public final class ModelErrorClassifier {

    /** By error code, the start of a message whose first group is the id of an element. */
    private static final Map<String, Pattern> MESSAGES = Map.of(
            "value.no-flow", Pattern.compile("ENGINE-0200[46] [^']*'([^']*)'"),
            "value.unhandled-error", Pattern.compile("ENGINE-02042 [^']*'([^']*)'"),
            "value.no-version",
                    Pattern.compile("no (?:processes|decision definition) deployed with key = '([^']*)', version"));

    private ModelErrorClassifier() {}

    /** Returns the rejection that one exception, without its causes, stands for. */
    public static Optional<EngineException> classify(Throwable thrown) {
        for (Map.Entry<String, Pattern> known : MESSAGES.entrySet()) {
            Matcher message = known.getValue().matcher(String.valueOf(thrown.getMessage()));
            if (thrown instanceof ProcessEngineException && message.lookingAt()) {
                return Optional.of(
                        new EngineException.NotPermitted(known.getKey(), Map.of("element", message.group(1))));
            }
        }
        return Optional.empty();
    }
}
