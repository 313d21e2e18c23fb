package org.chancery.engine.citycases;

import java.util.Set;
import org.chancery.engine.AlertService;
import org.chancery.engine.CityCaseService;
import org.chancery.engine.DeviceService;
import org.chancery.engine.HouseholdService;
import org.chancery.engine.alert.DefaultAlertService;
import org.chancery.engine.cases.PublicReasonValidator;
import org.chancery.engine.device.DefaultDeviceService;
import org.chancery.engine.household.DefaultHouseholdService;
import org.chancery.engine.module.ModuleContext;
import org.chancery.engine.module.ServiceExtension;

/** Provides the services that the city twin uses: devices, alerts, households and the cases that it opens. */
public final class CityModule implements ServiceExtension {

    @Override
    public String id() {
        return "city";
    }

    @Override
    public void register(ModuleContext c) {
        CityCaseService cases = new DefaultCityCaseService(
                c.config(),
                c.shard(),
                c.engine(),
                c.transactions(),
                c.keys(),
                c.models(),
                PublicReasonValidator::validateFormat);
        var alerts = new DefaultAlertService(c.transactions(), cases, PublicReasonValidator::validateFormat, c.clock());
        var households = new DefaultHouseholdService(c.transactions(), c.keys(), c.ledger(), c.decryptor(), c.clock());
        c.services().register(CityCaseService.class, cases, CrossShardCityCaseService.class);
        c.services().register(DeviceService.class, new DefaultDeviceService(c.transactions(), c.keys(), c.clock()));
        c.services().register(AlertService.class, alerts);
        c.services().register(HouseholdService.class, households);
        if (c.shard().isMain()) {
            c.leaderTasks().add(alerts::escalateOverdue);
            c.leaderTasks().add(households::finishErasures);
        }
    }

    @Override
    public Set<String> caseEventTypes() {
        return Set.of("twin-read", "alert-case-opened");
    }
}
