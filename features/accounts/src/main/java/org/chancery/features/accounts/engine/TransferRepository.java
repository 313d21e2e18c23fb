package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.BookService.Flow;
import org.chancery.features.accounts.BookService.Transfer;

/** Accesses one book's transfers. Each query is ordered like an index, which H2 uses only if all its columns are named. */
public record TransferRepository(Connection connection, Book book) {

    private static final String AFTER_ALL = "g";
    private static final int MAX_FLOWS = 50;

    /** Orders the transfers of one millisecond. It follows real time, so the next leader continues it. */
    private static final AtomicLong SEQUENCE = new AtomicLong();

    /** The side of a transfer on which an account stands. */
    public enum Side {
        FROM,
        TO
    }

    static String nextPosition(Instant at) {
        long micros = Clock.systemUTC().millis() * 1_000; // not the engine's clock, which may stand still
        return position(at) + "%014x".formatted(SEQUENCE.updateAndGet(last -> Math.max(last + 1, micros)));
    }

    /** Returns a position before those of all transfers at this time. */
    public static String position(Instant at) {
        return "%012x".formatted(at.toEpochMilli());
    }

    /** @param record the id of the current record; needed only for a transfer without a case */
    void insert(Transfer transfer, String record) {
        Jdbc.update(
                connection,
                "insert into CH_BOOK_TRANSFER (BOOK_, ID_, POSITION_, KIND_, FROM_, TO_, AMOUNT_, PURPOSE_, REFERENCE_, FLAGGED_, CASE_, RECORD_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                book.name(),
                transfer.id(),
                transfer.position(),
                transfer.kind(),
                transfer.from(),
                transfer.to(),
                transfer.amount().unscaledValue().longValueExact(),
                transfer.purpose(),
                transfer.reference(),
                transfer.flagged() ? 1 : 0,
                transfer.caseNumber().orElse(""),
                record);
    }

    public Optional<Transfer> find(String id) {
        return query("ID_ = ?", id).stream().findFirst();
    }

    String findRecord(String id) {
        return Jdbc.strings(
                        connection, "select RECORD_ from CH_BOOK_TRANSFER where BOOK_ = ? and ID_ = ?", book.name(), id)
                .getFirst();
    }

    /** Returns the transfers after a position, oldest first. */
    public List<Transfer> findAfter(String after, int limit) {
        return query("POSITION_ > ? order by BOOK_, POSITION_ limit ?", after, limit);
    }

    /**
     * Returns the transfers from or to an account between two positions, newest first.
     *
     * @param before empty for no upper bound
     */
    public List<Transfer> findByAccount(Side side, String account, String after, String before, int limit) {
        return query(
                "%1$s_ = ? and POSITION_ > ? and POSITION_ < ? order by BOOK_ desc, %1$s_ desc, POSITION_ desc limit ?"
                        .formatted(side),
                account,
                after,
                before.isEmpty() ? AFTER_ALL : before,
                limit);
    }

    List<Transfer> findLatest(int limit) {
        return query("POSITION_ < ? order by BOOK_ desc, POSITION_ desc limit ?", AFTER_ALL, limit);
    }

    List<Flow> findFlows(Side side, String account) {
        return Jdbc.query(
                connection,
                "select FROM_, TO_, sum(AMOUNT_), count(*) from CH_BOOK_TRANSFER where BOOK_ = ? and " + side
                        + "_ = ? group by FROM_, TO_ order by 3 desc, 1, 2 limit ?",
                row -> new Flow(
                        row.getString(1),
                        row.getString(2),
                        row.getBigDecimal(3).movePointLeft(book.scale()),
                        row.getLong(4)),
                book.name(),
                account,
                MAX_FLOWS);
    }

    BalanceRepository.Balance sum(String account) {
        return new BalanceRepository.Balance(
                sum(Side.TO, account, "<>") - sum(Side.FROM, account, "="),
                sum(Side.FROM, account, "<>") - sum(Side.TO, account, "="),
                0,
                false);
    }

    private long sum(Side side, String account, String comparedWithReversal) {
        return Jdbc.number(
                connection,
                "select coalesce(sum(AMOUNT_), 0) from CH_BOOK_TRANSFER where BOOK_ = ? and %s_ = ? and KIND_ %s 'REVERSAL'"
                        .formatted(side, comparedWithReversal),
                book.name(),
                account);
    }

    private List<Transfer> query(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select * from CH_BOOK_TRANSFER where BOOK_ = ? and " + condition,
                this::read,
                Stream.concat(Stream.of(book.name()), Stream.of(values)).toArray());
    }

    private Transfer read(ResultSet row) throws SQLException {
        String position = row.getString("POSITION_");
        return new Transfer(
                row.getString("ID_"),
                position,
                Instant.ofEpochMilli(Long.parseLong(position.substring(0, 12), 16)),
                BookService.Kind.valueOf(row.getString("KIND_")),
                row.getString("FROM_"),
                row.getString("TO_"),
                book.toDecimal(row.getLong("AMOUNT_")),
                row.getString("PURPOSE_"),
                row.getString("REFERENCE_"),
                row.getInt("FLAGGED_") == 1,
                Optional.of(row.getString("CASE_")).filter(number -> !number.isEmpty()));
    }
}
