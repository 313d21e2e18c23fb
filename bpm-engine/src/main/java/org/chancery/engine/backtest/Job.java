package org.chancery.engine.backtest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.Backtests.Case;
import org.chancery.engine.Backtests.Result;
import org.chancery.engine.Backtests.Run;
import org.chancery.engine.Backtests.State;
import org.chancery.engine.Edition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A backtest run. It loads one case at a time and retains only the differences. Any thread may read its state. */
final class Job {

    private static final Logger LOG = LoggerFactory.getLogger(Job.class);

    final String id = UUID.randomUUID().toString();
    final String by;
    /** Hash of the files under test. */
    final String files;

    final Edition.Deployed against;

    private final Instant started;
    private final int total;
    private final Tally tally = new Tally();
    private int halves;
    private volatile int done;
    // A flag is used because an interrupt would close file channels shared with other readers.
    private volatile boolean cancelled;
    private volatile Optional<Result> result = Optional.empty();
    private volatile State state = State.RUNNING;

    Job(String by, String files, Edition.Deployed against, Instant started, int total) {
        this.by = by;
        this.files = files;
        this.against = against;
        this.started = started;
        this.total = total;
    }

    void work(Examiner examiner, List<Filed> cases, List<String> shardsLeftOut) {
        State end = State.FAILED;
        try {
            // Two passes, so that assumptions about a step do not depend on the order of cases.
            examine(examiner, examine(examiner, cases, true), false);
            result = cancelled ? Optional.empty() : Optional.of(tally.result(shardsLeftOut));
            end = result.isPresent() ? State.FINISHED : State.CANCELLED;
        } catch (RuntimeException e) {
            LOG.warn("A backtest of {} failed after {} of {} cases", against.service(), done, total, e);
        } finally {
            state = end;
        }
    }

    /** @return the cases deferred until all others have been observed */
    private List<Filed> examine(Examiner examiner, List<Filed> cases, boolean first) {
        List<Filed> postponed = new ArrayList<>();
        for (int i = 0; i < cases.size() && !cancelled; i++) {
            Tally.Tried tried = examiner.examine(cases.get(i), first);
            if (first && tried.askedHabits()) {
                postponed.add(cases.get(i));
            } else {
                tally.add(tried);
            }
            // a case evaluated twice counts half in each pass
            halves += !first || tried.askedHabits() ? 1 : 2;
            done = halves / 2;
        }
        return postponed;
    }

    void cancel() {
        cancelled = true;
    }

    Run now() {
        State seen = state;
        return new Run(id, by, started, against, seen, done, total, seen == State.FINISHED ? result : Optional.empty());
    }

    /** Returns the case results; empty until the run has finished. */
    List<Case> cases(boolean all) {
        return state == State.FINISHED ? tally.cases(all) : List.of();
    }
}
