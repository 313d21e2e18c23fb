package org.chancery.features.alerts.engine;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.Audience;
import org.chancery.features.alerts.OnCallService;
import org.chancery.features.alerts.OnCallService.Delivery;
import org.chancery.features.alerts.OnCallService.Level;
import org.chancery.features.alerts.OnCallService.Notice;
import org.chancery.features.alerts.OnCallService.NoticeKey;
import org.chancery.features.alerts.OnCallService.Shift;
import org.chancery.features.alerts.engine.AlertHistory.Entry;

/** Implements {@link OnCallService}. What is due is derived from the alerts' steps, so no queue can be lost. */
final class DefaultOnCallService implements OnCallService {

    private static final Duration MAX_SHIFT = Duration.ofDays(31);
    private static final int MAX_SHIFTS = 1_000;

    /** How long the webhook is retried after an alert has cleared. */
    private static final Duration CLEARED_WINDOW = Duration.ofHours(6);

    private final TransactionRunner transactions;
    private final InstantSource clock;

    DefaultOnCallService(TransactionRunner transactions, InstantSource clock) {
        this.transactions = transactions;
        this.clock = clock;
    }

    @Override
    public Map<String, Shift> listShifts(Actor actor) {
        Map<String, Shift> shifts = transactions.run(connection -> new OnCallRepository(connection).findShifts());
        shifts.values().removeIf(this::hasEnded);
        return shifts;
    }

    private boolean hasEnded(Shift shift) {
        return !shift.until().isAfter(clock.instant());
    }

    @Override
    public synchronized void addShifts(Actor actor, List<Shift> shifts) {
        if (shifts.size() > MAX_WEEKS || listShifts(actor).size() + shifts.size() > MAX_SHIFTS) {
            throw new InvalidInput("weeks", "on-call.too-many", Map.of("max", MAX_SHIFTS, "weeks", MAX_WEEKS));
        }
        transactions.execute(actor, connection -> {
            OnCallRepository rota = new OnCallRepository(connection);
            Map<String, Shift> known = rota.findShifts();
            shifts.forEach(shift -> validate(connection, shift));
            List<Shift> added = shifts.stream()
                    .distinct()
                    .filter(shift -> !known.containsValue(shift))
                    .toList();
            if (!added.isEmpty()) {
                known.keySet().stream().filter(id -> hasEnded(known.get(id))).forEach(rota::deleteShift);
                added.forEach(rota::insertShift);
                annotate(connection, "shifts-added", added.size());
            }
        });
    }

    private void validate(Connection connection, Shift shift) {
        if (EngineTransaction.of(connection)
                .findStaff(shift.person())
                .filter(member -> Audience.CITY.includes(member.account()))
                .isEmpty()) {
            throw new InvalidInput("person", "on-call.no-operator", Map.of());
        }
        Duration length = Duration.between(shift.from(), shift.until());
        if (hasEnded(shift) || !length.isPositive() || length.compareTo(MAX_SHIFT) > 0) {
            throw new InvalidInput("until", "on-call.invalid-end", Map.of("days", MAX_SHIFT.toDays()));
        }
    }

    @Override
    public synchronized void removeShift(Actor actor, String id) {
        transactions.execute(actor, connection -> {
            OnCallRepository rota = new OnCallRepository(connection);
            if (rota.findShifts().containsKey(id)) {
                rota.deleteShift(id);
                annotate(connection, "shifts-removed", 1);
            }
        });
    }

    @Override
    public List<Delivery> listDeliveries(Actor actor, String alert) {
        return transactions.run(connection -> new OnCallRepository(connection).findDeliveries(alert));
    }

    @Override
    public List<Notice> findDue(Actor twin, Set<String> reachable) {
        Instant now = clock.instant();
        return transactions.run(connection -> {
            OnCallRepository rota = new OnCallRepository(connection);
            List<Set<String>> levels = findLevels(rota.findShifts().values(), reachable, now);
            List<AlertHistory> alerts = new ArrayList<>(new AlertRepository(connection).findActiveInCity());
            if (reachable.contains(WEBHOOK)) {
                alerts.addAll(new AlertRepository(connection).findClearedInCitySince(now.minus(CLEARED_WINDOW)));
            }
            alerts.sort(Comparator.comparing(AlertHistory::priority));
            List<Notice> due = new ArrayList<>();
            for (AlertHistory alert : alerts) {
                findCauses(alert, levels, now).forEach((recipient, cause) -> {
                    NoticeKey key = new NoticeKey(alert.id(), stepOf(alert, cause, now), recipient);
                    if (reachable.contains(recipient) && !rota.isDelivered(key)) {
                        due.add(new Notice(key, alert.toAlert(now), cause.toHistoryEntry()));
                    }
                });
            }
            return due;
        });
    }

    /** A cause that precedes a silence is sent again when that has ended; see {@link NoticeKey#step}. */
    private static int stepOf(AlertHistory alert, Entry cause, Instant now) {
        int step = alert.entries().lastIndexOf(cause);
        return alert.last(AlertEventType.SILENCED)
                .map(alert.entries()::lastIndexOf)
                .filter(silence -> silence > step && alert.activeSilence(now).isEmpty())
                .map(silence -> -silence)
                .orElse(step);
    }

    /** Returns the people whom each escalation adds. */
    private static List<Set<String>> findLevels(Collection<Shift> shifts, Set<String> reachable, Instant now) {
        Stream<Stream<String>> onCall = Stream.of(Level.values())
                .map(level -> shifts.stream()
                        .filter(shift -> shift.level() == level && shift.covers(now))
                        .map(Shift::person));
        Set<String> remaining = new HashSet<>(reachable);
        remaining.remove(WEBHOOK);
        return Stream.concat(onCall, Stream.of(reachable.stream()))
                .map(people -> people.filter(remaining::remove).collect(Collectors.toSet()))
                .filter(people -> !people.isEmpty())
                .toList();
    }

    /** Returns the step that each recipient must know of. */
    private static Map<String, Entry> findCauses(AlertHistory alert, List<Set<String>> levels, Instant now) {
        Map<String, Entry> causes = new TreeMap<>();
        causes.put(
                WEBHOOK,
                alert.activeSilence(now)
                        .filter(silence -> !alert.isCleared())
                        .or(() -> alert.last(
                                AlertEventType.RAISED,
                                AlertEventType.ESCALATED,
                                AlertEventType.OVERDUE,
                                AlertEventType.ACKNOWLEDGED,
                                AlertEventType.CLEARED,
                                AlertEventType.LAPSED))
                        .orElseThrow());
        AlertService.Alert current = alert.toAlert(now);
        if (current.state() == AlertService.State.RAISED) {
            Entry cause = alert.last(AlertEventType.RAISED, AlertEventType.ESCALATED, AlertEventType.OVERDUE)
                    .orElseThrow();
            // An operator who escalates reaches at least the level above their own.
            int aboveOwn = IntStream.range(0, levels.size())
                            .filter(level -> levels.get(level).contains(cause.by()))
                            .findFirst()
                            .orElse(-1)
                    + 1;
            Stream.concat(
                            levels.stream()
                                    .limit(1 + Math.max(current.escalations(), aboveOwn))
                                    .flatMap(Set::stream),
                            current.assignee().stream())
                    .filter(person -> !person.equals(cause.by()))
                    .forEach(person -> causes.put(person, cause));
        }
        if (!alert.isCleared() && current.silencedUntil().isEmpty()) {
            BinaryOperator<Entry> later = BinaryOperator.maxBy(Comparator.comparing(alert.entries()::lastIndexOf));
            current.assignee()
                    .ifPresent(
                            person -> alert.findCallout(person).ifPresent(cause -> causes.merge(person, cause, later)));
        }
        return causes;
    }

    @Override
    public synchronized void recordDelivered(Actor twin, List<NoticeKey> notices) {
        transactions.execute(twin, connection -> {
            OnCallRepository rota = new OnCallRepository(connection);
            List<NoticeKey> added = notices.stream()
                    .distinct()
                    .filter(key -> !rota.isDelivered(key))
                    .toList();
            if (!added.isEmpty()) {
                added.forEach(key -> rota.insertDelivery(key, clock.instant()));
                annotate(connection, "alerts-delivered", added.size());
            }
        });
    }

    private void annotate(Connection connection, String type, int count) {
        CaseEventRecorder.annotate(connection, new BusinessTransition(type, clock.instant()).with("count", count));
    }
}
