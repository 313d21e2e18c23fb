package org.chancery.features.city.engine.alert;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.organisation.StaffRepository;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.features.city.api.AlertService;
import org.chancery.features.city.api.CityCaseService;

/** Implements {@link AlertService} for one engine. */
public final class DefaultAlertService implements AlertService {

    private static final Duration MAX_SILENCE = Duration.ofDays(7);
    private static final int MAX_STEPS = 300;
    private static final Comparator<Alert> MOST_URGENT_FIRST = Comparator.comparing(
                    (Alert alert) -> alert.state() == State.SILENCED)
            .thenComparing(Alert::priority)
            .thenComparing(Alert::state)
            .thenComparing(Alert::escalations, Comparator.reverseOrder())
            .thenComparing(Alert::raised)
            .thenComparing(Alert::id);

    private final TransactionRunner transactions;
    private final AlertCaseLinker cases;
    private final UnaryOperator<String> reasonValidator;
    private final InstantSource clock;

    /** In-memory locks suffice because only the leader writes. Striped by subject for concurrent commits. */
    private final List<Lock> locks =
            Stream.<Lock>generate(ReentrantLock::new).limit(64).toList();

    /** @param reasonValidator normalises a reason and rejects one that appears to identify a person */
    public DefaultAlertService(
            TransactionRunner transactions,
            CityCaseService cityCases,
            UnaryOperator<String> reasonValidator,
            InstantSource clock) {
        this.transactions = transactions;
        this.cases = new AlertCaseLinker(cityCases);
        this.reasonValidator = reasonValidator;
        this.clock = clock;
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
            return moment.map(table::findActiveAt).orElseGet(table::findActive);
        });
    }

    @Override
    public Alert get(Actor actor, String id) {
        return load(id).toAlert(clock.instant());
    }

    @Override
    public List<HistoryEntry> history(Actor actor, String id) {
        return load(id).entries().stream()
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
        return record(twin, breach.subject(), Optional.empty(), recorder -> {
            Optional<AlertHistory> before = recorder.repository().findLatest(breach.rule(), breach.subject());
            if (before.filter(it -> it.state(recorder.now()) != State.CLEARED).isPresent()) {
                throw new AlreadyDone("alert.already-active", Map.of());
            }
            recorder.repository().insert(recorder.alert(), breach, recorder.now());
            recorder.repository()
                    .insertMembers(recorder.alert(), 0, newMembers(List.of(), breach.members()), recorder.now());
            recorder.write(
                    AlertEventType.RAISED,
                    "",
                    "",
                    transition -> transition
                            .with("rule", breach.rule())
                            .with("priority", breach.priority())
                            .with("evidence", breach.evidence())
                            .withCommitment("subject", breach.subject()));
            before.flatMap(it -> it.activeSilence(recorder.now()))
                    .ifPresent(it -> recordSilence(recorder, it.detail(), it.reason()));
        });
    }

    @Override
    public void addMembers(Actor twin, String id, List<String> members) {
        require(areValidIds(members));
        updateActive(twin, id, (recorder, history) -> {
            List<String> added = newMembers(history.breach().members(), members);
            if (!added.isEmpty()) {
                recorder.repository()
                        .insertMembers(id, history.breach().members().size(), added, recorder.now());
                recorder.write(AlertEventType.JOINED, "", "", transition -> transition.with("count", added.size()));
            }
        });
    }

    private static List<String> newMembers(List<String> members, List<String> candidates) {
        return candidates.stream()
                .distinct()
                .filter(device -> !members.contains(device))
                .limit(MAX_MEMBERS - members.size())
                .toList();
    }

    @Override
    public void clear(Actor twin, String id, boolean recovered) {
        updateActive(twin, id, (recorder, history) -> {
            recorder.repository().markCleared(id, recorder.now());
            recorder.write(recovered ? AlertEventType.CLEARED : AlertEventType.LAPSED, "");
        });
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
                    && new StaffRepository(recorder.connection())
                            .find(person)
                            .filter(member -> member.account().hasRole(Actor.Role.CITY_OPERATOR))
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
        return reason.isBlank() ? "" : reasonValidator.apply(reason);
    }

    @Override
    public void escalate(Actor operator, String id, String reason) {
        String validReason = reasonValidator.apply(reason);
        updateActive(operator, id, (recorder, history) -> {
            requireBelowStepLimit(history);
            recorder.write(AlertEventType.ESCALATED, validReason);
        });
    }

    /** Escalates alerts that were not acknowledged in time. Runs as a background task on the leader. */
    public void escalateOverdue() {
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
        String validReason = reasonValidator.apply(reason);
        updateActive(operator, id, (recorder, history) -> {
            requireBelowStepLimit(history);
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
        String validReason = automatic ? "" : reasonValidator.apply(reason);
        return update(operator, id, (recorder, history) -> {
            boolean canReopen = history.nextCase()
                    .filter(from -> !automatic || !recorder.now().isBefore(from))
                    .isPresent();
            history.caseNumber().filter(number -> !canReopen).ifPresent(number -> {
                throw new AlreadyDone("alert.has-case", Map.of("case", number));
            });
            if (automatic && history.activeSilence(recorder.now()).isPresent()) {
                throw new NotPermitted("alert.silenced", Map.of());
            }
            cases.linkOrOpen(recorder, history, validReason);
        });
    }

    private AlertHistory load(String id) {
        return transactions.run(connection -> new AlertRepository(connection).get(id));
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
        String subject = load(id).breach().caseSubject();
        return record(
                actor,
                subject,
                Optional.of(id),
                recorder -> step.accept(recorder, recorder.repository().get(id)));
    }

    /**
     * @param alert empty if this record creates the alert
     * @return the record id
     */
    private String record(Actor actor, String subject, Optional<String> alert, Consumer<AlertEventRecorder> step) {
        Lock lock = locks.get(Math.floorMod(subject.hashCode(), locks.size()));
        lock.lock();
        try {
            return transactions.executeWithId(
                    actor,
                    (connection, id) ->
                            step.accept(new AlertEventRecorder(connection, actor, alert.orElse(id), clock.instant())));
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
