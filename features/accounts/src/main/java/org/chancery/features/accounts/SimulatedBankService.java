package org.chancery.features.accounts;

import org.chancery.engine.api.Permission;
import org.chancery.features.accounts.bank.SimulatedBank;

/** Gives access to the simulated bank. Only sandboxes and demo nodes have this service. */
public interface SimulatedBankService {

    @Permission(Permission.Check.NODE)
    SimulatedBank bank();
}
