package org.chancery.audit.witness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads and edits the only certificate store below a directory, as someone with access to the disk could. */
public final class StoredCertificates {

    private StoredCertificates() {}

    public static List<String> readAll(Path directory) {
        List<String> notes = new ArrayList<>();
        try (Connection connection = connect(directory);
                ResultSet rows = connection.createStatement().executeQuery("select note from certificate")) {
            while (rows.next()) {
                notes.add(rows.getString(1));
            }
        } catch (IOException | SQLException e) {
            throw new AssertionError(e);
        }
        return notes;
    }

    static void replace(Path directory, String text, String replacement) throws IOException, SQLException {
        try (Connection connection = connect(directory);
                PreparedStatement update =
                        connection.prepareStatement("update certificate set note = replace(note, ?, ?)")) {
            update.setString(1, text);
            update.setString(2, replacement);
            update.executeUpdate();
        }
    }

    private static Connection connect(Path directory) throws IOException, SQLException {
        try (Stream<Path> files = Files.walk(directory)) {
            return DriverManager.getConnection("jdbc:sqlite:"
                    + files.filter(file -> file.endsWith(CaseCertificateStore.FILE))
                            .findFirst()
                            .orElseThrow());
        }
    }
}
