package org.chancery.engine.notice;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Date;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Notices.Kind;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.notice.NoticeTable.Told;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.CommandContext;
import org.operaton.bpm.engine.impl.interceptor.CommandContextListener;
import org.operaton.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * Creates a case's notification at the end of a transaction. However often the status and dates changed, the applicant
 * gets one notification of the final state, and only if it differs from the previous one.
 */
public record Herald(String caseNumber, boolean filed, InstantSource clock) implements CommandContextListener {

    /** Registers a listener for the transaction that starts this case. */
    public static void ofFiling(String caseNumber, InstantSource clock) {
        Context.getCommandContext().registerCommandContextListener(new Herald(caseNumber, true, clock));
    }

    /** Registers a listener for a transaction that may change the public state of this case. */
    public static void ofChange(String caseNumber, InstantSource clock) {
        Context.getCommandContext().registerCommandContextListener(new Herald(caseNumber, false, clock));
    }

    @Override
    public void onCommandContextClose(CommandContext context) {
        Connection connection = Transactions.connection(context);
        NoticeTable notices = new NoticeTable(connection);
        Optional<Instant> paused = notices.hold(caseNumber);
        CaseFile file = new CaseTable(connection).byNumber(caseNumber).orElseThrow();
        if (file.isExOfficio()) {
            return; // there is no applicant to notify
        }
        Told last = notices.last(caseNumber);
        Instant now = clock.instant();
        news(file, paused.isPresent(), last).ifPresent(kind -> {
            Optional<Instant> due = switch (kind) {
                case ASKED -> applicantsDate(context, file);
                case CLOSED -> Optional.empty();
                default -> paused.isPresent() ? Optional.empty() : officesDate(file, now);
            };
            notices.add(file, last.next(kind, file, paused), now, due);
        });
    }

    private Optional<Kind> news(CaseFile file, boolean paused, Told last) {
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
        if (filed && last.number() == 0) {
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
    static Optional<Instant> officesDate(CaseFile file, Instant now) {
        return Stream.concat(file.promisedAt().stream(), file.statutoryAt().stream())
                .filter(date -> !date.isBefore(now))
                .findFirst();
    }

    /** Returns the due date of the applicant's task created in this transaction, which is not flushed yet. */
    private static Optional<Instant> applicantsDate(CommandContext context, CaseFile file) {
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
