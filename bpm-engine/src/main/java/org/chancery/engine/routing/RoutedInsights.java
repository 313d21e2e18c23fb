package org.chancery.engine.routing;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseHistory;
import org.chancery.engine.Engine;
import org.chancery.engine.Insights;
import org.chancery.engine.insight.Mining;

/** Reads the case histories of all running shards in sequence. */
public record RoutedInsights(RunningShards shards) implements Insights {

    @Override
    public long count(Actor actor, Selection selection) {
        return shards.engines().stream()
                .mapToLong(shard -> shard.workbench().insights().count(actor, selection))
                .sum();
    }

    @Override
    public void histories(Actor actor, Selection selection, Predicate<CaseHistory> reader) {
        AtomicBoolean wanted = new AtomicBoolean(true);
        for (Engine shard : shards.engines()) {
            if (wanted.get()) {
                shard.workbench().insights().histories(actor, selection, history -> {
                    wanted.set(reader.test(history));
                    return wanted.get();
                });
            }
        }
    }

    @Override
    public Analysis analyse(Actor actor, Selection selection, LongPredicate goesOn) {
        return Mining.of(this, actor, selection, goesOn);
    }
}
