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
class CleanStopTest {

    private static final int BLOCK = 4_096;

    @TempDir
    private Path folder;

    private HikariDataSource written() throws Exception {
        HikariDataSource database = H2Pool.open(folder);
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("create table if not exists T (A int)");
            connection.commit();
        }
        return database;
    }

    @Test
    void isMarkedOnlyBetweenAStopAndTheNextStart() throws Exception {
        CleanStop stop = new CleanStop(folder.resolve("engine.mv.db"));
        assertThat(stop.isBelieved()).as("there is nothing to believe").isTrue();
        HikariDataSource database = written();
        assertThat(stop.isInUse()).isTrue();
        assertThat(stop.isBelieved()).isFalse();
        stop.closed();
        assertThat(stop.isBelieved()).as("somebody has it open").isFalse();
        database.close();
        assertThat(stop.isBelieved()).isTrue();
        written().close();
        assertThat(stop.isBelieved()).isTrue();
    }

    /** After an I/O error H2 closes silently and releases its lock; only the file header shows this. */
    @Test
    void whatH2GaveUpIsNotBelieved() throws Exception {
        written().close();
        Files.delete(folder.resolve("closed"));
        forget("clean:1", "clean:0");
        CleanStop stop = new CleanStop(folder.resolve("engine.mv.db"));
        stop.closed();
        assertThat(stop.isBelieved()).isFalse();
        forget("clean:0", "clean:1");
        stop.closed();
        assertThat(stop.isBelieved()).isTrue();
    }

    private void forget(String before, String after) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(folder.resolve("engine.mv.db").toFile(), "rw")) {
            byte[] head = new byte[BLOCK];
            file.readFully(head);
            String text = new String(head, StandardCharsets.ISO_8859_1);
            assertThat(text).contains(before);
            file.seek(0);
            file.write(text.replace(before, after).getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    @Test
    void whatHasNoTimeComesLastAsInPostgreSql() throws Exception {
        try (HikariDataSource database = H2Pool.open(folder);
                Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select A from (values (null), (1)) V(A) order by A asc")) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.getInt(1)).isOne();
        }
    }

    @Test
    void aConnectionThatIsNeverReturnedIsRolledBackAndTheStopIsClean() throws Exception {
        HikariDataSource database = written();
        database.getConnection().createStatement().execute("insert into T values (1)");
        database.close();
        assertThat(new CleanStop(folder.resolve("engine.mv.db")).isBelieved()).isTrue();
        try (HikariDataSource again = H2Pool.open(folder);
                Connection connection = again.getConnection();
                ResultSet rows = connection.createStatement().executeQuery("select A from T")) {
            assertThat(rows.next()).isFalse();
        }
    }

    /** If H2 compacts a fragmented file on close, it can fail its own assertions and abort. */
    @Test
    void aFileFullOfHolesIsClosedInPeace() throws Exception {
        Random random = new Random(1);
        for (int stop = 0; stop < 40; stop++) {
            HikariDataSource database = written();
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
            assertThat(new CleanStop(folder.resolve("engine.mv.db")).isBelieved())
                    .as("stop " + stop)
                    .isTrue();
        }
    }
}
