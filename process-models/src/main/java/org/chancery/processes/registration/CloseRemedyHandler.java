package org.chancery.processes.registration;

import org.chancery.engine.ServiceTaskHandler;

/**
 * Completes the remedy of a rejected step. It updates the case only if the results were already delivered; otherwise
 * the delivery includes the outcome.
 */
final class CloseRemedyHandler implements ServiceTaskHandler {

    @Override
    public void run(Context context) {
        if (context.variable("allGranted").isPresent()) {
            DeliverResultsHandler.summarise(context);
        }
    }
}
