package org.chancery.engine.processmining;

import org.chancery.engine.ProcessMiningService;
import org.chancery.engine.StatisticsService;
import org.chancery.engine.module.ModuleContext;
import org.chancery.engine.module.ServiceExtension;
import org.chancery.engine.statistics.CrossShardStatisticsService;
import org.chancery.engine.statistics.DefaultStatisticsService;

/** Provides statistics and process mining. */
public final class ReportsModule implements ServiceExtension {

    @Override
    public String id() {
        return "reports";
    }

    @Override
    public void register(ModuleContext c) {
        c.services()
                .register(
                        StatisticsService.class,
                        new DefaultStatisticsService(c.transactions(), c.models(), c.clock()),
                        CrossShardStatisticsService.class);
        c.services()
                .register(
                        ProcessMiningService.class,
                        new DefaultProcessMiningService(
                                c.shard().name(), c.ledger(), c.decryptor(), c.transactions(), c.models()),
                        CrossShardProcessMiningService.class);
    }
}
