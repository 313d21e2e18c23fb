package org.chancery.engine.sla;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy.Days;
import org.chancery.engine.api.sla.SlaService.SlaStatus;
import org.chancery.engine.api.sla.SlaService.State;
import org.chancery.engine.sla.SlaClockRepository.StoredClock;
import org.chancery.engine.spi.cases.CaseEntity;

/** Computes the deadline status of cases at a given time. */
record SlaStatusReader(Connection connection, Optional<BusinessCalendar> calendar, Instant now) {

    Optional<SlaStatus> read(Actor actor, CaseEntity caseEntity) {
        return new SlaClockRepository(connection).find(caseEntity.number()).map(stored -> {
            SlaDates dates = stored.dates();
            Instant at = stored.ended().orElse(now);
            Optional<SlaClockHistory> history = stored.history();
            return new SlaStatus(
                    state(stored),
                    dates.promised(),
                    dates.statutory(),
                    at.isAfter(dates.promised()),
                    at.isAfter(dates.statutory()),
                    history.filter(running -> stored.ended().isEmpty())
                            .flatMap(running -> remainingDays(running, dates)),
                    history.map(SlaClockHistory::policy),
                    history.map(SlaClockHistory::pauses).orElse(List.of()),
                    history.filter(SlaClockHistory::extended).isPresent(),
                    dates.provisional(),
                    history.map(SlaClockHistory::escalated).orElse(Map.of()),
                    SlaPermissions.of(connection, actor, caseEntity, Optional.of(stored), now)
                            .allowedActions());
        });
    }

    private State state(StoredClock stored) {
        SlaDates dates = stored.dates();
        if (stored.ended().isPresent()) {
            return stored.closedLate().isPresent()
                            || dates.isLate(stored.ended().get())
                    ? State.CLOSED_LATE
                    : State.CLOSED;
        }
        if (stored.history().filter(history -> history.isPaused(now)).isPresent()) {
            return State.PAUSED;
        }
        if (dates.isLate(now)) {
            return State.LATE;
        }
        return dates.atRisk().filter(from -> !now.isBefore(from)).isPresent() ? State.AT_RISK : State.ON_TIME;
    }

    private Optional<Days> remainingDays(SlaClockHistory history, SlaDates dates) {
        if (calendar.isEmpty() || now.isAfter(dates.statutory())) {
            return Optional.empty();
        }
        boolean promise = !now.isAfter(dates.promised()) && dates.promised().isBefore(dates.statutory());
        Days limit = promise ? history.policy().promised() : history.statutory();
        int remaining = calendar.get().remainingDays(history.from(), limit, history.pauses(), now);
        return remaining == 0 ? Optional.empty() : Optional.of(new Days(remaining, limit.kind()));
    }
}
