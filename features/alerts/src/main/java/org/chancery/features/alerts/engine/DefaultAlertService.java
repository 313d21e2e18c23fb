package org.chancery.features.alerts.engine;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.privacy.PublicReasonFormat;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertWriter;
import org.chancery.features.alerts.Audience;

/** Implements {@link AlertService} for one engine. */
final class DefaultAlertService implements AlertService {

    private static final Duration MAX_SILENCE = Duration.ofDays(7);
    private static final int MAX_STEPS = 300;
    private static final Comparator<Alert> MOST_URGENT_FIRST = Comparator.comparing(
                    (Alert alert) -> alert.state() == State.SILENCED)
            .thenComparing(Alert::priority)
            .thenComparing(Alert::state)
            .thenComparing(Alert::escalations, Comparator.reverseOrder())
            .thenComparing(Alert::raised)
            .thenComparing(Alert::id);

    private final ModuleContext context;
    private final TransactionRunner transactions;
    private final InstantSource clock;

    /** In-memory locks suffice because only the leader writes. Striped by subject for concurrent commits. */
    private final List<Lock> locks =
            Stream.<Lock>generate(ReentrantLock::new).limit(64).toList();

    /** Departments share one lock, because a batch writes alerts of any subject. */
    private final Lock departmentsLock = new ReentrantLock(true);

    DefaultAlertService(ModuleContext context) {
        this.context = context;
        this.transactions = context.transactions();
        this.clock = context.clock();
    }

    @Override
    public List<Alert> listActive(Actor actor, Optional<Instant> moment) {
        Instant asOf = moment.orElseGet(clock::instant);
        return loadActive(moment).stream()
                .map(history -> history.toAlert(asOf))
                .sorted(MOST_URGENT_FIRST)
                .toList();
    }

    private List<AlertHistory> loadActive(Optional<Instant> moment) {
        return transactions.run(connection -> {
            AlertRepository table = new AlertRepository(connection);
            return moment.map(table::findActiveInCityAt).orElseGet(table::findActiveInCity);
        });
    }

    @Override
    public List<Alert> listQueue(Actor actor, State state, int page) {
        Set<String> own = actor.groups().stream()
                .filter(group -> new Audience(group).includes(actor))
                .collect(Collectors.toSet());
        Optional<Set<String>> departments = Optional.of(own).filter(codes -> !actor.hasRole(Actor.Role.AUDITOR));
        if (departments.filter(Set::isEmpty).isPresent()) {
            return List.of();
        }
        return transactions
                .run(connection -> new AlertRepository(connection).findQueue(departments, state, Math.max(0, page)))
                .stream()
                .map(history -> history.toAlert(clock.instant()))
                .toList();
    }

    @Override
    public List<Alert> listByCase(Actor actor, String caseNumber) {
        return transactions.run(connection -> new AlertRepository(connection).findByCase(caseNumber)).stream()
                .filter(history -> history.audience().isReadableBy(actor))
                .map(history -> history.toAlert(clock.instant()))
                .sorted(MOST_URGENT_FIRST)
                .toList();
    }

    @Override
    public Alert get(Actor actor, String id) {
        return load(id, audience -> audience.isReadableBy(actor)).toAlert(clock.instant());
    }

    @Override
    public List<HistoryEntry> history(Actor actor, String id) {
        return load(id, audience -> audience.isReadableBy(actor)).entries().stream()
                .map(AlertHistory.Entry::toHistoryEntry)
                .toList();
    }

    @Override
    public List<Callout> callouts(Actor actor) {
        if (!actor.hasRole(Actor.Role.CITY_OPERATOR)) {
            return List.of();
        }
        Instant now = clock.instant();
        return loadActive(Optional.empty()).stream()
                .filter(history -> history.activeSilence(now).isEmpty())
                .flatMap(history ->
                        history
                                .findCallout(actor.personId())
                                .map(cause -> Map.entry(history.toAlert(now), cause))
                                .stream())
                .sorted(Map.Entry.comparingByKey(MOST_URGENT_FIRST))
                .map(call -> new Callout(call.getKey().id(), call.getValue().toHistoryEntry()))
                .toList();
    }

    @Override
    public String raise(Actor twin, Breach breach) {
        require(breach.rule().matches("[a-z0-9-]{1,64}")
                && breach.evidence().matches("[\\w-]{43}")
                && breach.priority() >= 1
                && breach.priority() <= 4
                && Double.isFinite(breach.value())
                && Double.isFinite(breach.threshold())
                && areValidIds(List.of(breach.subject(), breach.caseSubject()))
                && areValidIds(breach.members()));
        return record(twin, lockOf(breach.subject()), Optional.empty(), recorder -> {
            Optional<AlertHistory> before = recorder.repository().findLatest(breach.rule(), breach.subject());
            if (before.filter(it -> it.state(recorder.now()) != State.CLEARED).isPresent()) {
                throw new AlreadyDone("alert.already-active", Map.of());
            }
            recorder.raise(Audience.CITY, breach, newMembers(List.of(), breach.members()));
            before.flatMap(it -> it.activeSilence(recorder.now()))
                    .filter(_ -> breach.priority() > 1) // one person must not switch off the next flood warning
                    .ifPresent(it -> recordSilence(recorder, it.detail(), it.reason()));
        });
    }

    @Override
    public void addMembers(Actor twin, String id, List<String> members) {
        require(areValidIds(members));
        updateActive(twin, id, (recorder, history) -> {
            List<String> added = newMembers(history.breach().members(), members);
            if (!added.isEmpty()) {
                recorder.addMembers(history, added, Optional.empty());
            }
        });
    }

    private static List<String> newMembers(List<String> members, List<String> candidates) {
        return candidates.stream()
                .distinct()
                .filter(member -> !members.contains(member))
                .limit(MAX_MEMBERS - members.size())
                .toList();
    }

    @Override
    public void clear(Actor twin, String id, boolean recovered) {
        updateActive(
                twin,
                id,
                (recorder, history) -> recorder.clear(recovered ? AlertEventType.CLEARED : AlertEventType.LAPSED, ""));
    }

    @Override
    public void dismiss(Actor clerk, String id, String reason) {
        String validReason = PublicReasonFormat.validate(reason);
        updateActive(clerk, id, (recorder, history) -> {
            if (history.audience().equals(Audience.CITY)) {
                throw new NotPermitted("alert.twin-only", Map.of());
            }
            recorder.clear(AlertEventType.DISMISSED, validReason);
        });
    }

    /** Clears departments' alerts whose case has ended, so that later breaches raise new ones. Runs on the leader. */
    void clearSettled() {
        if (!transactions
                .run(connection -> new AlertRepository(connection).findSettled())
                .isEmpty()) {
            writeBatch((connection, batch) -> new AlertRepository(connection)
                    .findSettled()
                    .forEach(id -> new AlertEventRecorder(connection, Optional.empty(), id, clock.instant())
                            .clear(AlertEventType.CLEARED, "")));
        }
    }

    /** Implements {@link AlertWriter#write}. */
    void writeBatch(BiConsumer<Connection, AlertWriter.Batch> block) {
        withLock(
                departmentsLock,
                () -> transactions.run(connection -> {
                    block.accept(connection, new AlertBatch(context, connection, clock.instant()));
                    return true;
                }));
    }

    @Override
    public void acknowledge(Actor operator, String id, String reason) {
        String validReason = validateOptionalReason(reason);
        updateActive(operator, id, (recorder, history) -> {
            if (!history.isAcknowledged()
                    || history.findCallout(operator.personId()).isPresent()) {
                recorder.write(AlertEventType.ACKNOWLEDGED, validReason);
            } else if (!validReason.isEmpty()) { // already acknowledged by a colleague, but record this reason too
                requireBelowStepLimit(history);
                recorder.write(AlertEventType.ACKNOWLEDGED, validReason);
            }
        });
    }

    @Override
    public void assign(Actor operator, String id, String person, String reason) {
        String validReason = validateOptionalReason(reason);
        updateActive(operator, id, (recorder, history) -> {
            requireBelowStepLimit(history);
            if (!person.equals(operator.personId())
                    && EngineTransaction.of(recorder.connection())
                            .findStaff(person)
                            .filter(member -> history.audience().includes(member.account()))
                            .isEmpty()) {
                throw new InvalidInput("person", "alert.no-operator", Map.of());
            }
            if (!history.toAlert(recorder.now()).assignee().equals(Optional.of(person)) || !validReason.isEmpty()) {
                recorder.write(
                        AlertEventType.ASSIGNED,
                        validReason,
                        person,
                        transition -> transition.withPerson("to", person));
            }
        });
    }

    private String validateOptionalReason(String reason) {
        return reason.isBlank() ? "" : PublicReasonFormat.validate(reason);
    }

    @Override
    public void escalate(Actor operator, String id, String reason) {
        String validReason = PublicReasonFormat.validate(reason);
        updateActive(operator, id, (recorder, history) -> {
            requireBelowStepLimit(history);
            recorder.write(AlertEventType.ESCALATED, validReason);
        });
    }

    /** Escalates the city's alerts that were not acknowledged in time. Runs as a background task on the leader. */
    void escalateOverdue() {
        for (AlertHistory found : loadActive(Optional.empty())) {
            if (found.isOverdue(clock.instant())) {
                update(Actor.TWIN, found.id(), (recorder, history) -> {
                    if (history.isOverdue(recorder.now())) {
                        recorder.write(AlertEventType.OVERDUE, "");
                    }
                });
            }
        }
    }

    @Override
    public void silence(Actor operator, String id, Instant until, String reason) {
        String validReason = PublicReasonFormat.validate(reason);
        updateActive(operator, id, (recorder, history) -> {
            requireBelowStepLimit(history);
            if (!history.audience().equals(Audience.CITY)) {
                throw new NotPermitted("alert.city-only", Map.of());
            }
            if (!until.isAfter(recorder.now()) || until.isAfter(recorder.now().plus(MAX_SILENCE))) {
                throw new InvalidInput("until", "alert.silence-end", Map.of("days", MAX_SILENCE.toDays()));
            }
            recordSilence(recorder, until.toString(), validReason);
        });
    }

    private static void recordSilence(AlertEventRecorder recorder, String until, String reason) {
        recorder.write(AlertEventType.SILENCED, reason, until, transition -> transition.with("until", until));
    }

    @Override
    public String openCase(Actor operator, String id, String reason) {
        boolean automatic = operator.equals(Actor.TWIN);
        String validReason = automatic ? "" : PublicReasonFormat.validate(reason);
        return update(operator, id, (recorder, history) -> {
            boolean canReopen = history.nextCase()
                    .filter(from -> !automatic || !recorder.now().isBefore(from))
                    .isPresent();
            history.caseNumber().filter(number -> !canReopen).ifPresent(number -> {
                throw new AlreadyDone("alert.has-case", Map.of("case", number));
            });
            if (automatic
                    && history.activeSilence(recorder.now()).isPresent()
                    && history.toAlert(recorder.now()).priority() > 1) {
                throw new NotPermitted("alert.silenced", Map.of());
            }
            if (history.isCleared() && !history.audience().equals(Audience.CITY)) {
                throw new AlreadyDone("alert.over", Map.of());
            }
            recorder.linkCase(context, history, validReason);
        });
    }

    private AlertHistory load(String id, Predicate<Audience> visible) {
        AlertHistory history = transactions.run(connection -> new AlertRepository(connection).get(id));
        if (!visible.test(history.audience())) {
            throw new NotFound("alert", id);
        }
        return history;
    }

    private void updateActive(Actor actor, String id, BiConsumer<AlertEventRecorder, AlertHistory> step) {
        update(actor, id, (recorder, history) -> {
            if (history.state(recorder.now()) == State.CLEARED) {
                throw new AlreadyDone("alert.over", Map.of());
            }
            step.accept(recorder, history);
        });
    }

    private String update(Actor actor, String id, BiConsumer<AlertEventRecorder, AlertHistory> step) {
        AlertHistory found = load(id, audience -> audience.includes(actor));
        return record(
                actor,
                found.audience().equals(Audience.CITY) ? lockOf(found.breach().caseSubject()) : departmentsLock,
                Optional.of(id),
                recorder -> step.accept(recorder, recorder.repository().get(id)));
    }

    /**
     * @param alert empty if this record creates the alert
     * @return the record id
     */
    private String record(Actor actor, Lock lock, Optional<String> alert, Consumer<AlertEventRecorder> step) {
        return withLock(
                lock,
                () -> transactions.executeWithId(
                        actor,
                        (connection, id) -> step.accept(new AlertEventRecorder(
                                connection, Optional.of(actor), alert.orElse(id), clock.instant()))));
    }

    private Lock lockOf(String subject) {
        return locks.get(Math.floorMod(subject.hashCode(), locks.size()));
    }

    private static <T> T withLock(Lock lock, Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }

    private static boolean areValidIds(List<String> ids) {
        return !ids.isEmpty() && ids.stream().allMatch(id -> !id.isBlank() && id.length() <= MAX_ID_LENGTH);
    }

    private static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw new InvalidInput("", "alert.malformed", Map.of());
        }
    }

    private static void requireBelowStepLimit(AlertHistory history) {
        if (history.entries().size() >= MAX_STEPS) {
            throw new NotPermitted("alert.too-many-steps", Map.of("max", MAX_STEPS));
        }
    }
}
