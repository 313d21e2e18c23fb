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

/** The task authorisation state of one engine command, from any entry point. */
public final class DutySession implements InterventionGuard {

    private final OwnShard shard;
    private final InstantSource clock;

    /** Cached, so that a substitution cannot expire in the middle of a command. */
    final Map<Actor, Standing> standings = new HashMap<>();

    /** By task id, the work scope in which the actor substituted for another person. */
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
     * Queries the organisation tables from a transaction in any shard.
     *
     * @param own the connection of that transaction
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
        // nothing to flush
    }

    @Override
    public void close() {
        // nothing to release
    }
}
