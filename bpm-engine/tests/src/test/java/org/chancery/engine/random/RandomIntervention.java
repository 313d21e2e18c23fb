package org.chancery.engine.random;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A kind of lawful action that a model does not prescribe. An instance serves one case. It has its own random numbers,
 * so that a new kind does not change what the others choose.
 */
interface RandomIntervention {

    /** Returns the name under which its successes are counted. */
    String name();

    /** May act on the case, which may have ended. A refusal is no failure, but any other error is. */
    void beforeStep(String number) throws Exception;

    boolean hasSucceeded();

    /** Changes the records of a success in a way that witnesses must report. */
    void forge(List<JsonNode> records);
}
