package org.chancery.engine.h2;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an H2 file is trusted only after a clean shutdown. */
class CleanShutdownMarkerTest {

    private static final int BLOCK = 4_096;

    @TempDir
    private Path directory;

    private HikariDataSource openAndWrite() throws Exception {
        HikariDataSource database = H2ConnectionPool.open(directory);
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create table if not exists T (A int)");
            connection.commit();
        }
        return database;
    }

    @Test
    void isMarkedOnlyBetweenAStopAndTheNextStart() throws Exception {
        CleanShutdownMarker stop = new CleanShutdownMarker(directory.resolve("engine.mv.db"));
        assertThat(stop.isClean()).as("there is nothing to believe").isTrue();
        HikariDataSource database = openAndWrite();
        assertThat(stop.isInUse()).isTrue();
        assertThat(stop.isClean()).isFalse();
        stop.markClosed();
        assertThat(stop.isClean()).as("somebody has it open").isFalse();
        database.close();
        assertThat(stop.isClean()).isTrue();
        openAndWrite().close();
        assertThat(stop.isClean()).isTrue();
    }

    /** After an I/O error H2 closes silently and releases its lock; only the file header shows this. */
    @Test
    void fileAbandonedByH2IsNotTrusted() throws Exception {
        openAndWrite().close();
        Files.delete(directory.resolve("closed"));
        patchHeader("clean:1", "clean:0");
        CleanShutdownMarker stop = new CleanShutdownMarker(directory.resolve("engine.mv.db"));
        stop.markClosed();
        assertThat(stop.isClean()).isFalse();
        patchHeader("clean:0", "clean:1");
        stop.markClosed();
        assertThat(stop.isClean()).isTrue();
    }

    private void patchHeader(String before, String after) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("engine.mv.db").toFile(), "rw")) {
            byte[] head = new byte[BLOCK];
            file.readFully(head);
            String text = new String(head, StandardCharsets.ISO_8859_1);
            assertThat(text).contains(before);
            file.seek(0);
            file.write(text.replace(before, after).getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    @Test
    void nullTimesSortLastAsInPostgres() throws Exception {
        try (HikariDataSource database = H2ConnectionPool.open(directory);
                Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select A from (values (null), (1)) V(A) order by A asc")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isOne();
        }
    }

    @Test
    void connectionThatIsNeverReturnedIsRolledBackAndTheStopIsClean() throws Exception {
        HikariDataSource database = openAndWrite();
        database.getConnection().createStatement().execute("insert into T values (1)");
        database.close();
        assertThat(new CleanShutdownMarker(directory.resolve("engine.mv.db")).isClean())
                .isTrue();
        try (HikariDataSource again = H2ConnectionPool.open(directory);
                Connection connection = again.getConnection();
                ResultSet rows = connection.createStatement().executeQuery("select A from T")) {
            assertThat(rows.next()).isFalse();
        }
    }

    /** If H2 compacts a fragmented file on close, it can fail its own assertions and abort. */
    @Test
    void fileFullOfHolesIsClosedCleanly() throws Exception {
        Random random = new Random(1);
        for (int stop = 0; stop < 40; stop++) {
            HikariDataSource database = openAndWrite();
            try (Connection connection = database.getConnection();
                    Statement statement = connection.createStatement()) {
                for (int chunks = 1 + random.nextInt(8); chunks > 0; chunks--) {
                    String table = "T" + random.nextInt(200);
                    statement.execute("create table if not exists " + table + " (A int primary key, B varchar unique)");
                    statement.execute("merge into " + table + " values (1, space(" + random.nextInt(4 * BLOCK) + "))");
                    connection.commit();
                    statement.execute("checkpoint");
                }
            }
            database.close();
            assertThat(new CleanShutdownMarker(directory.resolve("engine.mv.db")).isClean())
                    .as("stop " + stop)
                    .isTrue();
        }
    }
}
