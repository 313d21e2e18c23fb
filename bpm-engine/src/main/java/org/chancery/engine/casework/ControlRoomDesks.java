package org.chancery.engine.casework;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.Alerts;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Devices;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Households;
import org.chancery.engine.alert.AlertDesk;
import org.chancery.engine.casefile.PlainFailures;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.device.DeviceDesk;
import org.chancery.engine.dispatch.DispatchDesk;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.household.HouseholdDesk;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.shard.OwnShard;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.ProcessEngine;

/**
 * Creates the {@link ControlRoom} for one engine.
 *
 * @param rounds collects the services' background tasks, which run on the leader
 */
record ControlRoomDesks(
        EngineConfig config,
        OwnShard shard,
        Ledger ledger,
        Function<Leaf, Optional<PrivatePart>> opening,
        PersonKeys keys,
        ProcessEngine engine,
        Transactions transactions,
        DeployedModels models,
        CaseDesk cases,
        List<Runnable> rounds) {

    ControlRoom open() {
        Dispatch dispatch = dispatch();
        return new ControlRoom(devices(), alerts(dispatch), dispatch, households()).behind(PlainFailures::of);
    }

    private Devices devices() {
        return new DeviceDesk(transactions, keys, config.clock());
    }

    private Households households() {
        HouseholdDesk desk = new HouseholdDesk(transactions, keys, ledger, opening, config.clock());
        if (shard.isMain()) {
            rounds.add(desk::finishErasures);
        }
        return desk;
    }

    private Alerts alerts(Dispatch dispatch) {
        AlertDesk desk = new AlertDesk(transactions, dispatch, PublicGround::inForm, config.clock());
        if (shard.isMain()) {
            rounds.add(desk::escalateOverdue);
        }
        return desk;
    }

    private Dispatch dispatch() {
        return new DispatchDesk(config, shard, engine, transactions, keys, models, PublicGround::inForm);
    }
}
