package org.chancery.engine.operation;

import java.sql.Connection;
import java.time.Instant;
import java.util.Map;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.shard.OwnShard;

/**
 * Services that take no applications; the main shard says it for all. Operaton's own suspension of a definition would be
 * lifted by the next deployment, and would halt each job that running cases make from then on.
 */
public final class ServiceStops {

    private ServiceStops() {}

    /**
     * Before the transaction that files an application.
     *
     * @throws NotPermitted if the service takes none
     */
    public static void requireOpen(OwnShard shard, Transactions transactions, String service) {
        boolean stopped = shard.isMain()
                ? transactions.run(connection -> isStopped(connection, service))
                : shard.copies().main().read(connection -> isStopped(connection, service));
        if (stopped) {
            throw new NotPermitted("case.service-suspended", Map.of());
        }
    }

    static boolean isStopped(Connection connection, String service) {
        return !Sql.ask(connection, "select 1 from CH_SERVICE_STOP where SERVICE_ = ?", row -> true, service)
                .isEmpty();
    }

    static void set(Connection connection, Order order, String service, boolean stopped, Instant now) {
        if (Sql.ask(connection, "select 1 from ACT_RE_PROCDEF where KEY_ = ?", row -> true, service)
                .isEmpty()) {
            throw new NotFound("service", service);
        }
        if (isStopped(connection, service) == stopped) {
            throw new AlreadyDone(stopped ? "operation.suspended-already" : "operation.not-suspended", Map.of());
        }
        if (stopped) {
            Sql.change(connection, "insert into CH_SERVICE_STOP (SERVICE_, AT_) values (?, ?)", service, now);
        } else {
            Sql.change(connection, "delete from CH_SERVICE_STOP where SERVICE_ = ?", service);
        }
        order.tell(
                connection,
                new Transition(stopped ? "service-suspended" : "service-resumed", now).with("service", service));
    }
}
