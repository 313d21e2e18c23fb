package org.chancery.engine.backtest;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.chancery.engine.Backtests.Order;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.shard.ShardCopy;

/** A case selected for a backtest, with its shard. */
record Filed(ShardCopy shard, String number, String rootId, Instant at) {

    /** Selects the newest matching cases across the shards. */
    static List<Filed> asOrdered(Order order, List<ShardCopy> shards) {
        String question = "select NUMBER_, ROOT_ID_, STARTED_AT_ from CH_CASE where SERVICE_ = ? and STARTED_AT_ >= ?"
                + (order.open() ? "" : " and ENDED_AT_ is not null")
                + " order by STARTED_AT_ desc, NUMBER_ desc limit ?";
        return shards.stream()
                .flatMap(shard -> shard
                        .read(connection -> Sql.ask(
                                connection,
                                question,
                                row -> new Filed(
                                        shard,
                                        row.getString(1),
                                        row.getString(2),
                                        Instant.ofEpochMilli(row.getLong(3))),
                                order.service(),
                                order.since(),
                                order.most()))
                        .stream())
                .sorted(Comparator.comparing(Filed::at)
                        .thenComparing(Filed::number)
                        .reversed())
                .limit(order.most())
                .toList();
    }

    List<Told> read() {
        return shard.read(connection -> CaseRecords.of(connection, number, rootId))
                .read(shard.ledger(), shard.opening());
    }
}
