package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.LicenceNodeFixture.assertMatchesLedger;
import static org.chancery.engine.LicenceNodeFixture.submit;
import static org.chancery.engine.LicenceNodeFixture.task;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Arrays;
import org.chancery.engine.api.integrity.OfflineAuditResult;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.h2.H2Directory;
import org.chancery.engine.node.EngineNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a node recovers a lost, corrupt or outdated database from the ledger. */
class LostDatabaseTest {

    @TempDir
    private Path directory;

    private LicenceNodeFixture node;

    @BeforeEach
    void setUp() {
        node = new LicenceNodeFixture(directory);
    }

    @Test
    void deletedDatabaseIsRebuilt() throws Exception {
        String number;
        try (Engine engine = node.start()) {
            number = submit(engine, "a");
        }
        node.loseDatabase();
        try (Engine engine = node.start()) {
            assertThat(engine.cases().view(FOUNDER, number).summary().title()).isEqualTo("天山乳业");
            assertMatchesLedger(engine);
        }
    }

    @Test
    void damagedDatabaseIsMovedAsideAndRebuilt() throws Exception {
        String number;
        try (Engine engine = node.start()) {
            number = submit(engine, "a");
        }
        byte[] bytes = Files.readAllBytes(node.databaseFile());
        Arrays.fill(bytes, 0, bytes.length, (byte) 0x5A);
        Files.write(node.databaseFile(), bytes);
        try (Engine engine = node.start()) {
            assertThat(engine.cases().view(FOUNDER, number).summary().number()).isEqualTo(number);
            assertMatchesLedger(engine);
        }
        try (var files = Files.list(directory)) {
            assertThat(files.map(file -> file.getFileName().toString())).anyMatch(name -> name.startsWith("damaged-"));
        }
    }

    @Test
    void olderDatabaseIsBroughtToTheHead() throws Exception {
        Path older = directory.resolve("older");
        String number;
        try (Engine engine = node.start()) {
            submit(engine, "a");
        }
        Files.copy(node.databaseFile(), older);
        try (Engine engine = node.start()) {
            number = submit(engine, "b");
        }
        Files.move(older, node.databaseFile(), StandardCopyOption.REPLACE_EXISTING);
        try (Engine engine = node.start()) {
            assertThat(engine.cases().view(FOUNDER, number).summary().number()).isEqualTo(number);
            assertMatchesLedger(engine);
        }
    }

    /** Reproduces H2 after a kill: a transaction is in only some tables, but its leaf is marked as applied. */
    @Test
    void databaseIsRebuiltAfterAnUncleanShutdown() throws Exception {
        String number;
        try (Engine engine = node.start()) {
            number = submit(engine, "a");
        }
        Files.delete(directory.resolve("closed"));
        try (Connection torn = DriverManager.getConnection(new H2Directory(directory).url(), "sa", "");
                Statement statement = torn.createStatement()) {
            assertThat(statement.executeUpdate("delete from ACT_RU_IDENTITYLINK"))
                    .isPositive();
            assertThat(statement.executeUpdate("delete from ACT_RU_TASK")).isPositive();
        }
        assertThat(EngineNode.auditStopped(new EngineConfig.Database.H2(directory), node.ledger, node.keys))
                .isInstanceOfSatisfying(OfflineAuditResult.Compared.class, compared -> {
                    assertThat(compared.cleanShutdown()).isFalse();
                    assertThat(compared.report().differences()).isNotEmpty();
                });
        for (int kill = 0; kill < 2; kill++) {
            try (Engine engine = node.start()) {
                assertThat(directory.resolve("closed"))
                        .as("while it may be written")
                        .doesNotExist();
                assertThat(task(engine, number)).isNotEmpty();
                assertMatchesLedger(engine);
            }
            Files.delete(directory.resolve("closed"));
        }
        try (var files = Files.list(directory)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.startsWith("unclean-")))
                    .as("the newest, for whoever wants to look")
                    .hasSize(1);
        }
    }

    @Test
    void databaseIsReusedAfterACleanShutdown() throws Exception {
        try (Engine engine = node.start()) {
            submit(engine, "a");
        }
        assertThat(directory.resolve("closed")).exists();
        try (Engine engine = node.start()) {
            assertMatchesLedger(engine);
        }
        try (var files = Files.list(directory)) {
            assertThat(files.filter(Files::isDirectory)).isEmpty();
        }
    }
}
