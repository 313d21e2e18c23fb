package org.chancery.engine.scenario;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.Scenarios;
import org.chancery.engine.Scenarios.Reason;

/** Thrown if a scenario step fails. */
final class Unmet extends RuntimeException {

    private static final long serialVersionUID = 1;
    private static final int MOST_REASONS = 20;

    private final transient List<Reason> reasons;

    /** @param details alternating names and values */
    Unmet(String code, Object... details) {
        this(List.of(reason(code, details)), null);
    }

    private Unmet(List<Reason> reasons, Throwable cause) {
        super(reasons.toString(), cause);
        this.reasons = reasons;
    }

    /** Creates a failure with this code, followed by the engine's reasons. */
    static Unmet because(RuntimeException cause, String code, Object... details) {
        return new Unmet(
                Stream.concat(Stream.of(reason(code, details)), why(cause).limit(MOST_REASONS))
                        .toList(),
                cause);
    }

    /** Wraps any exception thrown by a step. */
    static Unmet of(RuntimeException thrown) {
        return thrown instanceof Unmet unmet ? unmet : because(thrown, "scenario.refused");
    }

    Scenarios.Failure at(int line, String text) {
        return new Scenarios.Failure(line, text, reasons);
    }

    /** Formats a value for a failure message. */
    static String shown(Object value) {
        String text = switch (value) {
            case Optional<?> maybe -> maybe.map(Unmet::shown).orElse("");
            case Collection<?> all -> all.stream().map(Unmet::shown).collect(Collectors.joining(" "));
            default -> value.toString();
        };
        return text.isEmpty() ? "—" : text;
    }

    private static Reason reason(String code, Object... details) {
        Map<String, Object> named = new HashMap<>();
        for (int i = 0; i < details.length; i += 2) {
            named.put((String) details[i], shown(details[i + 1]));
        }
        return new Reason("", code, Map.copyOf(named));
    }

    /** Scenario data is fictitious, so the engine's messages may be shown; they identify the failing expression. */
    private static Stream<Reason> why(Throwable thrown) {
        return switch (thrown) {
            case EngineException.InvalidInput invalid ->
                invalid.problems().stream().map(one -> new Reason(one.field(), one.code(), one.details()));
            case EngineException.ModelRefused refused ->
                refused.findings().stream()
                        .map(one ->
                                new Reason((one.resource() + " " + one.element()).strip(), one.code(), one.details()));
            case EngineException.Failed failed
            when failed.code().equals("failed") && failed.getCause() != null -> why(failed.getCause());
            case EngineException refusal -> Stream.of(new Reason("", refusal.code(), refusal.details()));
            default -> Stream.of(reason("scenario.engine-says", "text", String.valueOf(thrown.getMessage())));
        };
    }
}
