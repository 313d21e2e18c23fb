package org.chancery.engine.gate;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.EngineException;
import org.operaton.bpm.engine.ProcessEngineException;

/** Recognises the errors of Operaton that mean that a model has no way forward with the values it was given. */
public final class ModelErrorClassifier {

    private static final Pattern NO_FLOW = Pattern.compile("ENGINE-0200[46] [^']*'([^']*)'");

    private ModelErrorClassifier() {}

    /** Returns the rejection that one exception, without its causes, stands for. */
    public static Optional<EngineException> classify(Throwable thrown) {
        Matcher noFlow = NO_FLOW.matcher(String.valueOf(thrown.getMessage()));
        return thrown instanceof ProcessEngineException && noFlow.lookingAt()
                ? Optional.of(new EngineException.NotPermitted("value.no-flow", Map.of("element", noFlow.group(1))))
                : Optional.empty();
    }
}
