package org.chancery.engine.sla;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.sla.SlaEventRecorder.Cause;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.sql.TransactionRunner;

/**
 * Implements the SLA service.
 *
 * @param calendar empty if no service on this node starts clocks
 * @param queuePosition returns the number of tasks ahead in the queue, given a task id and its department
 */
public record DefaultSlaService(
        TransactionRunner transactions,
        CaseAccessPolicy rights,
        DeploymentResourceCache files,
        Optional<BusinessCalendar> calendar,
        ToIntBiFunction<String, String> queuePosition,
        InstantSource clock)
        implements SlaService {

    @Override
    public Optional<SlaStatus> status(Actor actor, String caseNumber) {
        return transactions.run(
                connection -> statusReader(connection).read(actor, requireVisible(connection, actor, caseNumber)));
    }

    @Override
    public Optional<WaitState> waitState(Actor actor, String caseNumber) {
        return transactions
                .run(connection -> Optional.of(requireVisible(connection, actor, caseNumber))
                        .filter(caseEntity -> caseEntity.endedAt().isEmpty())
                        .map(caseEntity ->
                                new WaitStateReader(connection, files, queuePosition).read(actor, caseEntity)))
                .map(Supplier::get);
    }

    @Override
    public void pause(Actor actor, String caseNumber, SlaPolicy.PauseReason reason) {
        execute(
                actor,
                caseNumber,
                permissions -> permissions.checkPause(reason),
                (caseClock, businessCalendar) -> caseClock.pause(reason, businessCalendar, Cause.STAFF));
    }

    @Override
    public void resume(Actor actor, String caseNumber) {
        execute(
                actor,
                caseNumber,
                SlaPermissions::checkResume,
                (caseClock, businessCalendar) -> caseClock.resume(businessCalendar, Cause.STAFF));
    }

    @Override
    public void extend(Actor actor, String caseNumber) {
        execute(actor, caseNumber, SlaPermissions::checkExtend, CaseSlaClock::extend);
    }

    private void execute(
            Actor actor,
            String number,
            Function<SlaPermissions, Optional<EngineException>> check,
            BiConsumer<CaseSlaClock, BusinessCalendar> command) {
        transactions.executeWithRetry(actor, connection -> {
            CaseEntity caseEntity = requireVisible(connection, actor, number);
            CaseSlaClock caseClock = new CaseSlaClock(connection, number, caseEntity.rootId(), clock.instant());
            check.apply(SlaPermissions.of(connection, actor, caseEntity, caseClock.stored(), caseClock.now()))
                    .ifPresent(rejection -> {
                        throw rejection;
                    });
            command.accept(caseClock, calendar.orElseThrow());
            CaseExtension.installed().forEach(module -> module.onCaseChanged(number, clock));
        });
    }

    @Override
    public Page list(Actor supervisor, Watchlist watchlist, int offset, int limit) {
        return transactions.run(connection ->
                new SlaWatchlistQuery(connection, statusReader(connection)).page(supervisor, watchlist, offset, limit));
    }

    private SlaStatusReader statusReader(Connection connection) {
        return new SlaStatusReader(connection, calendar, clock.instant());
    }

    private CaseEntity requireVisible(Connection connection, Actor actor, String number) {
        CaseRepository cases = new CaseRepository(connection);
        return cases.findByNumber(number)
                .filter(caseEntity ->
                        rights.visibility(actor, caseEntity, cases).isPresent())
                .orElseThrow(() -> new EngineException.NotFound("case", number));
    }
}
