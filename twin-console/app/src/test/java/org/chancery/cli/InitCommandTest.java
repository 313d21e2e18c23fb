package org.chancery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.terminal.ExitCodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code init}, and what {@code doctor} says about its result. {@code AccountsIT} starts such a directory. */
class InitCommandTest {

    @TempDir
    Path home;

    @Test
    void preparesADirectoryThatIsSafeOnceTheBackupKeyIsMoved() throws IOException {
        assertThat(init("secrets", "https://localhost:1", "bob").text())
                .contains("localhost/main", "https://localhost:1/invitation#chy_");
        assertThat(DataFiles.list(home.resolve("data/invitations")))
                .hasSize(2)
                .allSatisfy(file -> assertThat(file).content().doesNotContain("chy_"));
        assertThat(doctor().text())
                .contains("1 unsafe", "backup.key", "No independent witness", "Citizens cannot register", "no answer");

        Files.delete(home.resolve("secrets/backup.key"));
        assertThat(doctor().exit()).isEqualTo(ExitCodes.OK);

        Files.delete(home.resolve("secrets/keystore.secret"));
        CommandRun weakened =
                doctor("--set=chancery.direct-deployment=true", "--set=chancery.login.second-factor-roles=CLERK");
        assertThat(weakened.exit()).isEqualTo(ExitCodes.NEGATIVE);
        assertThat(weakened.text()).contains("3 unsafe", "keystore secret", "deploy models alone", "ADMINISTRATOR");
        assertThat(init("other", "https://localhost:1", "bob").text()).contains("already exists");
    }

    @ParameterizedTest
    @CsvSource({
        "data/secrets, https://a.example, bob, outside",
        "secrets, http://a.example, bob, HTTPS",
        "secrets, https://a.example, ANN, two different"
    })
    void invalidInputWritesNothing(String secrets, String url, String secondAdministrator, String error) {
        assertThat(init(secrets, url, secondAdministrator).text()).contains(error, "Nothing was changed");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void doctorReportsAQuorumThatOneLiarCanSplit() throws IOException {
        init("secrets", "https://localhost:1", "bob");
        ClusterSetup.bootstrap(
                "chancery.test/main",
                IntStream.rangeClosed(1, 5)
                        .mapToObj(node -> new ClusterSetup.NodeSpec(home.resolve("node-" + node), "127.0.0.1", node))
                        .toList(),
                SigningConfig.ED25519_ONLY);
        String policy = Files.readString(home.resolve("node-1/witnesses.policy"));

        Files.writeString(home.resolve("data/witnesses.policy"), policy);
        assertThat(doctor().text()).contains("receipts tolerate: 1 of 5").doesNotContain("too few cosignatures");

        Files.writeString(home.resolve("data/witnesses.policy"), policy.replace("witnesses 4", "witnesses 3"));
        assertThat(doctor().text()).contains("receipts tolerate: 0 of 5", "Require 4 of the 5 witnesses");
    }

    private CommandRun init(String secrets, String url, String secondAdministrator) {
        return CommandRun.of(
                "init",
                "--data=" + home.resolve("data"),
                "--secrets=" + home.resolve(secrets),
                "--url=" + url,
                "--zone=UTC",
                "--admin=ann",
                "--admin=" + secondAdministrator);
    }

    private CommandRun doctor(String... settings) {
        return CommandRun.of(CommandRun.prepend(settings, "doctor", "--data=" + home.resolve("data")));
    }
}
