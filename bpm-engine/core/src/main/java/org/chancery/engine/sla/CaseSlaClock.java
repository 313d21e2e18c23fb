package org.chancery.engine.sla;

import java.sql.Connection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService.Limit;
import org.chancery.engine.api.sla.SlaService.Pause;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.sla.SlaClockRepository.StoredClock;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** A case's legal clock, locked for the current transaction. Updates its rows, record and process together. */
public final class CaseSlaClock {

    private final Connection connection;
    private final SlaClockRepository repository;
    private final SlaEventRecorder recorder;
    private final String number;
    private final String rootId;
    private final Instant now;
    private final Optional<StoredClock> stored;

    /** @param rootId the case's root process instance */
    public CaseSlaClock(Connection connection, String number, String rootId, Instant now) {
        this.connection = connection;
        this.repository = new SlaClockRepository(connection);
        this.recorder = new SlaEventRecorder(new CaseEventRecorder(connection, rootId));
        this.number = number;
        this.rootId = rootId;
        this.now = now.truncatedTo(ChronoUnit.MILLIS);
        repository.lock(number);
        this.stored = repository.find(number);
    }

    Optional<StoredClock> stored() {
        return stored;
    }

    Instant now() {
        return now;
    }

    /**
     * Starts the clock, closing any previous one.
     *
     * @return whether its deadlines depend on an unconfirmed calendar
     */
    public boolean start(SlaPolicy policy, BusinessCalendar businessCalendar) {
        SlaClockHistory history = SlaClockHistory.start(policy, now);
        markIfLate();
        recorder.recordStart(history, businessCalendar);
        return save(history, businessCalendar).provisional();
    }

    public boolean isStarted() {
        return stored.flatMap(StoredClock::history).isPresent();
    }

    /** Returns whether the running clock's deadlines depend on an unconfirmed calendar. */
    public boolean isProvisional() {
        return stored.orElseThrow().dates().provisional();
    }

    /** Sets fixed deadlines on a case without a clock. */
    public void setFixedDeadlines(Instant promised, Instant statutory) {
        if (isStarted()) {
            throw new IllegalStateException("cannot set fixed deadlines on a case that has a clock");
        }
        new CaseRepository(connection).updateDeadlines(number, promised, statutory);
        recorder.transitions().recordDeadlines(promised, statutory);
    }

    /** Closes the clock and any active pause when the case ends. */
    public void close() {
        if (stored.isEmpty()) {
            return;
        }
        markIfLate();
        stored.get().history().ifPresent(history -> {
            if (history.pauseOpen()) {
                Instant end =
                        history.isPaused(now) ? now : history.pauses().getLast().until();
                repository.save(number, history.withResume(end), stored.get().dates(), false);
            }
            repository.clearNextEvent(number);
        });
    }

    private void markIfLate() {
        if (stored.filter(before -> before.dates().isLate(now)).isPresent()) {
            repository.markClosedLate(number, now);
        }
    }

    void pause(SlaPolicy.PauseReason reason, BusinessCalendar businessCalendar) {
        SlaClockHistory history = history();
        Pause pause = new Pause(
                reason,
                now,
                businessCalendar.deadline(now, history.policy().grounds().get(reason), List.of()));
        recorder.recordPause(pause);
        save(history.withPause(pause), businessCalendar);
    }

    void resume(BusinessCalendar businessCalendar) {
        SlaClockHistory resumed = history().withResume(now);
        recorder.recordResume(resumed.pauses().getLast());
        save(resumed, businessCalendar);
    }

    void extend(BusinessCalendar businessCalendar) {
        recorder.recordExtension(history().policy());
        save(history().withExtension(), businessCalendar);
    }

    /**
     * Records expired pauses and limits. The row tracks what was recorded, so no leader repeats it.
     *
     * @return whether a pause has expired
     */
    boolean catchUp() {
        if (stored.orElseThrow().ended().isPresent()) {
            repository.clearNextEvent(number);
            return false;
        }
        SlaDates dates = stored.get().dates();
        SlaClockHistory history = history();
        if (history.pauseOpen() && !history.isPaused(now)) {
            recorder.recordPauseExpiry(history.pauses().getLast());
            history = history.withResume(history.pauses().getLast().until());
        }
        for (Limit limit : Limit.values()) {
            if (now.isAfter(dates.of(limit)) && !history.escalated().containsKey(limit)) {
                recorder.recordEscalation(limit, dates.of(limit));
                history = history.withEscalation(limit, now);
            }
        }
        if (!history.equals(history())) {
            repository.save(number, history, dates, false);
        }
        return history().pauseOpen() && !history.pauseOpen();
    }

    private SlaClockHistory history() {
        return stored.flatMap(StoredClock::history).orElseThrow();
    }

    private record Calculation(SlaDates dates, BusinessCalendar.Excerpt excerpt) {}

    private static Calculation calculate(SlaClockHistory history, BusinessCalendar businessCalendar) {
        Instant statutory = businessCalendar.deadline(history.from(), history.statutory(), history.pauses());
        Instant promised =
                businessCalendar.deadline(history.from(), history.policy().promised(), history.pauses());
        if (promised.isAfter(statutory)) { // possible around holidays if the limits use different kinds of day
            promised = statutory;
        }
        BusinessCalendar.Excerpt excerpt = businessCalendar.excerpt(history.from(), statutory);
        Instant atRisk = businessCalendar.startOfLastDays(
                history.from(), promised, history.policy().warning());
        return new Calculation(new SlaDates(promised, statutory, Optional.of(atRisk), excerpt.provisional()), excerpt);
    }

    private SlaDates save(SlaClockHistory history, BusinessCalendar businessCalendar) {
        Calculation calculation = calculate(history, businessCalendar);
        repository.save(
                number,
                history,
                calculation.dates(),
                stored.flatMap(StoredClock::history).isEmpty());
        recorder.recordDeadlines(calculation.dates(), calculation.excerpt());
        DueDateSynchronizer.synchronize(process(), calculation.dates());
        return calculation.dates();
    }

    private ExecutionEntity process() {
        return Context.getCommandContext().getExecutionManager().findExecutionById(rootId);
    }
}
