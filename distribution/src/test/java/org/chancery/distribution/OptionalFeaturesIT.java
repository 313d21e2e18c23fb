package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.chancery.console.workbench.PackArchiveWriter;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.PostgresServer;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.processes.ShippedPacks;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single node starts with one feature and gets another later (ADR 0064). */
class OptionalFeaturesIT {

    @TempDir
    private Path directory;

    @Test
    @Tag(Suite.FAULTS)
    void votingIsEnabledLaterOnH2() throws Exception {
        Path data = directory.resolve("data");
        try (FeatureNodeProcess node = new FeatureNodeProcess(data)) {
            enableVotingLater(node, new EngineConfig.Database.H2(data.resolve("engine/h2")));
        }
    }

    @Test
    @Tag(Suite.POSTGRES)
    @Requires(Tool.POSTGRESQL)
    void votingIsEnabledLaterOnPostgresql() throws Exception {
        try (PostgresServer server = new PostgresServer()) {
            server.createDatabase("node");
            try (FeatureNodeProcess node = new FeatureNodeProcess(
                    directory.resolve("data"),
                    "chancery.database.kind=postgres",
                    "chancery.database.url=" + server.url("node"),
                    "chancery.database.user=" + PostgresServer.USER,
                    "chancery.database.password=unused")) {
                enableVotingLater(
                        node, new EngineConfig.Database.Postgres(server.url("node"), PostgresServer.USER, ""));
            }
        }
    }

    private void enableVotingLater(FeatureNodeProcess node, EngineConfig.Database database) throws Exception {
        node.launch("registers").awaitReady();
        node.registerCompany();
        assertThat(directory.resolve("data/features.txt")).hasContent("registers");
        assertThat(node.showsElections()).isFalse();
        assertThat(processes(node)).contains("est").doesNotContain("e-voting", "evl");
        assertThat(node.loadedClasses())
                .as("routes, controllers and beans")
                .anyMatch(name -> name.matches(".*\\.registers\\..*View"))
                .noneMatch(name -> name.matches(
                        "org\\.chancery\\..*\\.(voting|access|city|reports)\\..*(View|Controller|Configuration)"));
        assertPackIsRefused(node);
        assertThat(node.audit("all")).as(node.output()).isZero();
        assertThat(tables(database))
                .containsAll(SchemaModules.allTables("registers"))
                .doesNotContainAnyElementsOf(SchemaModules.allTables("voting"));
        try (Connection connection = DatabaseFixture.connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute("create table LOST_IN_A_REBUILD (ID_ integer)");
        }

        node.launch("registers,voting").awaitReady();
        assertThat(node.output()).contains("The feature voting is enabled").doesNotContain("rebuilt", "Rebuilding");
        assertThat(node.hasCompany()).isTrue();
        assertThat(node.showsElections()).isTrue();
        assertThat(processes(node)).contains("e-voting");
        assertThat(node.audit("registers,voting")).as(node.output()).isZero();

        assertThat(node.launch("registers").awaitRefusal())
                .contains("this node lacks: voting.", "add them to chancery.features");
        assertThat(tables(database)).contains("LOST_IN_A_REBUILD").containsAll(SchemaModules.allTables("voting"));
    }

    /** Also if its manifest is silent about what its files need. */
    private static void assertPackIsRefused(FeatureNodeProcess node) throws IOException {
        Map<String, String> silent = Map.of(PackManifest.FILE, "{\"process\": \"e-voting\"}");
        assertThat(missingFeatures(node, ShippedPacks.files("e-voting"))).containsExactly("pack.json: voting");
        assertThat(missingFeatures(node, ShippedPacks.files("e-voting").with(silent)))
                .containsExactly("e-voting.bpmn: voting");
        assertThat(missingFeatures(node, ShippedPacks.files("e-voting").with(Map.of("voters.access", "{}"))))
                .containsExactly("voters.access: access", "pack.json: voting");
    }

    private static List<String> missingFeatures(FeatureNodeProcess node, ModelFiles pack) throws IOException {
        Map<String, Object> proposal = Map.of("archive", PackArchiveWriter.zip(pack), "reason", "A trial");
        return FeatureNodeProcess.succeed(node.post("analyst", "/api/packs", proposal))
                .path("errors")
                .valueStream()
                .filter(error -> error.path("code").asString().equals("pack.module"))
                .map(error -> error.path("resource").asString() + ": "
                        + error.at("/details/name").asString())
                .toList();
    }

    private static List<String> processes(FeatureNodeProcess node) {
        return FeatureNodeProcess.succeed(node.get("auditor", "/engine-rest/process-definition"))
                .findValuesAsString("key");
    }

    private static List<String> tables(EngineConfig.Database database) throws SQLException {
        try (Connection connection = DatabaseFixture.connect(database)) {
            return Jdbc.strings(connection, "select upper(table_name) from information_schema.tables");
        }
    }
}
