package org.chancery.engine.casework;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Duties;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Limits;
import org.chancery.engine.Notices;
import org.chancery.engine.Operations;
import org.chancery.engine.Papers;
import org.chancery.engine.Ratings;
import org.chancery.engine.Seals;
import org.chancery.engine.Statistics;
import org.chancery.engine.Workplace;
import org.chancery.engine.casefile.PlainFailures;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.deadline.DeadlineDesk;
import org.chancery.engine.deadline.Escalation;
import org.chancery.engine.duty.DutyDesk;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.inbox.InboxDesk;
import org.chancery.engine.login.LoginDesk;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.notice.Courier;
import org.chancery.engine.notice.MissedDates;
import org.chancery.engine.notice.NoticeDesk;
import org.chancery.engine.operation.ClearText;
import org.chancery.engine.operation.Deviations;
import org.chancery.engine.operation.OperationDesk;
import org.chancery.engine.papers.PaperDesk;
import org.chancery.engine.rating.FollowUps;
import org.chancery.engine.rating.RatedCases;
import org.chancery.engine.rating.RatingDesk;
import org.chancery.engine.rights.CaseRights;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.statistics.StatisticsDesk;
import org.chancery.engine.task.TaskDesk;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.ProcessEngine;

/**
 * Creates the {@link Workplace} for one engine.
 *
 * @param rounds collects the services' background tasks, which run on the leader
 */
record WorkplaceDesks(
        EngineConfig config,
        OwnShard shard,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> opening,
        PersonKeys keys,
        ProcessEngine engine,
        Transactions transactions,
        DeployedModels models,
        CaseRights rights,
        CaseDesk cases,
        TaskDesk tasks,
        ReadAhead readAhead,
        Seals seals,
        List<Runnable> rounds) {

    Workplace open() {
        InboxDesk inboxes = inboxes();
        return new Workplace(
                        inboxes,
                        papers(),
                        deadlines(inboxes),
                        duties(),
                        operations(),
                        statistics(),
                        notices(),
                        ratings(),
                        new LoginDesk(transactions, keys, config.clock()))
                .behind(PlainFailures::of);
    }

    private InboxDesk inboxes() {
        InboxDesk desk = new InboxDesk(
                engine, transactions, ledger, keys, models.files(), tasks, duties(), rights, config.clock());
        readAhead.add(desk::prepare);
        return desk;
    }

    private Papers papers() {
        return new PaperDesk(config, ledger, opening, keys, transactions, models, rights, tasks);
    }

    private Deadlines deadlines(InboxDesk inboxes) {
        rounds.add(new Escalation(transactions, config.clock()));
        return new DeadlineDesk(
                transactions, rights, models.files(), config.counting(), inboxes::ahead, config.clock());
    }

    private Duties duties() {
        return new DutyDesk(transactions, shard, tasks, models, config.clock());
    }

    private Operations operations() {
        PublicGround grounds = new PublicGround(keys);
        ClearText clear = (connection, files, text) -> {
            files.forEach(file -> grounds.of(connection, file, text));
            return PublicGround.inForm(text);
        };
        OperationDesk desk = new OperationDesk(
                config, shard, engine, transactions, models.files(), keys, clear, new Deviations(seals, cases));
        rounds.add(desk.round());
        return desk;
    }

    private Statistics statistics() {
        return new StatisticsDesk(transactions, models, config.clock());
    }

    private Notices notices() {
        rounds.add(new MissedDates(transactions, config.clock()));
        config.channels().forEach(way -> rounds.add(new Courier(way, transactions, models, keys, config.clock())));
        return new NoticeDesk(transactions, keys, config.channels(), config.clock());
    }

    private Ratings ratings() {
        FollowUps followUps = new FollowUps(engine.getRuntimeService(), models, keys, shard, config.clock());
        RatedCases rated = new RatedCases(tasks, cases::fromOutside);
        return new RatingDesk(transactions, followUps, rated, keys, shard, config.clock());
    }
}
