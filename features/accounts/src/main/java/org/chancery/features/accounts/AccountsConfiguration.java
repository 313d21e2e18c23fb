package org.chancery.features.accounts;

import java.time.Clock;
import java.util.Optional;
import org.chancery.ChanceryProperties;
import org.chancery.DataDirectoryMode;
import org.chancery.audit.FinalityProver;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.accounts.bank.Bank;
import org.chancery.features.accounts.bank.DirectoryBank;
import org.chancery.features.accounts.bank.OrderVerifier;
import org.chancery.features.accounts.bank.SimulatedBank;
import org.chancery.processes.ServiceBundleProvider;
import org.chancery.processes.ShippedPacks;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Deploys the shipped services that keep books, and connects the node to its bank. */
@Configuration(proxyBeanMethods = false)
class AccountsConfiguration {

    @Bean
    ServiceBundleProvider accountServices() {
        return clock -> ShippedPacks.bundlesFor("accounts", clock);
    }

    @Bean
    BankScheduler bankScheduler(
            Engine engine, BankProperties settings, ChanceryProperties node, Environment environment, Clock clock) {
        Optional<Bank> bank = Optional.empty();
        if (!settings.directory().toString().isEmpty()) {
            bank = Optional.of(new DirectoryBank(settings.directory()));
        } else if (DataDirectoryMode.of(environment) == DataDirectoryMode.DEMO
                && engine.ledger().messaging().isEmpty()) {
            SimulatedBank simulated = new SimulatedBank(
                    clock,
                    order -> FinalityProver.findPolicy(engine.ledger())
                            .filter(policy -> new OrderVerifier(policy).test(order))
                            .isPresent(),
                    Optional.of(node.data().resolve("simulated-bank.json")));
            engine.register(SimulatedBankService.class, shard -> () -> simulated);
            bank = Optional.of(simulated);
        }
        return new BankScheduler(bank, settings.interval(), engine.service(PaymentService.class)::exchange);
    }
}
