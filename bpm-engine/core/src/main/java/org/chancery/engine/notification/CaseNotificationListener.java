package org.chancery.engine.notification;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Date;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.notification.NotificationService.Kind;
import org.chancery.engine.notification.NotificationRepository.NotifiedState;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.interceptor.CommandContextListener;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * Creates a case's notification at the end of a transaction. However often the status and dates changed, the applicant
 * gets one notification of the final state, and only if it differs from the previous one.
 */
record CaseNotificationListener(String caseNumber, boolean submitted, InstantSource clock)
        implements CommandContextListener {

    @Override
    public void onCommandContextClose(CommandContext context) {
        Connection connection = CommandTransactionRunner.connection(context);
        NotificationRepository notifications = new NotificationRepository(connection);
        Optional<Instant> paused = notifications.lockCase(caseNumber);
        CaseEntity file =
                new CaseRepository(connection).findByNumber(caseNumber).orElseThrow();
        if (file.isExOfficio()) {
            return; // there is no applicant to notify
        }
        NotifiedState last = notifications.findLatest(caseNumber);
        Instant now = clock.instant();
        detectChange(file, paused.isPresent(), last).ifPresent(kind -> {
            Optional<Instant> due = switch (kind) {
                case ASKED -> applicantDueDate(context, file);
                case CLOSED -> Optional.empty();
                default -> paused.isPresent() ? Optional.empty() : officeDueDate(file, now);
            };
            notifications.add(file, last.next(kind, file, paused), now, due);
            if (kind == Kind.DECIDED || kind == Kind.CLOSED) {
                new PartyRepository(connection)
                        .findJoined(caseNumber)
                        .values()
                        .forEach(party -> notifications.addForParty(file, party, kind, now, Optional.empty()));
            }
        });
    }

    private Optional<Kind> detectChange(CaseEntity file, boolean paused, NotifiedState last) {
        if (file.endedAt().isPresent()) {
            return Optional.of(Kind.CLOSED).filter(kind -> kind != last.kind());
        }
        if (file.status() != last.status()) {
            return Optional.of(
                    switch (file.status()) {
                        case OPEN -> Kind.CONTINUED;
                        case SUPPLEMENT_ASKED -> Kind.ASKED;
                        default -> Kind.DECIDED;
                    });
        }
        if (submitted && last.number() == 0) {
            return Optional.of(Kind.RECEIVED);
        }
        if (file.status() == Status.SUPPLEMENT_ASKED) {
            return Optional.empty(); // clock changes are reported once the case is back with the office
        }
        if (paused != last.paused().isPresent()) {
            return Optional.of(paused ? Kind.PAUSED : Kind.RESUMED);
        }
        return Optional.of(Kind.RESCHEDULED).filter(kind -> !paused && !last.hasDatesOf(file));
    }

    /** Returns the office's next deadline. */
    static Optional<Instant> officeDueDate(CaseEntity file, Instant now) {
        return Stream.concat(file.promisedAt().stream(), file.statutoryAt().stream())
                .filter(date -> !date.isBefore(now))
                .findFirst();
    }

    /** Returns the due date of the applicant's task created in this transaction, which is not flushed yet. */
    private static Optional<Instant> applicantDueDate(CommandContext context, CaseEntity file) {
        return context.getDbEntityManager().getCachedEntitiesByType(TaskEntity.class).stream()
                .filter(task -> !task.isDeleted() && file.applicant().equals(task.getAssignee()))
                .filter(task -> file.rootId().equals(task.getExecution().getRootProcessInstanceId()))
                .flatMap(task -> Stream.ofNullable(task.getDueDate()))
                .map(Date::toInstant)
                .min(Comparator.naturalOrder());
    }

    @Override
    public void onCommandFailed(CommandContext context, Throwable failure) {
        // nothing changed, so there is nothing to notify
    }
}
