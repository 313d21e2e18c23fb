package org.chancery.features.reports.engine.processmining;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.spi.shard.CrossShardService;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.ProcessMiningService;

/** Reads the case histories of all running shards in sequence. */
public interface CrossShardProcessMiningService extends ProcessMiningService, CrossShardService {

    @Override
    default long count(Actor actor, Selection selection) {
        return shards().engines().stream()
                .mapToLong(shard -> shard.service(ProcessMiningService.class).count(actor, selection))
                .sum();
    }

    @Override
    default void forEachHistory(Actor actor, Selection selection, Predicate<CaseHistory> reader) {
        AtomicBoolean more = new AtomicBoolean(true);
        for (Engine shard : shards().engines()) {
            if (more.get()) {
                shard.service(ProcessMiningService.class).forEachHistory(actor, selection, history -> {
                    more.set(reader.test(history));
                    return more.get();
                });
            }
        }
    }

    @Override
    default Analysis analyse(Actor actor, Selection selection, LongPredicate shouldContinue) {
        return ProcessMiner.analyse(this, actor, selection, shouldContinue);
    }
}
