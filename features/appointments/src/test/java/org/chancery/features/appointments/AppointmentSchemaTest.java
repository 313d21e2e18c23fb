package org.chancery.features.appointments;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.recovery.SchemaInstaller;
import org.chancery.engine.rowimage.GatedSchema;
import org.junit.jupiter.api.Test;

class AppointmentSchemaTest {

    @Test
    void releasedFingerprintNeverChanges() throws SQLException {
        try (HikariDataSource scratch = H2ConnectionPool.inMemory();
                Connection connection = scratch.getConnection()) {
            new SchemaInstaller().create(connection);

            assertThat(HexFormat.of().formatHex(GatedSchema.load(connection).moduleFingerprint("appointments", 1)))
                    .as("tables change by a new version-N.sql alone (ADR 0030)")
                    .isEqualTo("36eafc61");
        }
    }
}
