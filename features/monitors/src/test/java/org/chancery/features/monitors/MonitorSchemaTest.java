package org.chancery.features.monitors;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.recovery.SchemaInstaller;
import org.chancery.engine.rowimage.GatedSchema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonitorSchemaTest {

    @ParameterizedTest
    @CsvSource({"alerts, ddadcc8f", "monitors, 5f7939a8"})
    void releasedFingerprintNeverChanges(String module, String fingerprint) throws SQLException {
        try (HikariDataSource scratch = H2ConnectionPool.inMemory();
                Connection connection = scratch.getConnection()) {
            new SchemaInstaller().create(connection);

            assertThat(HexFormat.of().formatHex(GatedSchema.load(connection).moduleFingerprint(module, 1)))
                    .as("tables change by a new version-N.sql alone (ADR 0030)")
                    .isEqualTo(fingerprint);
        }
    }
}
