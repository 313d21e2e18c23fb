package org.chancery.engine.node;

import org.chancery.engine.api.EngineException;
import org.chancery.engine.module.EngineComponents;
import org.chancery.engine.sla.CalendarRecorder;
import org.chancery.ledger.MemberRoster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background task that records this node's calendar on a shared ledger. It tries once under each roster, and logs the
 * line that the officers must add.
 */
final class SharedCalendarRecorder implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedCalendarRecorder.class);

    private final EngineComponents engine;
    private int triedRoster;

    SharedCalendarRecorder(EngineComponents engine) {
        this.engine = engine;
    }

    @Override
    public void run() {
        int roster =
                engine.ledger().memberScope().shared().map(MemberRoster::number).orElse(0);
        if (roster > triedRoster) {
            try {
                engine.config()
                        .businessCalendar()
                        .ifPresent(new CalendarRecorder(engine.transactions(), engine.clock())::recordAll);
            } catch (EngineException.NotPermitted refused) {
                LOG.warn("This node's calendar is not recorded until the roster approves it: {}", refused.details());
            }
            triedRoster = roster;
        }
    }
}
