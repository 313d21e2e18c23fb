package org.chancery.features.reports;

import java.util.List;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.features.reports.api.ProcessMiningService;
import org.chancery.features.reports.api.StatisticsService;
import org.chancery.features.reports.engine.processmining.CrossShardProcessMiningService;
import org.chancery.features.reports.engine.processmining.DefaultProcessMiningService;
import org.chancery.features.reports.engine.statistics.CrossShardStatisticsService;
import org.chancery.features.reports.engine.statistics.DefaultStatisticsService;

/** Provides statistics and process mining. */
public final class ReportsModule implements ServiceExtension {

    @Override
    public String id() {
        return "reports";
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.reports.messages");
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
                                c.shard().name(), c.ledger(), c::parse, c.transactions(), c.models()),
                        CrossShardProcessMiningService.class);
    }
}
