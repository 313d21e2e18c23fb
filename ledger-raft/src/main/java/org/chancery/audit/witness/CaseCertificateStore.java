package org.chancery.audit.witness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.audit.attestation.CaseCertificateNote;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.log.FileSystemDiskIo;
import org.chancery.ledger.verify.MalformedTextException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;

/**
 * Stores one witness's latest certificate for each case, in a SQLite file. Callers must verify the signature of anything
 * they read. Thread-safe. The file is opened on first use, also after {@link #close}, and is created by the first write.
 */
final class CaseCertificateStore implements AutoCloseable {

    /** Number of buckets, one per first byte of the hash. */
    static final int BUCKETS = 256;

    static final String FILE = "certificates.sqlite";

    private static final Logger LOG = LoggerFactory.getLogger(CaseCertificateStore.class);

    private static final Set<SQLiteErrorCode> DAMAGE =
            Set.of(SQLiteErrorCode.SQLITE_CORRUPT, SQLiteErrorCode.SQLITE_NOTADB);

    private final Path directory;
    private final String table;
    private Connection connection;
    private volatile boolean damaged;

    CaseCertificateStore(Path directory) {
        this(directory, "certificate");
    }

    private CaseCertificateStore(Path directory, String table) {
        this.directory = directory;
        this.table = table;
    }

    /** Returns a case's name in URLs: the lower-case hex SHA-256 of its pseudonym. */
    static String hash(String caseName) {
        return Sha256.hex(caseName);
    }

    /** Finds a case's certificate; empty if it is unreadable or concerns another case. */
    Optional<CaseCertificateNote> find(String caseName) {
        return findByHash(hash(caseName));
    }

    /** @param hash in the format of {@link #hash} */
    Optional<CaseCertificateNote> findByHash(String hash) {
        List<String> found = query("select note from " + table + " where hash = ?", hash);
        try {
            return found.isEmpty()
                    ? Optional.empty()
                    : Optional.of(CaseCertificateNote.parse(found.getFirst()))
                            .filter(stored -> hash(stored.caseName()).equals(hash));
        } catch (MalformedTextException e) {
            return Optional.empty();
        }
    }

    /** Lists the hashes that start with this byte; none if the file is unreadable. */
    List<String> listHashes(int bucket) {
        return query(
                "select hash from " + table + " where hash > ?1 and hash < ?1 || 'g'",
                HexFormat.of().toHexDigits((byte) bucket));
    }

    /** Durably stores all certificates or none. Each replaces its case's previous one. */
    synchronized void save(Collection<CaseCertificateNote> certificates) throws IOException {
        try (PreparedStatement insert =
                connect().prepareStatement("insert or replace into " + table + " values (?, ?)")) {
            connection.setAutoCommit(false);
            for (CaseCertificateNote certificate : certificates) {
                insert.setString(1, hash(certificate.caseName()));
                insert.setString(2, certificate.note().render());
                insert.executeUpdate();
            }
            connection.setAutoCommit(true); // commits
        } catch (SQLException e) {
            closeAfter(e);
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Deletes the file, which works even on a full disk. Close the {@link #rejectedStore} first. */
    synchronized void deleteAll() throws IOException {
        close();
        for (String suffix : List.of("", "-wal", "-shm")) {
            Files.deleteIfExists(directory.resolve(FILE + suffix));
        }
    }

    /** Returns the store for the same witness's rejected certificates. It shares the file, so it is never lost alone. */
    CaseCertificateStore rejectedStore() {
        return new CaseCertificateStore(directory, "rejected");
    }

    private synchronized List<String> query(String sql, String parameter) {
        List<String> values = new ArrayList<>();
        if (connection == null && !Files.exists(directory.resolve(FILE))) {
            return values;
        }
        try (PreparedStatement query = connect().prepareStatement(sql)) {
            query.setString(1, parameter);
            for (ResultSet rows = query.executeQuery(); rows.next(); ) {
                values.add(rows.getString(1));
            }
        } catch (SQLException | IOException e) {
            LOG.warn("The certificates in {} cannot be read: {}", directory, e.getMessage());
            closeAfter(e);
        }
        return values;
    }

    private void closeAfter(Exception failure) {
        close();
        damaged = failure instanceof SQLException sql
                && DAMAGE.contains(SQLiteErrorCode.getErrorCode(sql.getErrorCode()));
    }

    /** Returns whether a call has found the file damaged since the last {@link #close} or other failure. */
    boolean isDamaged() {
        return damaged;
    }

    private Connection connect() throws SQLException, IOException {
        if (connection == null) {
            new FileSystemDiskIo(directory).createDirectories(directory);
            SQLiteConfig config = new SQLiteConfig();
            config.setJournalMode(SQLiteConfig.JournalMode.WAL);
            config.setSynchronous(SQLiteConfig.SynchronousMode.FULL);
            config.setGetGeneratedKeys(false);
            connection = config.createConnection(
                    "jdbc:sqlite:" + directory.resolve(FILE).toUri());
            try (PreparedStatement create = connection.prepareStatement(
                    "create table if not exists " + table + " (hash text primary key, note text not null)")) {
                create.execute();
            }
        }
        return connection;
    }

    @Override
    public synchronized void close() {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) {
            LOG.warn("The certificates in {} cannot be closed: {}", directory, e.getMessage());
        }
        connection = null;
        damaged = false;
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
