package org.chancery.perf.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.spi.sql.Jdbc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cost of a command must not grow with the number of other open cases (I10). H2's planner is the oracle. */
class QueryPlanTest {

    private static final int OTHER_CASES = 5;

    /** The integrity scan reads whole tables on purpose, in pages of row ids. */
    private static final String FILTERED_STATEMENTS = "select SQL_STATEMENT from information_schema.query_statistics"
            + " where regexp_like(SQL_STATEMENT, '\\bwhere\\b', 'i') and SQL_STATEMENT not like '%_ROWID_%'";

    @Test
    void businessRegistrationScansNoTableThatGrowsWithOpenCases(@TempDir Path directory) throws SQLException {
        try (Engine engine = EngineVariant.startEngine(directory, new InMemoryLedger(), new InMemorySubjectKeyStore());
                Connection database = DatabaseFixture.connect(new EngineConfig.Database.H2(directory));
                Statement statement = database.createStatement()) {
            RegistrationWorkload workload = new RegistrationWorkload(engine.cases(), engine.tasks());
            Map<String, Long> before = countRows(database);
            for (int serial = 1; serial <= OTHER_CASES; serial++) {
                runCase(workload, serial, 2);
            }
            List<String> scans = countRows(database).entrySet().stream()
                    .filter(table -> table.getValue() >= before.get(table.getKey()) + OTHER_CASES)
                    .map(table -> "." + table.getKey() + ".tableScan")
                    .toList();

            statement.execute("set query_statistics_max_entries 5000; set query_statistics true");
            runCase(workload, 0, RegistrationWorkload.TASKS);
            ((EngineNode) engine).runBackgroundTasks();

            assertThat(scans).contains(".ACT_RU_TASK.tableScan", ".CH_CASE.tableScan");
            assertThat(Jdbc.strings(database, FILTERED_STATEMENTS))
                    .isNotEmpty()
                    .filteredOn(sql -> scans.stream()
                            .anyMatch(Jdbc.strings(database, "explain " + sql).getFirst()::contains))
                    .isEmpty();
        }
    }

    private static void runCase(RegistrationWorkload workload, long serial, int steps) {
        String number = workload.submit(0, serial);
        for (int step = 0; step < steps; step++) {
            String task = workload.findInCase(0, step, number);
            workload.claim(0, step, task);
            workload.complete(0, step, task, serial);
        }
    }

    private static Map<String, Long> countRows(Connection database) {
        return Jdbc.strings(database, "select table_name from information_schema.tables where table_schema = 'PUBLIC'")
                .stream()
                .collect(Collectors.toMap(
                        Function.identity(),
                        table -> Long.valueOf(Jdbc.strings(database, "select count(*) from " + table)
                                .getFirst())));
    }
}
