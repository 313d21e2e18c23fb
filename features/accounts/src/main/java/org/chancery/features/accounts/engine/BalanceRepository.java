package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.BookService.Account;

/** Accesses the running balances of one book's accounts with a limit. */
public record BalanceRepository(Connection connection, Book book) {

    /** An account's totals in minor units. */
    record Balance(long received, long spent, long reserved, boolean frozen) {

        static final Balance EMPTY = new Balance(0, 0, 0, false);

        long available() {
            return received - spent - reserved;
        }

        Balance plus(long moreReceived, long moreSpent, long moreReserved) {
            return new Balance(received + moreReceived, spent + moreSpent, reserved + moreReserved, frozen);
        }
    }

    Optional<Balance> find(String account) {
        return Jdbc.first(
                connection,
                "select * from CH_BOOK_BALANCE where BOOK_ = ? and TYPE_ = ? and ACCOUNT_ = ?",
                BalanceRepository::read,
                book.name(),
                Book.typeOf(account),
                account);
    }

    /** Returns any account. Without a limit, its transfers are added up. */
    public Account account(String account) {
        return toAccount(
                account,
                book.hasLimit(account)
                        ? find(account).orElse(Balance.EMPTY)
                        : new TransferRepository(connection, book).sum(account));
    }

    /** See {@link BookService#accounts}. */
    public List<Account> findByType(String type, String after) {
        return Jdbc.query(
                connection,
                "select * from CH_BOOK_BALANCE where BOOK_ = ? and TYPE_ = ? and ACCOUNT_ > ? order by BOOK_, TYPE_, ACCOUNT_ limit ?",
                row -> toAccount(row.getString("ACCOUNT_"), read(row)),
                book.name(),
                type,
                after,
                BookService.MAX_BATCH);
    }

    void save(String account, Balance balance, boolean exists) {
        Jdbc.update(
                connection,
                exists
                        ? "update CH_BOOK_BALANCE set RECEIVED_ = ?, SPENT_ = ?, RESERVED_ = ?, FROZEN_ = ? where BOOK_ = ? and TYPE_ = ? and ACCOUNT_ = ?"
                        : "insert into CH_BOOK_BALANCE (RECEIVED_, SPENT_, RESERVED_, FROZEN_, BOOK_, TYPE_, ACCOUNT_) values (?, ?, ?, ?, ?, ?, ?)",
                balance.received(),
                balance.spent(),
                balance.reserved(),
                balance.frozen() ? 1 : 0,
                book.name(),
                Book.typeOf(account),
                account);
    }

    private Account toAccount(String name, Balance balance) {
        return new Account(
                name,
                book.toDecimal(balance.received()),
                book.toDecimal(balance.spent()),
                book.toDecimal(balance.reserved()),
                balance.frozen());
    }

    private static Balance read(ResultSet row) throws SQLException {
        return new Balance(
                row.getLong("RECEIVED_"), row.getLong("SPENT_"), row.getLong("RESERVED_"), row.getInt("FROZEN_") == 1);
    }
}
