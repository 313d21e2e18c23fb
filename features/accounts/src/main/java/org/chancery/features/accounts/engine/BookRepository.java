package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.accounts.Book;

/** Accesses the deployed books and their locks. */
public record BookRepository(Connection connection) {

    private static final int STRIPES = 128;
    private static final int MAX_CACHED = 200;
    private static final Map<String, Book> PARSED = new ConcurrentHashMap<>();

    /** @param processes those of the owning pack, the main one first */
    public record Declared(Book book, List<String> processes, String file) {

        String owner() {
            return processes.getFirst();
        }

        public boolean allows(String process) {
            return processes.contains(process) || book.writers().contains(process);
        }

        boolean isCustodian(Actor actor) {
            return actor.worksIn(book.custodian());
        }

        /** Returns whether the user reads the book by their position. */
        public boolean isStaff(Actor actor) {
            return actor.hasRole(Actor.Role.AUDITOR)
                    || isCustodian(actor)
                    || book.readers().stream().anyMatch(actor::worksIn);
        }
    }

    public Optional<Declared> find(String name) {
        return Jdbc.first(connection, "select * from CH_BOOK where NAME_ = ?", BookRepository::read, name);
    }

    /** @throws NotFound unless the book exists and meets the condition */
    Declared require(String name, Predicate<Declared> visible) {
        return find(name).filter(visible).orElseThrow(() -> new NotFound("book", name));
    }

    /** @throws NotPermitted if the user reads the book, but is not one of its custodian's clerks */
    Declared requireCustodian(Actor actor, String name) {
        Declared declared = require(name, found -> found.book().published() || found.isStaff(actor));
        if (!declared.isCustodian(actor)) {
            throw new NotPermitted("book.custodian-only", Map.of("book", name));
        }
        return declared;
    }

    Optional<LocalDate> findClosedUntil(String name) {
        return Jdbc.first(
                connection,
                "select LAST_DAY_ from CH_BOOK_PERIOD where BOOK_ = ? order by BOOK_ desc, LAST_DAY_ desc limit 1",
                row -> LocalDate.parse(row.getString(1)),
                name);
    }

    /**
     * Accepts a past day after the closed periods. Steps and statements are dated today, so they never fall into one.
     */
    void requirePeriodEnd(String name, LocalDate lastDay, LocalDate today) {
        if (!lastDay.isBefore(today) || !lastDay.isAfter(findClosedUntil(name).orElse(LocalDate.EPOCH))) {
            throw new EngineException.InvalidInput("lastDay", "book.period-end", Map.of());
        }
    }

    void closePeriod(String name, LocalDate lastDay, LocalDate today) {
        lockAll(name); // waits for imports that have already checked their dates
        requirePeriodEnd(name, lastDay, today);
        Jdbc.update(
                connection, "insert into CH_BOOK_PERIOD (BOOK_, LAST_DAY_) values (?, ?)", name, lastDay.toString());
    }

    List<Declared> findAll() {
        return Jdbc.query(connection, "select * from CH_BOOK order by NAME_", BookRepository::read);
    }

    String definitionId(Declared declared) {
        return EngineTransaction.of(connection)
                .findVersions(declared.owner())
                .getFirst()
                .definitionId();
    }

    /** Returns whether anything was posted, reserved, frozen or requested in the book. */
    boolean isUsed(String name) {
        return Stream.of("CH_BOOK_TRANSFER", "CH_BOOK_BALANCE", "CH_BOOK_STEP", "CH_PAYMENT", "CH_BOOK_PERIOD")
                .anyMatch(
                        table -> Jdbc.exists(connection, "select 1 from " + table + " where BOOK_ = ? limit 1", name));
    }

    void save(Declared declared) {
        String name = declared.book().name();
        if (!Jdbc.exists(connection, "select 1 from CH_BOOK_LOCK where BOOK_ = ? limit 1", name)) {
            IntStream.range(0, STRIPES)
                    .forEach(stripe -> Jdbc.update(
                            connection, "insert into CH_BOOK_LOCK (BOOK_, STRIPE_) values (?, ?)", name, stripe));
        }
        delete(name);
        Jdbc.update(
                connection,
                "insert into CH_BOOK (NAME_, PROCESSES_, FILE_) values (?, ?, ?)",
                name,
                String.join(" ", declared.processes()),
                declared.file());
    }

    void delete(String name) {
        Jdbc.update(connection, "delete from CH_BOOK where NAME_ = ?", name);
    }

    /** Locks the stripes of these names in ascending order, until the transaction ends. */
    void lock(String book, Collection<String> names) {
        lockStripes(
                book,
                names.stream()
                        .mapToInt(name -> Math.floorMod(name.hashCode(), STRIPES))
                        .distinct()
                        .sorted());
    }

    void lockAll(String book) {
        lockStripes(book, IntStream.range(0, STRIPES));
    }

    private void lockStripes(String book, IntStream stripes) {
        stripes.forEach(stripe -> Jdbc.strings(
                connection, "select BOOK_ from CH_BOOK_LOCK where BOOK_ = ? and STRIPE_ = ? for update", book, stripe));
    }

    static Book parse(String file) {
        if (PARSED.size() > MAX_CACHED) {
            PARSED.clear();
        }
        return PARSED.computeIfAbsent(file, BookParser::parse);
    }

    private static Declared read(ResultSet row) throws SQLException {
        String file = row.getString("FILE_");
        return new Declared(parse(file), List.of(row.getString("PROCESSES_").split(" ")), file);
    }
}
