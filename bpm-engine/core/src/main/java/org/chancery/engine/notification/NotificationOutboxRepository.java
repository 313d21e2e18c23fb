package org.chancery.engine.notification;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.api.notification.NotificationService.DeliveryStatus;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_NOTIFICATION_OUTBOX}, which has one row per notification and channel and never contains addresses. */
record NotificationOutboxRepository(Connection connection) {

    private static final String BY_KEY = " where CASE_NUMBER_ = ? and NUMBER_ = ? and CHANNEL_ = ?";

    /** @param attempts the number of earlier attempts */
    record Item(String caseNumber, int number, String channel, int attempts) {}

    /** Enqueues a notification, unless it was enqueued for this channel before. */
    void enqueue(String caseNumber, int number, String channel, Instant now) {
        if (!deliveries(caseNumber, number).containsKey(channel)) {
            Jdbc.update(
                    connection,
                    "insert into CH_NOTIFICATION_OUTBOX (CASE_NUMBER_, NUMBER_, CHANNEL_, STATE_, ATTEMPTS_, CLAIM_, NEXT_AT_)"
                            + " values (?, ?, ?, ?, ?, ?, ?)",
                    caseNumber,
                    number,
                    channel,
                    DeliveryStatus.WAITING,
                    0,
                    "",
                    now);
        }
    }

    Map<String, DeliveryStatus> deliveries(String caseNumber, int number) {
        return Jdbc.query(
                        connection,
                        "select CHANNEL_, STATE_ from CH_NOTIFICATION_OUTBOX where CASE_NUMBER_ = ? and NUMBER_ = ?",
                        row -> Map.entry(row.getString(1), DeliveryStatus.valueOf(row.getString(2))),
                        caseNumber,
                        number)
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the due items, oldest first. Only waiting items have a due time. */
    List<Item> findDue(String channel, Instant now, int limit) {
        return Jdbc.query(
                connection,
                "select CASE_NUMBER_, NUMBER_, ATTEMPTS_ from CH_NOTIFICATION_OUTBOX where NEXT_AT_ > 0 and NEXT_AT_ <= ?"
                        + OwnedRows.andCase(connection, "CASE_NUMBER_")
                        + " and CHANNEL_ = ? order by NEXT_AT_ fetch first ? rows only",
                row -> new Item(row.getString(1), row.getInt(2), channel, row.getInt(3)),
                now,
                channel,
                limit);
    }

    /** @param claimId identifies this attempt uniquely, also across leaders */
    void claim(Item item, String claimId) {
        update(item, DeliveryStatus.UNCONFIRMED, claimId, Optional.empty());
    }

    boolean isClaimed(Item item, String claimId) {
        new CaseRepository(connection).findByNumber(item.caseNumber()); // it may have been archived since the claim
        return Jdbc.strings(
                        connection,
                        "select CLAIM_ from CH_NOTIFICATION_OUTBOX" + BY_KEY,
                        item.caseNumber(),
                        item.number(),
                        item.channel())
                .contains(claimId);
    }

    void complete(Item item, DeliveryStatus state) {
        update(item, state, "", Optional.empty());
    }

    void scheduleRetry(Item item, Instant at) {
        update(item, DeliveryStatus.WAITING, "", Optional.of(at));
    }

    private void update(Item item, DeliveryStatus state, String claimId, Optional<Instant> next) {
        Jdbc.update(
                connection,
                "update CH_NOTIFICATION_OUTBOX set STATE_ = ?, ATTEMPTS_ = ?, CLAIM_ = ?, NEXT_AT_ = ?" + BY_KEY,
                state,
                item.attempts() + 1,
                claimId,
                next,
                item.caseNumber(),
                item.number(),
                item.channel());
    }
}
