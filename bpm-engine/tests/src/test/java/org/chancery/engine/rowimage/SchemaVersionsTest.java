package org.chancery.engine.rowimage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.recovery.SchemaInstaller;
import org.junit.jupiter.api.Test;

class SchemaVersionsTest {

    /** The fingerprints of each version of the engine's modules. Only append to them. */
    private static final Map<String, List<String>> RELEASED = Map.of(
            "core",
            List.of("d2dd2604", "173d5402"),
            "notifications",
            List.of("db02d0d0", "2aea6fed"),
            "workbench",
            List.of("e6689bfd"));

    @Test
    void releasedFingerprintsNeverChange() throws SQLException {
        try (HikariDataSource scratch = H2ConnectionPool.inMemory();
                Connection connection = scratch.getConnection()) {
            new SchemaInstaller().create(connection);
            GatedSchema schema = GatedSchema.load(connection);

            assertThat(schema.canReadSnapshot(HexFormat.of().parseHex("e40db7ca")))
                    .as("all tables of release 1.0.0 without features")
                    .isTrue();
            Map<String, List<String>> fingerprints = new TreeMap<>();
            for (TableDefinition table : schema.tables()) {
                fingerprints.computeIfAbsent(
                        table.id().module(),
                        module -> IntStream.rangeClosed(
                                        1, SchemaVersions.of(module).latest())
                                .mapToObj(
                                        version -> HexFormat.of().formatHex(schema.moduleFingerprint(module, version)))
                                .toList());
            }
            assertThat(fingerprints)
                    .as("tables change by a new version-N.sql alone (ADR 0030)")
                    .isEqualTo(RELEASED);
        }
    }

    @Test
    void versionMayOnlyMakeCompatibleAdditions() {
        for (String sql : List.of(
                "drop table CH_CASE",
                "update CH_CASE set TITLE_ = ''",
                "create table NOT_GATED (ID_ bigint primary key)",
                "create table CH_COPY (ID_) as (select NUMBER_ from CH_CASE)",
                "alter table CH_CASE add column A_ bigint not null",
                "alter table CH_NOTIFICATION add column A_ bigint", // another module's table
                "alter table CH_CASE add column A_ bigint default 1",
                "alter table ACT_HI_COMMENT add column REV_ integer not null default 1",
                "alter table ACT_RU_TASK add constraint A foreign key (OWNER_) references ACT_ID_USER (ID_)",
                "create unique index ACT_ONCE on ACT_RU_TASK(NAME_)",
                "create unique index CH_ONCE on CH_CASE (TITLE_)")) {
            assertThatThrownBy(() -> new SchemaVersions(SchemaModules.CORE, List.of(List.of(sql))), sql)
                    .hasMessageContaining("Version 2 of the schema may only add");
        }
    }

    @Test
    void upgradeScriptsOfOperatonAreVersionsThoughItsCreateScriptsHaveWhatTheyAdd() throws SQLException {
        SchemaVersions versions = new SchemaVersions(
                SchemaModules.CORE,
                List.of(
                        readOperatonScript("upgrade/h2_engine_7.20_to_7.21"),
                        readOperatonScript("upgrade/h2_engine_7.21_to_7.22")));
        List<String> create = new ArrayList<>(readOperatonScript("create/activiti.h2.create.engine"));
        create.addAll(readOperatonScript("create/activiti.h2.create.history"));
        List<String> first = versions.toBaseline(create);

        assertThat(versions.since("ACT_RU_TASK", "TASK_STATE_")).isEqualTo(3);
        assertThat(tablesCreatedBy(List.of(first, versions.statements(2), versions.statements(3))))
                .isEqualTo(tablesCreatedBy(List.of(create)))
                .isNotEqualTo(tablesCreatedBy(List.of(first)));
    }

    /** Reads the script without its inserts, such as the schema log entry. */
    private static List<String> readOperatonScript(String script) {
        return SqlScript.read("org/operaton/bpm/engine/db/" + script + ".sql").orElseThrow().stream()
                .filter(sql -> !sql.startsWith("insert"))
                .toList();
    }

    private static List<TableDefinition> tablesCreatedBy(List<List<String>> scripts) throws SQLException {
        try (HikariDataSource scratch = H2ConnectionPool.inMemory();
                Connection connection = scratch.getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : scripts.stream().flatMap(List::stream).toList()) {
                statement.execute(sql);
            }
            return GatedSchema.load(connection).tables();
        }
    }

    @Test
    void sameNumberWithOtherStatementsIsAnotherVersion() {
        SchemaVersions one =
                new SchemaVersions(SchemaModules.CORE, List.of(List.of("create index A on CH_CASE (ORG_)")));
        SchemaVersions later = new SchemaVersions(SchemaModules.CORE, List.of(one.statements(2), List.of()));
        SchemaVersions other = new SchemaVersions(SchemaModules.CORE, List.of(List.of()));
        assertThat(later.supports(2, one.hash(2))).isTrue();
        assertThat(other.supports(2, one.hash(2))).isFalse();
        assertThat(one.supports(3, later.hash(3))).isFalse();
    }
}
