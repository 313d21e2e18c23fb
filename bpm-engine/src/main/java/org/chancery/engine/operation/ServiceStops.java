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
 * Tracks the services that accept no applications; the main shard is authoritative. Operaton's definition suspension is
 * not used: the next deployment would lift it, and it would suspend new jobs of running cases.
 */
public final class ServiceStops {

    private ServiceStops() {}

    /**
     * Must be called before the transaction that submits an application.
     *
     * @throws NotPermitted if the service is suspended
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
