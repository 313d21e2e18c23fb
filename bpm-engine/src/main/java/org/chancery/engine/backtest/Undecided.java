package org.chancery.engine.backtest;

import org.chancery.engine.Backtests.Doubt;
import org.chancery.engine.Backtests.Reason;

/** Aborts a simulation whose path cannot be determined. */
final class Undecided extends RuntimeException {

    private static final long serialVersionUID = 1;

    final transient Doubt doubt;

    Undecided(Reason reason, String element) {
        this(reason, element, "");
    }

    Undecided(Reason reason, String element, String fact) {
        super(reason.name(), null, false, false);
        doubt = new Doubt(reason, element, fact);
    }
}
