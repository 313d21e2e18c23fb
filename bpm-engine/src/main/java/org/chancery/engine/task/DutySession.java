package org.chancery.engine.task;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.InterventionGuard;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.shard.OwnShard;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.impl.persistence.entity.ExternalTaskEntity;

/** What duties need within one command of the engine, from whichever way in it came; it lives as long as the command. */
public final class DutySession implements InterventionGuard {

    private final OwnShard shard;
    private final InstantSource clock;

    /** Read once: a substitution that ends in the middle of an act would leave it half permitted. */
    final Map<Actor, Standing> standings = new HashMap<>();

    /** By task id: the seat of somebody else in which it was acted on. */
    final Map<String, Seat> stoodIn = new HashMap<>();

    /** Ids of the executions on whose external task a worker reports. */
    final Set<String> reported = new HashSet<>();

    private DutySession(OwnShard shard, InstantSource clock) {
        this.shard = shard;
        this.clock = clock;
    }

    /** To be added to the engine's configuration. */
    public static SessionFactory factory(OwnShard shard, InstantSource clock) {
        return new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return InterventionGuard.class;
            }

            @Override
            public Session openSession() {
                return new DutySession(shard, clock);
            }
        };
    }

    static DutySession current() {
        return (DutySession) Context.getCommandContext().getSession(InterventionGuard.class);
    }

    static Connection connection() {
        return Transactions.connection(Context.getCommandContext());
    }

    /**
     * Asks the tables of the organisation, from within a transaction of any shard.
     *
     * @param own that transaction's connection
     */
    public static <T> T organisation(Connection own, Function<Connection, T> question) {
        OwnShard shard = current().shard;
        return shard.isMain() ? question.apply(own) : shard.copies().main().read(question);
    }

    Instant now() {
        return clock.instant();
    }

    @Override
    public void intervenes(ExecutionEntity process) {
        new FourEyes(process).intervened();
    }

    @Override
    public void works(ExternalTaskEntity task) {
        Acting.current().ifPresent(actor -> WorkerRights.of(actor).require(task));
        reported.add(task.getExecutionId());
    }

    @Override
    public void flush() {
        // it writes nothing of its own
    }

    @Override
    public void close() {
        // it holds nothing that has to be given back
    }
}
