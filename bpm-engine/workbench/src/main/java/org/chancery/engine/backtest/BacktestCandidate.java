package org.chancery.engine.backtest;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.chancery.engine.api.workbench.BacktestService.Request;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.reevaluation.CaseRecordLocator;
import org.chancery.engine.reevaluation.RecordedTransition;
import org.chancery.engine.shard.ShardReplica;
import org.chancery.engine.spi.sql.Jdbc;

/** A case selected for a backtest, with its shard. */
record BacktestCandidate(ShardReplica shard, String number, String rootId, Instant submittedAt) {

    /** Selects the newest matching cases across the shards. */
    static List<BacktestCandidate> select(Request request, List<ShardReplica> shards) {
        String query = "select NUMBER_, ROOT_ID_, STARTED_AT_ from CH_CASE where SERVICE_ = ? and STARTED_AT_ >= ?"
                + (request.includeOpen() ? "" : " and ENDED_AT_ is not null")
                + " order by STARTED_AT_ desc, NUMBER_ desc limit ?";
        return shards.stream()
                .flatMap(shard -> shard
                        .read(connection -> CaseArchive.of(connection)
                                .query(projection -> Jdbc.query(
                                        projection,
                                        query,
                                        row -> new BacktestCandidate(
                                                shard,
                                                row.getString(1),
                                                row.getString(2),
                                                Instant.ofEpochMilli(row.getLong(3))),
                                        request.service(),
                                        request.since(),
                                        request.maxCases())))
                        .stream())
                .sorted(Comparator.comparing(BacktestCandidate::submittedAt)
                        .thenComparing(BacktestCandidate::number)
                        .reversed())
                .limit(request.maxCases())
                .toList();
    }

    List<RecordedTransition> readTransitions() {
        return shard.read(connection -> CaseRecordLocator.of(connection, number, rootId))
                .read(shard.ledger(), shard.privatePartReader());
    }
}
