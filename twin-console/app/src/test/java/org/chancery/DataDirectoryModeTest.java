package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.demo.office.DemoAccounts;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.startup.DataDirectoryMode;
import org.chancery.startup.InitialAccountProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.security.crypto.argon2.Argon2PasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;

/** The demo, whose passwords are public, must never share a data directory with production. */
class DataDirectoryModeTest {

    @TempDir
    Path home;

    private Path data;

    @BeforeEach
    void resolveDataDirectory() {
        data = home.resolve("data");
    }

    @Test
    void directoryBegunForRealIsNoDemoEvenBeforeItHasAccounts() throws Exception {
        open("prod");
        assertThat(startupError("demo")).contains("created without the demo profile", "--data");

        open("other");
    }

    @Test
    void demoDirectoryCannotBeUsedInProduction() throws Exception {
        open("demo");
        assertThat(startupError("prod")).contains("created in demo mode", "--data");

        open("demo");
    }

    @Test
    void markThatSaysNothingIsNotGuessedAt() throws Exception {
        open("prod");
        Files.writeString(data.resolve("purpose"), "trial\n");
        assertThat(startupError("prod")).contains(data.resolve("purpose").toString(), "'demo' or 'production'");
        assertThat(startupError("demo")).contains(data.resolve("purpose").toString());
    }

    @Test
    void accountsRevealTheModeEvenIfTheModeFileIsLost() {
        PasswordEncoder encoder = new Argon2PasswordEncoder(16, 32, 1, 1024, 1);
        UserAccount real = UserAccount.of(
                new Actor("p-liu", "office", Set.of(Actor.Role.ADMINISTRATOR), Set.of()), "admin", Map.of(), "hash");
        InitialAccountProvider demo = () -> DemoAccounts.accounts(encoder);
        assertThatThrownBy(new AccountBootstrap(serviceWith(List.of(real)), data, DataDirectoryMode.DEMO, demo)::start)
                .hasMessageContaining("created without the demo profile");
        assertThatThrownBy(new AccountBootstrap(
                        serviceWith(demo.createAccounts()), data, DataDirectoryMode.PRODUCTION, demo)::start)
                .hasMessageContaining("created in demo mode");
    }

    private static AccountService serviceWith(List<UserAccount> managed) {
        return (AccountService) Proxy.newProxyInstance(
                AccountService.class.getClassLoader(),
                new Class<?>[] {AccountService.class},
                (proxy, method, arguments) -> managed);
    }

    /** Performs the first step of startup, then releases the directory. */
    private void open(String profile) throws Exception {
        MockEnvironment environment = new MockEnvironment().withProperty("chancery.data", data.toString());
        environment.setActiveProfiles(profile);
        new NodeConfiguration()
                .dataDirectory(
                        Binder.get(environment)
                                .bind("chancery", ChanceryProperties.class)
                                .get(),
                        environment)
                .close();
    }

    private String startupError(String profile) {
        String[] line = new String[1];
        assertThatThrownBy(() -> open(profile))
                .satisfies(error -> line[0] = StartupDiagnostics.describe(error).orElseThrow());
        assertThat(line[0]).doesNotContain("\n").contains("Nothing was started");
        return line[0];
    }
}
