package org.chancery.twin.work;

import java.util.Map;
import org.chancery.engine.Dispatch.Job;

/** Handles one external task topic for the twin. It may block, and may receive the same job again. */
public interface Topic {

    /** Returns the topic name used in models. */
    String name();

    /**
     * Handles a job on its own thread. An exception fails the job with the exception's message.
     *
     * @return the variables to set
     */
    Map<String, Object> work(Job job);
}
