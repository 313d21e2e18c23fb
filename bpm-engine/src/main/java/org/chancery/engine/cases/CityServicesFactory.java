package org.chancery.engine.cases;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.AlertService;
import org.chancery.engine.CityCaseService;
import org.chancery.engine.CityServices;
import org.chancery.engine.DeviceService;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.HouseholdService;
import org.chancery.engine.alert.DefaultAlertService;
import org.chancery.engine.citycases.DefaultCityCaseService;
import org.chancery.engine.device.DefaultDeviceService;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.household.DefaultHouseholdService;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.persistence.ExceptionTranslator;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.shard.ShardContext;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;

/**
 * Creates the {@link CityServices} for one engine.
 *
 * @param leaderTasks collects the services' background tasks, which run on the leader
 */
record CityServicesFactory(
        EngineConfig config,
        ShardContext shard,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> decryptor,
        SubjectKeyStore keys,
        ProcessEngine engine,
        TransactionRunner transactions,
        DefaultModelService models,
        DefaultCaseService cases,
        List<Runnable> leaderTasks) {

    CityServices create() {
        CityCaseService cityCases = cityCases();
        return new CityServices(devices(), alerts(cityCases), cityCases, households())
                .decorate(ExceptionTranslator::wrap);
    }

    private DeviceService devices() {
        return new DefaultDeviceService(transactions, keys, config.clock());
    }

    private HouseholdService households() {
        DefaultHouseholdService service =
                new DefaultHouseholdService(transactions, keys, ledger, decryptor, config.clock());
        if (shard.isMain()) {
            leaderTasks.add(service::finishErasures);
        }
        return service;
    }

    private AlertService alerts(CityCaseService cityCases) {
        DefaultAlertService service =
                new DefaultAlertService(transactions, cityCases, PublicReasonValidator::validateFormat, config.clock());
        if (shard.isMain()) {
            leaderTasks.add(service::escalateOverdue);
        }
        return service;
    }

    private CityCaseService cityCases() {
        return new DefaultCityCaseService(
                config, shard, engine, transactions, keys, models, PublicReasonValidator::validateFormat);
    }
}
