package org.chancery.engine.spi.scenario;

/** Fails a scenario line with the expected and the actual value. */
public final class ScenarioAssertion {

    private ScenarioAssertion() {}

    /** @throws ScenarioStepException if the values differ */
    public static void assertEqual(Object expected, Object found) {
        if (!expected.equals(found)) {
            throw mismatch(expected, found);
        }
    }

    public static ScenarioStepException mismatch(Object expected, Object found) {
        return new ScenarioStepException("scenario.differs", "expected", expected, "found", found);
    }
}
