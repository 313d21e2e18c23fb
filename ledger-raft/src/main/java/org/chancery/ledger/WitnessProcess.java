package org.chancery.ledger;

import java.util.List;
import java.util.Optional;
import org.chancery.ledger.witness.WitnessCommand;

/** Entry point of {@code ./chancery witness}, which runs a standalone witness. */
public final class WitnessProcess {

    private WitnessProcess() {}

    /**
     * Runs until stopped, or once if the arguments request it.
     *
     * @param arguments the arguments of {@code ./chancery witness}
     * @param checkerFactory creates conformance checkers for the followed log
     * @return the process exit code
     */
    public static int run(List<String> arguments, ConformanceCheckerFactory checkerFactory) {
        return WitnessCommand.start(arguments, Optional.of(checkerFactory));
    }
}
