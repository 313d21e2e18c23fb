package org.chancery.engine.backtest;

import org.chancery.engine.api.workbench.BacktestService.Reason;
import org.chancery.engine.api.workbench.BacktestService.Uncertainty;

/** Aborts a simulation whose path cannot be determined. */
final class UndecidedException extends RuntimeException {

    final transient Uncertainty uncertainty;

    UndecidedException(Reason reason, String element) {
        this(reason, element, "");
    }

    UndecidedException(Reason reason, String element, String fact) {
        super(reason.name(), null, false, false);
        uncertainty = new Uncertainty(reason, element, fact);
    }
}
