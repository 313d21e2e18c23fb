package org.chancery.engine.notice;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.Notices.Delivery;
import org.chancery.engine.casefile.Sql;

/** Accesses {@code CH_NOTICE_OUTBOX}, which has one row per notification and channel and never contains addresses. */
record Outbox(Connection connection) {

    private static final String ONE = " where CASE_NUMBER_ = ? and NUMBER_ = ? and CHANNEL_ = ?";

    /** @param attempts the number of earlier attempts */
    record Item(String caseNumber, int number, String channel, int attempts) {}

    /** Enqueues a notification, unless it was enqueued for this channel before. */
    void put(String caseNumber, int number, String channel, Instant now) {
        if (!deliveries(caseNumber, number).containsKey(channel)) {
            Sql.change(
                    connection,
                    "insert into CH_NOTICE_OUTBOX (CASE_NUMBER_, NUMBER_, CHANNEL_, STATE_, ATTEMPTS_, CLAIM_, NEXT_AT_)"
                            + " values (?, ?, ?, ?, ?, ?, ?)",
                    caseNumber,
                    number,
                    channel,
                    Delivery.WAITING,
                    0,
                    "",
                    now);
        }
    }

    Map<String, Delivery> deliveries(String caseNumber, int number) {
        return Sql.ask(
                        connection,
                        "select CHANNEL_, STATE_ from CH_NOTICE_OUTBOX where CASE_NUMBER_ = ? and NUMBER_ = ?",
                        row -> Map.entry(row.getString(1), Delivery.valueOf(row.getString(2))),
                        caseNumber,
                        number)
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Returns the due items, oldest first. Only waiting items have a due time. */
    List<Item> due(String channel, Instant now, int most) {
        return Sql.ask(
                connection,
                "select CASE_NUMBER_, NUMBER_, ATTEMPTS_ from CH_NOTICE_OUTBOX where NEXT_AT_ > 0 and NEXT_AT_ <= ?"
                        + " and CHANNEL_ = ? order by NEXT_AT_ fetch first ? rows only",
                row -> new Item(row.getString(1), row.getInt(2), channel, row.getInt(3)),
                now,
                channel,
                most);
    }

    /** @param claim identifies this attempt uniquely, also across leaders */
    void claim(Item item, String claim) {
        set(item, Delivery.UNCONFIRMED, claim, Optional.empty());
    }

    boolean isClaimed(Item item, String claim) {
        return Sql.ask(
                        connection,
                        "select CLAIM_ from CH_NOTICE_OUTBOX" + ONE,
                        row -> row.getString(1),
                        item.caseNumber(),
                        item.number(),
                        item.channel())
                .contains(claim);
    }

    void end(Item item, Delivery state) {
        set(item, state, "", Optional.empty());
    }

    void again(Item item, Instant at) {
        set(item, Delivery.WAITING, "", Optional.of(at));
    }

    private void set(Item item, Delivery state, String claim, Optional<Instant> next) {
        Sql.change(
                connection,
                "update CH_NOTICE_OUTBOX set STATE_ = ?, ATTEMPTS_ = ?, CLAIM_ = ?, NEXT_AT_ = ?" + ONE,
                state,
                item.attempts() + 1,
                claim,
                next,
                item.caseNumber(),
                item.number(),
                item.channel());
    }
}
