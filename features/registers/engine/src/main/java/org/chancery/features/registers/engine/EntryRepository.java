package org.chancery.features.registers.engine;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.registers.RegisterDeclaration;

/**
 * Accesses one register's versions, indexes and holds. Whoever writes, or relies on a read, must {@link #lock} first. The
 * lock lasts until the quorum has committed the record, so the ledger has conflicting steps in the order in which they
 * ran.
 */
record EntryRepository(Connection connection, String register) {

    private static final int STRIPES = 64;

    /** Only loads use this stripe. It numbers their batches in the {@link ChangeRepository}. */
    static final int LOAD_STRIPE = STRIPES;

    private static final HexFormat HEX = HexFormat.of();
    private static final String SEPARATOR = "00";

    /** Above every byte of UTF-8. */
    private static final String RANGE_END = "ff";

    /** A deadlock on H2 and PostgreSQL, and a lock timeout on PostgreSQL. */
    private static final Set<String> LOCK_CONFLICTS = Set.of("40001", "40P01", "55P03");

    private static final String SELECT = "select * from CH_REGISTER_ENTRY E where REGISTER_ = ? and ";

    /** @param position continues the search after this entry */
    record Match(EntryVersion entry, String position) {}

    /** Creates the rows to lock, unless an earlier register of this name has left them. */
    void createLocks() {
        if (!Jdbc.exists(connection, "select 1 from CH_REGISTER_LOCK where REGISTER_ = ? and STRIPE_ = 0", register)) {
            for (int stripe = 0; stripe <= LOAD_STRIPE; stripe++) {
                Jdbc.update(
                        connection,
                        "insert into CH_REGISTER_LOCK (REGISTER_, STRIPE_, CHANGES_) values (?, ?, 0)",
                        register,
                        stripe);
            }
        }
    }

    /** @throws RuntimeException a {@linkplain EngineTransaction#conflict conflict} if the transaction must be retried */
    void lock(String key) {
        lock(stripe(key), stripe(key));
    }

    static int stripe(String key) {
        return Math.floorMod(key.hashCode(), STRIPES);
    }

    void lockAll() {
        lock(0, LOAD_STRIPE);
    }

    private void lock(int first, int last) {
        String sql = "select STRIPE_ from CH_REGISTER_LOCK where REGISTER_ = ? and STRIPE_ between ? and ?"
                + " order by STRIPE_ for update";
        try (PreparedStatement query = Jdbc.prepare(connection, sql, register, first, last)) {
            query.executeQuery().close();
        } catch (SQLException e) {
            if (e instanceof SQLTimeoutException || LOCK_CONFLICTS.contains(String.valueOf(e.getSQLState()))) {
                throw EngineTransaction.conflict("an entry of " + register + " is locked");
            }
            throw Jdbc.translate(e);
        }
    }

    Optional<EntryVersion> findLatest(String key) {
        return history(key, Integer.MAX_VALUE, 1).stream().findFirst();
    }

    /** Returns the highest version that had begun by the day and was recorded by the moment. */
    Optional<EntryVersion> find(String key, LocalDate validOn, Optional<Instant> recordedBy) {
        return Jdbc.first(
                connection,
                SELECT + "KEY_ = ? and VALID_FROM_ <= ? and RECORDED_AT_ <= ? order by VERSION_ desc limit 1",
                EntryRepository::read,
                register,
                encode(key),
                validOn.toEpochDay(),
                recordedBy.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE));
    }

    List<EntryVersion> history(String key, int before, int limit) {
        return Jdbc.query(
                connection,
                SELECT + "KEY_ = ? and VERSION_ < ? order by VERSION_ desc limit ?",
                EntryRepository::read,
                register,
                encode(key),
                before,
                limit);
    }

    /** Returns the keys of the entries that apply on the day, by the versions recorded until a time. */
    List<String> listKeys(LocalDate validOn, Instant recordedBy) {
        return Jdbc.query(
                connection,
                "select KEY_ from CH_REGISTER_ENTRY E where REGISTER_ = ? and VALID_FROM_ <= ? and CLOSED_ = 0"
                        + " and RECORDED_AT_ <= ?"
                        + " and not exists (select 1 from CH_REGISTER_ENTRY L where L.REGISTER_ = E.REGISTER_"
                        + " and L.KEY_ = E.KEY_ and L.VERSION_ > E.VERSION_ and L.VALID_FROM_ <= ?"
                        + " and L.RECORDED_AT_ <= ?) limit ?",
                row -> decode(row.getString(1)),
                register,
                validOn.toEpochDay(),
                recordedBy.toEpochMilli(),
                validOn.toEpochDay(),
                recordedBy.toEpochMilli(),
                RegisterReader.MAX_REFERENCES);
    }

    /** Returns whether one of these versions, inclusive, closed the entry. */
    boolean wasClosed(String key, int first, int last) {
        return Jdbc.exists(
                connection,
                SELECT + "KEY_ = ? and VERSION_ between ? and ? and CLOSED_ = 1 limit 1",
                register,
                encode(key),
                first,
                last);
    }

    /** Returns the key of the entry that a typed key means. Not for a personal register, which stores references. */
    Optional<String> resolveKey(String typed) {
        return TypedText.findKey(typed, key -> findLatest(key).isPresent());
    }

    /** Returns latest versions in the order of their keys. */
    List<Match> searchKeys(String prefix, String after, int limit) {
        return Jdbc.query(
                connection,
                SELECT + "KEY_ >= ? and KEY_ < ? and not exists (select 1 from CH_REGISTER_ENTRY L"
                        + " where L.REGISTER_ = E.REGISTER_ and L.KEY_ = E.KEY_ and L.VERSION_ = E.VERSION_ + 1)"
                        + " order by REGISTER_, KEY_ limit ?",
                row -> new Match(read(row), row.getString("KEY_")),
                register,
                rangeStart(encode(prefix), after),
                encode(prefix) + RANGE_END,
                limit);
    }

    /** Returns latest versions in the order of an indexed field, ignoring case. */
    List<Match> searchIndex(String field, String prefix, String after, int limit) {
        return Jdbc.strings(
                        connection,
                        "select TERM_ from CH_REGISTER_INDEX where REGISTER_ = ? and FIELD_ = ? and TERM_ >= ?"
                                + " and TERM_ < ? order by REGISTER_, FIELD_, TERM_ limit ?",
                        register,
                        field,
                        rangeStart(encodeValue(prefix), after),
                        encodeValue(prefix) + RANGE_END,
                        limit)
                .stream()
                .map(term ->
                        new Match(findLatest(decode(term).split("\0", 2)[1]).orElseThrow(), term))
                .toList();
    }

    private static String rangeStart(String prefix, String after) {
        return after.startsWith(prefix) && after.matches("[0-9a-f]{1,1540}") ? after + SEPARATOR : prefix;
    }

    /** @param previous the latest version so far */
    void insert(RegisterDeclaration declaration, Optional<EntryVersion> previous, EntryVersion entry) {
        Jdbc.update(
                connection,
                "insert into CH_REGISTER_ENTRY (REGISTER_, KEY_, VERSION_, VALID_FROM_, CLOSED_, RECORDED_AT_, SOURCE_,"
                        + " DOCUMENT_, CIPHERTEXTS_) values (?, ?, ?, ?, ?, ?, ?, ?, ?)",
                register,
                encode(entry.key()),
                entry.version(),
                entry.validFrom().toEpochDay(),
                entry.closed() ? 1 : 0,
                entry.recordedAt(),
                entry.source(),
                entry.documentText(),
                entry.ciphertexts());
        declaration.dateRules().forEach(rule -> new DueRuleRepository(connection).schedule(rule, previous, entry));
        for (String field : declaration.indexes()) {
            Optional<String> before = previous.flatMap(old -> term(field, old));
            if (!before.equals(term(field, entry))) {
                before.ifPresent(term -> Jdbc.update(
                        connection,
                        "delete from CH_REGISTER_INDEX where REGISTER_ = ? and FIELD_ = ? and TERM_ = ?",
                        register,
                        field,
                        term));
                index(field, entry);
            }
        }
    }

    void index(String field, EntryVersion entry) {
        term(field, entry)
                .ifPresent(term -> Jdbc.update(
                        connection,
                        "insert into CH_REGISTER_INDEX (REGISTER_, FIELD_, TERM_) values (?, ?, ?)",
                        register,
                        field,
                        term));
    }

    void dropIndex(String field) {
        Jdbc.update(connection, "delete from CH_REGISTER_INDEX where REGISTER_ = ? and FIELD_ = ?", register, field);
    }

    static Optional<String> term(String field, EntryVersion entry) {
        return Optional.ofNullable(entry.values().get(field))
                .map(value -> encodeValue(CaseValues.toText(value)) + SEPARATOR + encode(entry.key()));
    }

    /** Returns the number of the case that holds the entry. */
    Optional<String> findHolder(String key) {
        return Jdbc.first(
                connection,
                "select CASE_ from CH_REGISTER_HOLD where REGISTER_ = ? and KEY_ = ?",
                row -> row.getString(1),
                register,
                encode(key));
    }

    boolean isEmpty() {
        return Jdbc.first(connection, "select 1 from CH_REGISTER_ENTRY where REGISTER_ = ? limit 1", row -> 1, register)
                .isEmpty();
    }

    boolean hasHolds() {
        return Jdbc.first(connection, "select 1 from CH_REGISTER_HOLD where REGISTER_ = ? limit 1", row -> 1, register)
                .isPresent();
    }

    void hold(String key, String caseNumber) {
        Jdbc.update(
                connection,
                "insert into CH_REGISTER_HOLD (REGISTER_, KEY_, CASE_) values (?, ?, ?)",
                register,
                encode(key),
                caseNumber);
    }

    void release(String key) {
        Jdbc.update(connection, "delete from CH_REGISTER_HOLD where REGISTER_ = ? and KEY_ = ?", register, encode(key));
    }

    /** Releases a case's holds in all registers. */
    static void releaseAll(Connection connection, String caseNumber) {
        List<Map.Entry<String, String>> holds = Jdbc.query(
                connection,
                "select REGISTER_, KEY_ from CH_REGISTER_HOLD where CASE_ = ?",
                row -> Map.entry(row.getString(1), decode(row.getString(2))),
                caseNumber);
        for (Map.Entry<String, String> hold : holds) {
            EntryRepository entries = new EntryRepository(connection, hold.getKey());
            entries.lock(hold.getValue());
            entries.release(hold.getValue());
        }
    }

    private static EntryVersion read(ResultSet row) throws SQLException {
        return EntryVersion.parse(
                row.getString("DOCUMENT_"),
                row.getString("CIPHERTEXTS_"),
                Instant.ofEpochMilli(row.getLong("RECORDED_AT_")),
                row.getString("SOURCE_"));
    }

    private static String encodeValue(String value) {
        String lower = value.toLowerCase(Locale.ROOT);
        return encode(lower.substring(0, Math.min(lower.length(), RegisterDeclaration.MAX_KEY_LENGTH)));
    }

    static String encode(String text) {
        return HEX.formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    static String decode(String hex) {
        return new String(HEX.parseHex(hex), StandardCharsets.UTF_8);
    }
}
