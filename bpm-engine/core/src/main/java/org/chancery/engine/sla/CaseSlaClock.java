package org.chancery.engine.sla;

import java.sql.Connection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaPolicy.PauseReason;
import org.chancery.engine.api.sla.SlaService.Limit;
import org.chancery.engine.api.sla.SlaService.Pause;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.sla.SlaClockRepository.StoredClock;
import org.chancery.engine.sla.SlaEventRecorder.Cause;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/** A case's legal clock, locked for the current transaction. Updates its rows, record and process together. */
public final class CaseSlaClock {

    /** Leaves room for one pause of each other reason within the limit that verifiers accept. */
    private static final int MAX_AUTOMATIC_PAUSES = 20;

    private final Connection connection;
    private final SlaClockRepository repository;
    private final SlaEventRecorder recorder;
    private final String number;
    private final String rootId;
    private final Instant now;
    private Optional<StoredClock> stored;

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
        clearStop();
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
        clearStop();
        new CaseRepository(connection).updateDeadlines(number, promised, statutory);
        recorder.transitions().recordDeadlines(promised, statutory);
    }

    /** Stops the clock because the case is decided. Its remaining steps can no longer make it late. */
    public void stop(Optional<BusinessCalendar> businessCalendar) {
        if (!isRunning() || !followsCase()) {
            return;
        }
        if (stored.flatMap(StoredClock::history)
                .filter(history -> history.isPaused(now))
                .isPresent()) {
            resume(businessCalendar.orElseThrow(), Cause.CASE);
            stored = repository.find(number);
        }
        close();
        repository.markStopped(number, Optional.of(now));
        recorder.recordStop();
    }

    private void clearStop() {
        if (stored.isPresent() && !isRunning()) {
            repository.markStopped(number, Optional.empty());
        }
    }

    /**
     * Pauses the clock because the office now waits for the applicant or a party, if the service allows that.
     *
     * @return the latest end of the new pause
     */
    public Optional<Instant> pauseForApplicant(Optional<BusinessCalendar> businessCalendar) {
        boolean allowed = isRunning()
                && !now.isAfter(stored.orElseThrow().dates().statutory())
                && stored.flatMap(StoredClock::history)
                        .filter(history -> history.policy().grounds().containsKey(PauseReason.SUPPLEMENT))
                        .filter(history ->
                                !history.isPaused(now) && history.pauses().size() < MAX_AUTOMATIC_PAUSES)
                        .isPresent();
        return allowed && followsCase()
                ? Optional.of(pause(PauseReason.SUPPLEMENT, businessCalendar.orElseThrow(), Cause.CASE))
                : Optional.empty();
    }

    /** Ends a pause for the applicant's answer, also one that a clerk has started. */
    public void resumeAfterAnswer(Optional<BusinessCalendar> businessCalendar) {
        boolean waiting = isRunning()
                && stored.flatMap(StoredClock::history)
                        .filter(history -> history.isPaused(now)
                                && history.pauses().getLast().reason() == PauseReason.SUPPLEMENT)
                        .isPresent();
        if (waiting && followsCase()) {
            resume(businessCalendar.orElseThrow(), Cause.CASE);
        }
    }

    private boolean isRunning() {
        return stored.filter(clock -> clock.ended().isEmpty()).isPresent();
    }

    /** The clocks of packs in the format of release 1.0.0 change only by hand, as do all until every node is upgraded. */
    private boolean followsCase() {
        return EngineTransaction.of(connection).findPackFormat(process().getProcessDefinitionId())
                        > PackManifest.FIRST_FORMAT
                && ActiveSchemaVersion.of(connection, SchemaModules.CORE) > SchemaVersions.FIRST;
    }

    /** Closes the clock and any active pause when the case ends. */
    public void close() {
        if (!isRunning()) {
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
        if (isRunning() && stored.orElseThrow().dates().isLate(now)) {
            repository.markClosedLate(number, now);
        }
    }

    /** @return the latest end of the pause */
    Instant pause(PauseReason reason, BusinessCalendar businessCalendar, Cause cause) {
        SlaClockHistory history = history();
        Pause pause = new Pause(
                reason,
                now,
                businessCalendar.deadline(now, history.policy().grounds().get(reason), List.of()));
        recorder.recordPause(pause, cause);
        save(history.withPause(pause), businessCalendar);
        return pause.until();
    }

    void resume(BusinessCalendar businessCalendar, Cause cause) {
        SlaClockHistory resumed = history().withResume(now);
        recorder.recordResume(resumed.pauses().getLast(), cause);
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
