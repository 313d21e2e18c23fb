package org.chancery.features.attestations.engine;

import java.security.SecureRandom;
import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.attestations.engine.CredentialWriteService.Place;
import org.chancery.features.attestations.engine.CredentialWriteService.Reservation;
import org.chancery.features.attestations.token.StatusList;

/** Accesses {@code CH_CREDENTIAL} within one transaction. */
record CredentialRepository(Connection connection) {

    /** After this many occupied places in a row, the next list is started. A list is then about two thirds full. */
    private static final int MAX_COLLISIONS = 16;

    /** Bounds the rows that one holder can cause. */
    private static final int MAX_PER_DOCUMENT = 100;

    private static final SecureRandom RANDOM = new SecureRandom();

    /** @param document its code */
    record Row(int list, int index, String document) {}

    Place reserve(Reservation request) {
        Optional<Place> earlier = Jdbc.first(
                connection,
                "select ATTEMPT_, LIST_, INDEX_ from CH_CREDENTIAL where OFFER_ = ?",
                row -> row.getString(1).equals(request.attempt())
                        ? new Place("", row.getInt(2), row.getInt(3))
                        : new Place("credential.invalid-grant", 0, 0),
                request.offer());
        return earlier.orElseGet(() -> findByDocument(request.document()).size() < MAX_PER_DOCUMENT
                ? insert(request)
                : new Place("credential.too-many", 0, 0));
    }

    /** Chooses a random place, so that an index says nothing about its neighbours. */
    private Place insert(Reservation request) {
        int list = Math.max(0, countLists() - 1);
        int index = RANDOM.nextInt(StatusList.SIZE);
        for (int collisions = 1;
                Jdbc.exists(connection, "select 1 from CH_CREDENTIAL where LIST_ = ? and INDEX_ = ?", list, index);
                collisions++) {
            list += collisions % MAX_COLLISIONS == 0 ? 1 : 0;
            index = RANDOM.nextInt(StatusList.SIZE);
        }
        Jdbc.update(
                connection,
                "insert into CH_CREDENTIAL (LIST_, INDEX_, OFFER_, ATTEMPT_, CODE_, ENTRY_) values (?, ?, ?, ?, ?, ?)",
                list,
                index,
                request.offer(),
                request.attempt(),
                request.document(),
                request.entry());
        return new Place("", list, index);
    }

    int countLists() {
        return (int) Jdbc.number(connection, "select coalesce(max(LIST_), -1) + 1 from CH_CREDENTIAL");
    }

    Optional<Row> find(int list, int index) {
        return Jdbc.first(
                connection,
                "select CODE_ from CH_CREDENTIAL where LIST_ = ? and INDEX_ = ?",
                row -> new Row(list, index, row.getString(1)),
                list,
                index);
    }

    List<Row> findByDocument(String code) {
        return query("CODE_", code);
    }

    List<Row> findByEntry(String entry) {
        return query("ENTRY_", entry);
    }

    List<Row> findByList(int list) {
        return query("LIST_", list);
    }

    private List<Row> query(String column, Object value) {
        return Jdbc.query(
                connection,
                "select LIST_, INDEX_, CODE_ from CH_CREDENTIAL where " + column + " = ?",
                row -> new Row(row.getInt(1), row.getInt(2), row.getString(3)),
                value);
    }
}
