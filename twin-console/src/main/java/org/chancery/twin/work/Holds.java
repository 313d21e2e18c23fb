package org.chancery.twin.work;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.twin.Event;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;

/**
 * Prevents two cases from acting on the same corridor, district or device. The first case holds the lock until it ends,
 * for any reason. Locks are stored in the journal, so they survive failover. Thread-safe.
 */
final class Holds {

    private static final String SHELF = "holds";

    private final Journal journal;
    private final Mirror mirror;
    private final Dispatch dispatch;

    Holds(Journal journal, Mirror mirror, Dispatch dispatch) {
        this.journal = journal;
        this.mirror = mirror;
        this.dispatch = dispatch;
    }

    /**
     * Locks the job's subject for its case, or returns true if another case holds the lock.
     *
     * @param concern the kind of action on the subject; cases with different concerns do not block each other
     */
    synchronized boolean isHeldByAnother(String concern, Step step) {
        String key = concern + " " + step.subject();
        Optional<String> holder = mirror.kept(SHELF, key);
        if (holder.filter(step.caseNumber()::equals).isPresent()) {
            return false;
        }
        if (holder.flatMap(this::started).isPresent()) {
            return true;
        }
        journal.append(List.of(new Event.Kept(SHELF, key, Optional.of(step.caseNumber()))));
        return false;
    }

    /** Returns a case's start time; empty if it has ended. */
    Optional<Instant> started(String number) {
        return dispatch.cases(ControlRoom.TWIN, Optional.empty()).stream()
                .filter(open -> open.number().equals(number))
                .map(Dispatch.CityCase::started)
                .findFirst();
    }
}
