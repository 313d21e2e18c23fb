package org.chancery.engine.routing;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.Engine;
import org.chancery.engine.ProcessMiningService;
import org.chancery.engine.processmining.ProcessMiner;

/** Reads the case histories of all running shards in sequence. */
public record RoutingProcessMiningService(DefaultShardRegistry shards) implements ProcessMiningService {

    @Override
    public long count(Actor actor, Selection selection) {
        return shards.engines().stream()
                .mapToLong(shard -> shard.workbench().processMining().count(actor, selection))
                .sum();
    }

    @Override
    public void forEachHistory(Actor actor, Selection selection, Predicate<CaseHistory> reader) {
        AtomicBoolean more = new AtomicBoolean(true);
        for (Engine shard : shards.engines()) {
            if (more.get()) {
                shard.workbench().processMining().forEachHistory(actor, selection, history -> {
                    more.set(reader.test(history));
                    return more.get();
                });
            }
        }
    }

    @Override
    public Analysis analyse(Actor actor, Selection selection, LongPredicate shouldContinue) {
        return ProcessMiner.analyse(this, actor, selection, shouldContinue);
    }
}
