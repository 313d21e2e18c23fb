package org.chancery.engine.rowimage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.recovery.SchemaInstaller;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Row images depend only on the modules whose tables they change. */
class SchemaModulesTest {

    private static GatedSchema complete;
    private static GatedSchema changedNotifications;
    private static GatedSchema withoutNotifications;

    @BeforeAll
    static void loadSchemas() throws SQLException {
        try (HikariDataSource database = H2ConnectionPool.inMemory();
                Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            new SchemaInstaller().create(connection);
            complete = GatedSchema.load(connection);
            statement.execute("alter table CH_NOTIFICATION add column A_ bigint");
            changedNotifications = GatedSchema.load(connection);
            statement.execute("drop table CH_NOTIFICATION, CH_NOTIFICATION_OUTBOX, CH_CONTACT");
            withoutNotifications = GatedSchema.load(connection);
        }
    }

    @Test
    void addingOrRemovingAModuleKeepsOtherImagesReadableAndInOrder() {
        String[] tables = {"CH_STAFF", "CH_MODEL_DRAFT", "CH_RELEASE", "ACT_RU_TASK", "CH_MODEL_TEXT", "CH_CASE"};

        assertThat(read(withoutNotifications, write(complete, tables))).containsExactly(tables);
        assertThat(read(complete, write(withoutNotifications, tables))).containsExactly(tables);
        assertThat(withoutNotifications.moduleFingerprint(SchemaModules.CORE, 1))
                .isEqualTo(complete.moduleFingerprint(SchemaModules.CORE, 1));
    }

    @Test
    void imagesOfAMissingOrDifferentModuleAreRejected() {
        byte[] images = write(complete, "CH_CASE", "CH_CONTACT");

        assertThat(read(complete, images)).containsExactly("CH_CASE", "CH_CONTACT");
        for (GatedSchema other : List.of(withoutNotifications, changedNotifications)) {
            assertThatThrownBy(() -> read(other, images))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("module 'notifications'");
        }
    }

    private static byte[] write(GatedSchema schema, String... tables) {
        List<RowImage> images = Stream.of(tables)
                .map(name -> schema.find(name).orElseThrow())
                .map(table -> RowImage.delete(
                        table, table.name().equals("CH_CONTACT") ? new Object[] {"key", "mail"} : new Object[] {"key"}))
                .toList();
        return new RowImageWriter(0).writeImages(images, schema).toBytes();
    }

    private static List<String> read(GatedSchema schema, byte[] bytes) {
        List<RowImage> images = new RowImageReader(ByteBuffer.wrap(bytes), 0).readImages(schema);
        return images.stream().map(image -> image.table().name()).toList();
    }
}
