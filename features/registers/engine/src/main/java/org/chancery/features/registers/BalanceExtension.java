package org.chancery.features.registers;

import java.math.BigDecimal;
import java.sql.Connection;
import java.util.List;
import org.chancery.engine.api.module.EngineModule;

/** A module that keeps money under the keys of a register. */
public interface BalanceExtension extends EngineModule {

    /** @param currency its ISO 4217 code */
    record Balance(BigDecimal amount, String currency) {}

    /** Returns the balances that the holder of an entry may see. Runs in a transaction of the main shard. */
    List<Balance> findBalances(Connection connection, String register, String key);
}
