package org.chancery.features.city.twin.workers;

import java.util.Map;
import org.chancery.features.city.api.CityCaseService.Job;

/** Handles one external task topic for the twin. It may block, and may receive the same job again. */
public interface TwinJobHandler {

    /** Returns the topic name used in models. */
    String topic();

    /**
     * Handles a job on its own thread. An exception fails the job with the exception's message.
     *
     * @return the variables to set
     */
    Map<String, Object> handle(Job job);
}
