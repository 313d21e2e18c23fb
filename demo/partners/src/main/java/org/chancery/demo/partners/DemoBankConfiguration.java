package org.chancery.demo.partners;

import java.time.Clock;
import java.util.Optional;
import org.chancery.audit.FinalityProver;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.accounts.BankScheduler;
import org.chancery.features.accounts.FallbackBankProvider;
import org.chancery.features.accounts.SimulatedBankService;
import org.chancery.features.accounts.bank.OrderVerifier;
import org.chancery.features.accounts.bank.SimulatedBank;
import org.chancery.startup.DataDirectory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;

/** Connects a standalone demo to the simulated bank. The nodes of a cluster could not share its state. */
@AutoConfiguration
@Profile("demo")
@ConditionalOnBean(BankScheduler.class)
class DemoBankConfiguration {

    @Bean
    FallbackBankProvider simulatedBank(Engine engine, DataDirectory data, Clock clock) {
        return () -> {
            if (engine.ledger().messaging().isPresent()) {
                return Optional.empty();
            }
            SimulatedBank bank = new SimulatedBank(
                    clock,
                    order -> FinalityProver.findPolicy(engine.ledger())
                            .filter(policy -> new OrderVerifier(policy).test(order))
                            .isPresent(),
                    Optional.of(data.path().resolve("simulated-bank.json")));
            engine.register(SimulatedBankService.class, shard -> () -> bank);
            return Optional.of(bank);
        };
    }
}
