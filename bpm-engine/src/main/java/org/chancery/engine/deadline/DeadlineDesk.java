package org.chancery.engine.deadline;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import org.chancery.engine.Actor;
import org.chancery.engine.Counting;
import org.chancery.engine.Deadlines;
import org.chancery.engine.EngineException;
import org.chancery.engine.Limits;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.notice.Herald;
import org.chancery.engine.rights.CaseRights;

/**
 * Implements the SLA service.
 *
 * @param counting empty if no service on this node starts clocks
 * @param ahead returns the number of tasks ahead in the queue, given a task id and its department
 */
public record DeadlineDesk(
        Transactions transactions,
        CaseRights rights,
        DeployedFiles files,
        Optional<Counting> counting,
        ToIntBiFunction<String, String> ahead,
        InstantSource clock)
        implements Deadlines {

    @Override
    public Optional<Standing> standing(Actor actor, String caseNumber) {
        return transactions.run(connection -> standings(connection).of(actor, seen(connection, actor, caseNumber)));
    }

    @Override
    public Optional<Waiting> waiting(Actor actor, String caseNumber) {
        return transactions
                .run(connection -> Optional.of(seen(connection, actor, caseNumber))
                        .filter(file -> file.endedAt().isEmpty())
                        .map(file -> new Waits(connection, files, ahead).of(actor, file)))
                .map(Supplier::get);
    }

    @Override
    public void pause(Actor actor, String caseNumber, Limits.Ground ground) {
        act(actor, caseNumber, may -> may.againstPausing(ground), (own, days) -> own.pause(ground, days));
    }

    @Override
    public void resume(Actor actor, String caseNumber) {
        act(actor, caseNumber, ClockRights::againstResuming, CaseClock::resume);
    }

    @Override
    public void extend(Actor actor, String caseNumber) {
        act(actor, caseNumber, ClockRights::againstExtending, CaseClock::extend);
    }

    private void act(
            Actor actor,
            String number,
            Function<ClockRights, Optional<EngineException>> against,
            BiConsumer<CaseClock, Counting> act) {
        Acting.as(
                actor,
                () -> transactions.runInTurn(connection -> {
                    CaseFile file = seen(connection, actor, number);
                    CaseClock own = new CaseClock(connection, number, file.rootId(), clock.instant());
                    against.apply(ClockRights.of(connection, actor, file, own.kept(), own.now()))
                            .ifPresent(refusal -> {
                                throw refusal;
                            });
                    act.accept(own, counting.orElseThrow());
                    Herald.ofChange(number, clock);
                    return number;
                }));
    }

    @Override
    public Page list(Actor supervisor, Watch watch, int offset, int limit) {
        if (!supervisor.is(Actor.Role.SUPERVISOR)) {
            throw new EngineException.NotPermitted("clock.supervisors-only", Map.of());
        }
        return transactions.run(
                connection -> new WatchLists(connection, standings(connection)).of(supervisor, watch, offset, limit));
    }

    private Standings standings(Connection connection) {
        return new Standings(connection, counting, clock.instant());
    }

    private CaseFile seen(Connection connection, Actor actor, String number) {
        CaseTable cases = new CaseTable(connection);
        return cases.byNumber(number)
                .filter(file -> rights.sight(actor, file, cases).isPresent())
                .orElseThrow(() -> new EngineException.NotFound("case", number));
    }
}
