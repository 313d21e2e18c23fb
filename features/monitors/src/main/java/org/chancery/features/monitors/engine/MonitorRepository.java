package org.chancery.features.monitors.engine;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.BookService.Transfer;
import org.chancery.features.accounts.engine.TransferRepository;
import org.chancery.features.alerts.Audience;
import org.chancery.features.monitors.MonitorService;
import org.chancery.features.monitors.MonitorService.Evidence;

/** Accesses the deployed monitors, their queue of transfers, and the evidence of their alerts. */
record MonitorRepository(Connection connection) {

    private static final int MAX_ROWS = 100;

    /** @param pack the hash of the pack's files */
    record Deployed(String name, String process, String pack, Audience audience, String cursor) {}

    /** Transfers that are posted but not evaluated. */
    record Queued(String id, String book, List<String> transfers) {}

    List<Deployed> findAll() {
        return Jdbc.query(
                connection,
                "select * from CH_MONITOR order by NAME_",
                row -> new Deployed(
                        row.getString("NAME_"),
                        row.getString("PROCESS_"),
                        row.getString("PACK_"),
                        new Audience(row.getString("AUDIENCE_")),
                        row.getString("CURSOR_")));
    }

    void insert(Monitor monitor, String pack) {
        Jdbc.update(
                connection,
                "insert into CH_MONITOR (NAME_, PROCESS_, PACK_, AUDIENCE_, BOOK_, CURSOR_) values (?, ?, ?, ?, ?, ?)",
                monitor.name(),
                monitor.process(),
                pack,
                monitor.audience().department(),
                monitor.followedBook(),
                "");
    }

    void delete(String name) {
        Jdbc.update(connection, "delete from CH_MONITOR where NAME_ = ?", name);
    }

    /** Returns false, and changes nothing, if the row has changed since it was read. */
    boolean moveCursor(Deployed monitor, String cursor) {
        return Jdbc.exists(
                        connection,
                        "select 1 from CH_MONITOR where NAME_ = ? and PACK_ = ? and CURSOR_ = ? for update",
                        monitor.name(),
                        monitor.pack(),
                        monitor.cursor())
                && Jdbc.update(connection, "update CH_MONITOR set CURSOR_ = ? where NAME_ = ?", cursor, monitor.name())
                        > 0;
    }

    /** Queues the transfers if a monitor follows their book. */
    void enqueue(String book, List<Transfer> transfers) {
        if (!Jdbc.exists(connection, "select 1 from CH_MONITOR where BOOK_ = ? limit 1", book)) {
            return;
        }
        for (int from = 0; from < transfers.size(); from += BookService.MAX_BATCH) {
            List<Transfer> part = transfers.subList(from, Math.min(transfers.size(), from + BookService.MAX_BATCH));
            Transfer first = part.getFirst();
            String sequence = first.position()
                    .substring(TransferRepository.position(first.at()).length());
            insert(new Queued(
                    sequence + first.id(), book, part.stream().map(Transfer::id).toList()));
        }
    }

    private void insert(Queued queued) {
        Jdbc.update(
                connection,
                "insert into CH_MONITOR_QUEUE (ID_, BOOK_, TRANSFERS_) values (?, ?, ?)",
                queued.id(),
                queued.book(),
                String.join(" ", queued.transfers()));
    }

    /** Returns the oldest rows of the queue. */
    List<Queued> findQueued() {
        return Jdbc.query(
                connection,
                "select * from CH_MONITOR_QUEUE order by ID_ limit ?",
                row -> new Queued(
                        row.getString("ID_"),
                        row.getString("BOOK_"),
                        List.of(row.getString("TRANSFERS_").split(" ", -1))),
                MAX_ROWS);
    }

    /** Removes a row's first transfers. Returns false, and changes nothing, if another leader has removed any. */
    boolean dequeue(Queued queued, int count) {
        if (!Jdbc.exists(
                connection,
                "select 1 from CH_MONITOR_QUEUE where ID_ = ? and TRANSFERS_ = ?",
                queued.id(),
                String.join(" ", queued.transfers()))) {
            return false;
        }
        List<String> rest = queued.transfers().subList(count, queued.transfers().size());
        if (rest.isEmpty()) {
            Jdbc.update(connection, "delete from CH_MONITOR_QUEUE where ID_ = ?", queued.id());
        } else {
            Jdbc.update(
                    connection,
                    "update CH_MONITOR_QUEUE set TRANSFERS_ = ? where ID_ = ?",
                    String.join(" ", rest),
                    queued.id());
        }
        return true;
    }

    void insertEvidence(String alert, String json) {
        long position = Jdbc.number(connection, "select count(*) from CH_MONITOR_EVIDENCE where ALERT_ = ?", alert);
        Jdbc.update(
                connection,
                "insert into CH_MONITOR_EVIDENCE (ALERT_, ORDINAL_, JSON_) values (?, ?, ?)",
                alert,
                position,
                json);
    }

    /** Each row adds a member or raises the priority, so an alert has few. */
    List<Evidence> findEvidence(String alert) {
        return Jdbc.query(
                connection,
                "select JSON_ from CH_MONITOR_EVIDENCE where ALERT_ = ? order by ORDINAL_",
                row -> JsonCodec.read(row.getString(1), Evidence.class),
                alert);
    }

    List<String> findAlerts(String after) {
        return Jdbc.strings(
                connection,
                "select ALERT_ from CH_MONITOR_EVIDENCE where ALERT_ > ? and ORDINAL_ = 0 order by ALERT_ limit ?",
                after,
                MonitorService.PAGE_SIZE);
    }

    void requestCase(String alert) {
        if (!Jdbc.exists(connection, "select 1 from CH_MONITOR_CASE_REQUEST where ALERT_ = ?", alert)) {
            Jdbc.update(connection, "insert into CH_MONITOR_CASE_REQUEST (ALERT_) values (?)", alert);
        }
    }

    Optional<String> findCaseRequest(String after) {
        return Jdbc.first(
                connection,
                "select ALERT_ from CH_MONITOR_CASE_REQUEST where ALERT_ > ? order by ALERT_ limit 1",
                row -> row.getString(1),
                after);
    }

    void deleteCaseRequest(String alert) {
        Jdbc.update(connection, "delete from CH_MONITOR_CASE_REQUEST where ALERT_ = ?", alert);
    }
}
