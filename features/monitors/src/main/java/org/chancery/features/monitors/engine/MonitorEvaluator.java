package org.chancery.features.monitors.engine;

import java.sql.Connection;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.accounts.BookService.Transfer;
import org.chancery.features.accounts.engine.BalanceRepository;
import org.chancery.features.registers.RegisterService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Evaluates one monitor within one transaction. It writes nothing, so a backtest uses it too. */
final class MonitorEvaluator {

    private static final Logger LOG = LoggerFactory.getLogger(MonitorEvaluator.class);
    private static final int ACCOUNTS_PER_PAGE = 100;

    /** Follows the date in a cursor when the pass of that day has ended or failed. */
    private static final String DONE = "*";

    private final ModuleContext context;
    private final Connection connection;
    private final Monitor monitor;
    private final MonitorData data;

    /** A matched row, with its evidence. */
    record Match(
            Monitor monitor,
            Candidate candidate,
            MonitorDecision.Row row,
            Map<String, String> values,
            List<String> transfers) {

        /** Matches with the same rule and alert subject belong to one alert. */
        String alertSubject() {
            return String.join(" ", monitor.name(), candidate.subject(), candidate.counterparty())
                    .strip();
        }
    }

    /** @param cursor where the next page starts; unchanged if there is nothing more */
    record Page(List<Match> matches, int evaluated, String cursor) {}

    MonitorEvaluator(ModuleContext context, Connection connection, Monitor monitor) {
        this.context = context;
        this.connection = connection;
        this.monitor = monitor;
        this.data = new MonitorData(connection, monitor);
    }

    /** Returns the most urgent match for each alert that a posted transfer concerns. */
    List<Match> evaluate(Transfer transfer) {
        try {
            data.book();
            return evaluate(data.findCandidates(transfer));
        } catch (NotPermitted withdrawn) {
            return List.of(failureOfAll(withdrawn));
        }
    }

    /** Evaluates the next accounts of today's pass, or the next changed entries. Other monitors have no pages. */
    Page evaluateNext(String cursor) {
        Instant now = context.clock().instant();
        String today = LocalDate.ofInstant(now, context.config().zone()) + " ";
        try {
            List<Candidate> candidates = List.of();
            String next = cursor;
            if (monitor.watch() instanceof Monitor.Daily daily && !cursor.equals(today + DONE)) {
                candidates = new BalanceRepository(connection, data.book())
                                .findByType(
                                        daily.type(), cursor.startsWith(today) ? cursor.substring(today.length()) : "")
                                .stream()
                                .limit(ACCOUNTS_PER_PAGE)
                                .map(account -> new Candidate(account.name(), "", now, List.of(), 0))
                                .toList();
                next = today
                        + (candidates.size() < ACCOUNTS_PER_PAGE
                                ? DONE
                                : candidates.getLast().subject());
            } else if (monitor.watch() instanceof Monitor.Entries entries) {
                data.requireRegister(entries.register());
                RegisterService.Changes changes = MonitorsModule.local(context, RegisterService.class)
                        .changes(Actor.TWIN, entries.register(), cursor.endsWith(DONE) ? "" : cursor);
                candidates = changes.entries().stream()
                        .filter(entry -> !entry.closed())
                        .map(entry -> new Candidate(entry.key(), "", now, List.of(), entry.version()))
                        .toList();
                next = changes.entries().isEmpty() ? cursor : changes.position();
            }
            return new Page(evaluate(candidates), candidates.size(), next);
        } catch (NotPermitted withdrawn) {
            return new Page(List.of(failureOfAll(withdrawn)), 0, today + DONE); // reported once a day
        }
    }

    private List<Match> evaluate(List<Candidate> candidates) {
        Map<List<String>, Match> byAlert = new LinkedHashMap<>();
        for (Candidate candidate : candidates) {
            for (Match match : match(candidate)) {
                byAlert.merge(
                        List.of(match.row().rule(), match.alertSubject()),
                        match,
                        (first, later) -> later.row().priority() < first.row().priority() ? later : first);
            }
        }
        return List.copyOf(byAlert.values());
    }

    /** A failure becomes an alert, so that it neither goes unnoticed nor holds up later transfers. */
    private List<Match> match(Candidate candidate) {
        MeasureCalculator measures =
                new MeasureCalculator(monitor, data, candidate, context.config().zone());
        try {
            return monitor
                    .decision()
                    .evaluate(measures::get, candidate.at(), context.config().zone())
                    .stream()
                    .map(row -> {
                        Set<String> names = new HashSet<>(row.tested());
                        names.addAll(monitor.caseFields());
                        return new Match(
                                monitor,
                                candidate,
                                row,
                                measures.describe(names),
                                measures.findTransferIds(row.tested()));
                    })
                    .toList();
        } catch (NotPermitted | InvalidInput failure) {
            LOG.debug("The monitor {} has failed", monitor.name(), failure);
            Map<String, String> values = measures.describe(Set.of());
            values.put("error", failure.code());
            return List.of(
                    new Match(monitor, candidate, MonitorDecision.FAILED, values, measures.findTransferIds(Set.of())));
        }
    }

    /** Reveals nothing of what the monitor may no longer read. */
    private Match failureOfAll(NotPermitted failure) {
        Candidate none = new Candidate("", "", context.clock().instant(), List.of(), 0);
        return new Match(monitor, none, MonitorDecision.FAILED, Map.of("error", failure.code()), List.of());
    }
}
