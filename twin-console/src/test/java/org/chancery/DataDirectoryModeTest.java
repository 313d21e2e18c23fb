package org.chancery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.UserAccount;
import org.chancery.console.security.DemoAccounts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.security.crypto.argon2.Argon2PasswordEncoder;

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
    void demoDoesNotOpenADirectoryWithARealAccount() throws Exception {
        open("prod");
        new AccountStore(data).put(List.of(account("liu", false)));
        Files.delete(data.resolve("purpose")); // simulates a directory from before the marker file existed
        String before = Files.readString(data.resolve("accounts.json"));

        assertThat(startupError("demo"))
                .contains(data.toString(), "'liu'", "Nothing was started", "SPRING_PROFILES_ACTIVE=prod");
        assertThat(Files.readString(data.resolve("accounts.json"))).isEqualTo(before);
        assertThat(data.resolve("purpose")).doesNotExist();
        open("prod");
    }

    @Test
    void realAccountInADemosDirectoryEndsTheDemo() throws Exception {
        open("demo");
        AccountStore accounts = new AccountStore(data);
        DemoAccounts.createMissing(accounts, new Argon2PasswordEncoder(16, 32, 1, 1024, 1));
        open("demo");
        accounts.put(List.of(account("liu", false)));
        assertThat(startupError("demo")).contains("'liu'");
    }

    @Test
    void directoryBegunForRealIsNoDemoEvenBeforeItHasAccounts() throws Exception {
        open("prod");
        assertThat(startupError("demo")).contains("created without the demo profile", "--data");
        assertThat(data.resolve("accounts.json")).doesNotExist();
        open("other");
    }

    @Test
    void demoDirectoryCannotBeUsedInProduction() throws Exception {
        open("demo");
        assertThat(startupError("prod")).contains("created in demo mode", "--data");

        Files.delete(data.resolve("purpose"));
        new AccountStore(data).put(List.of(account("founder", true)));
        assertThat(startupError("prod")).contains("created in demo mode");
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
    void typoInTheAccountsIsSaidBeforeAnythingStarts() throws Exception {
        open("prod");
        Files.writeString(data.resolve("accounts.json"), "[\n  {\"username\": \"liu\",,}\n]\n");
        assertThat(startupError("prod")).contains("accounts.json", "line 2");
    }

    private static UserAccount account(String name, boolean demo) {
        return new UserAccount(name, "hash", "p-" + name, Map.of(), "tax", Set.of(), Set.of(), demo);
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
