package org.chancery.engine.spi.scenario;

import java.time.InstantSource;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.spi.sql.TransactionRunner;

/** The running scenario, as a module's sentence sees it. Not thread-safe. */
public interface ScenarioContext extends EngineServices {

    /** Returns the key of the service under test. */
    String serviceKey();

    Actor applicant();

    /** Returns the actor that a scenario names; see {@link ScenarioActors#named}. */
    Actor actor(String name);

    InstantSource clock();

    TransactionRunner transactions();

    /**
     * Returns the number of the case that scenario lines refer to.
     *
     * @throws ScenarioStepException if no case was started
     */
    String caseNumber();

    /** Makes a case that the last action started the current one. */
    void addCase(String number);

    /** Returns the failure of a line that needs this step to be open. */
    ScenarioStepException notOpen(String step);
}
