package org.chancery.features.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.ChanceryProperties;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.accounts.bank.DirectoryBank;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

class BankSchedulerTest {

    @TempDir
    private Path directory;

    @Test
    void exchangeIsRepeatedAfterAFailure() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();

        try (BankScheduler scheduler =
                new BankScheduler(Optional.of(new DirectoryBank(directory)), Duration.ofMillis(1), bank -> {
                    runs.incrementAndGet();
                    throw new IllegalStateException("no quorum");
                })) {
            await().until(() -> runs.get() > 2);
            assertThat(scheduler.hasBank()).isTrue();
        }
    }

    @Test
    void onlyADemoWithoutADirectoryHasTheSimulatedBank() throws Exception {
        try (BookFixture node = new BookFixture(directory)) {
            try (BankScheduler production = start(node.engine, "prod", Path.of(""));
                    BankScheduler connected = start(node.engine, "demo", directory)) {
                assertThat(production.hasBank()).isFalse();
                assertThat(connected.simulatedBank()).isEmpty();
                assertThatThrownBy(() ->
                                node.engine.service(SimulatedBankService.class).bank())
                        .isInstanceOf(RuntimeException.class);
                await().until(() -> Files.isDirectory(directory.resolve("statements")));
            }
            try (BankScheduler demo = start(node.engine, "demo", Path.of(""))) {
                assertThat(demo.simulatedBank())
                        .containsSame(
                                node.engine.service(SimulatedBankService.class).bank());
            }
        }
    }

    private BankScheduler start(Engine engine, String profile, Path bank) {
        MockEnvironment environment = new MockEnvironment().withProperty("chancery.data", directory.toString());
        environment.setActiveProfiles(profile);
        return new AccountsConfiguration()
                .bankScheduler(
                        engine,
                        new BankProperties(bank, Duration.ofMillis(100)),
                        Binder.get(environment).bindOrCreate("chancery", ChanceryProperties.class),
                        environment,
                        Clock.systemUTC());
    }
}
