package org.chancery.processes.est;

import org.chancery.engine.Work;

/**
 * Completes the remedy of a rejected step. It updates the case only if the results were already delivered; otherwise
 * the delivery includes the outcome.
 */
final class CloseRemedy implements Work {

    @Override
    public void run(Context context) {
        if (context.variable("allGranted").isPresent()) {
            DeliverResults.summarise(context);
        }
    }
}
