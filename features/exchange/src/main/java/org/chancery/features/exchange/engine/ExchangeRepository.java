package org.chancery.features.exchange.engine;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.exchange.Exchange;
import org.chancery.features.exchange.Exchange.Direction;
import org.chancery.features.exchange.Exchange.State;
import org.chancery.features.exchange.ExchangeAuditService;

/** Accesses one endpoint's rows in {@code CH_EXCHANGE}, within one transaction. */
record ExchangeRepository(Connection connection, String endpoint) {

    /**
     * @param details a {@link Call} or a {@link Served}, as JSON
     * @param content an {@link ExchangeContent}; empty for an inbound exchange
     */
    record Row(Exchange exchange, String peerReceipt, String details, String content) {

        Call call() {
            return JsonCodec.read(details, Call.class);
        }

        Served served() {
            return JsonCodec.read(details, Served.class);
        }
    }

    /** @param step the execution id of the waiting step */
    record Call(String caseNumber, String step, String definitionId, ConnectorTask task) {}

    /** @param result the response's values, unless they come from a register */
    record Served(String record, Map<String, Object> result) {}

    /** A call that has not ended. */
    record Waiting(String endpoint, String id, String step) {}

    static String idPrefix(LocalDate day) {
        return DateTimeFormatter.BASIC_ISO_DATE.format(day) + "-";
    }

    /** Returns those of all endpoints, oldest first. */
    static List<Waiting> findWaiting(Connection connection) {
        return Jdbc.query(
                connection,
                "select ENDPOINT_, ID_, DETAILS_ from CH_EXCHANGE where STATE_ = ?"
                        + OwnedRows.andCase(connection, "CASE_") + " order by AT_",
                row -> new Waiting(
                        row.getString(1),
                        row.getString(2),
                        JsonCodec.parse(row.getString(3)).path("step").asString("")),
                State.WAITING);
    }

    Optional<Row> find(String id, Direction direction) {
        return select(id, direction, "");
    }

    Optional<Row> lock(String id, Direction direction) {
        return select(id, direction, " for update");
    }

    private Optional<Row> select(String id, Direction direction, String locking) {
        return Jdbc.first(
                connection,
                "select * from CH_EXCHANGE where ENDPOINT_ = ? and ID_ = ? and DIRECTION_ = ?" + locking,
                row -> new Row(
                        read(row),
                        row.getString("PEER_RECEIPT_"),
                        row.getString("DETAILS_"),
                        row.getString("CONTENT_")),
                endpoint,
                id,
                direction);
    }

    /** Returns a page of a day's exchanges by id. */
    List<Exchange> list(LocalDate day, String after) {
        String prefix = idPrefix(day);
        return Jdbc.query(
                connection,
                "select ID_, DIRECTION_, OPERATION_, STATE_, AT_, REQUEST_, RESPONSE_ from CH_EXCHANGE"
                        + " where ENDPOINT_ = ? and ID_ > ? and ID_ < ? order by ENDPOINT_, ID_, DIRECTION_ limit "
                        + ExchangeAuditService.PAGE_SIZE,
                ExchangeRepository::read,
                endpoint,
                after.startsWith(prefix) ? after : prefix,
                prefix + "g"); // the rest of an id is hex
    }

    boolean hasCase(String caseNumber) {
        return Jdbc.exists(
                connection,
                "select 1 from CH_EXCHANGE where CASE_ = ? and ENDPOINT_ = ? limit 1",
                caseNumber,
                endpoint);
    }

    /** @param caseNumber the case that makes the call, or that it has opened; otherwise empty */
    void insert(Row row, String caseNumber) {
        Exchange exchange = row.exchange();
        Jdbc.update(
                connection,
                "insert into CH_EXCHANGE (ENDPOINT_, ID_, DIRECTION_, OPERATION_, STATE_, AT_, REQUEST_, RESPONSE_, PEER_RECEIPT_,"
                        + " DETAILS_, CONTENT_, CASE_) values (" + Jdbc.placeholders(12) + ")",
                endpoint,
                exchange.id(),
                exchange.direction(),
                exchange.operation(),
                exchange.state(),
                exchange.at(),
                exchange.request(),
                exchange.response(),
                row.peerReceipt(),
                row.details(),
                row.content(),
                caseNumber);
    }

    void endCall(String id, State state, Instant at, String response, String peerReceipt, String content) {
        Jdbc.update(
                connection,
                "update CH_EXCHANGE set STATE_ = ?, AT_ = ?, RESPONSE_ = ?, PEER_RECEIPT_ = ?, CONTENT_ = ?"
                        + " where ENDPOINT_ = ? and ID_ = ? and DIRECTION_ = ?",
                state,
                at,
                response,
                peerReceipt,
                content,
                endpoint,
                id,
                Direction.OUTBOUND);
    }

    private static Exchange read(ResultSet row) throws SQLException {
        return new Exchange(
                row.getString("ID_"),
                Direction.valueOf(row.getString("DIRECTION_")),
                row.getString("OPERATION_"),
                State.valueOf(row.getString("STATE_")),
                row.getLong("AT_"),
                row.getString("REQUEST_"),
                row.getString("RESPONSE_"));
    }
}
