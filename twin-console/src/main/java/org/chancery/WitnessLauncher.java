package org.chancery;

import java.util.List;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.WitnessProcess;

/** {@code ./chancery witness}: runs a cosigning witness with the engine's conformance checker. */
public final class WitnessLauncher {

    private WitnessLauncher() {}

    public static void main(String[] arguments) {
        // must precede any logging: the witness prints its own status messages
        System.setProperty("logback.configurationFile", "witness-logback.xml");
        System.exit(WitnessProcess.run(List.of(arguments), EngineNode::newConformanceChecker));
    }
}
