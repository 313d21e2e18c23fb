package org.chancery.engine.alert;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.RecordId;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.organisation.StaffTable;

/** Implements {@link Alerts} for one engine. */
public final class AlertDesk implements Alerts {

    private static final Duration LONGEST_SILENCE = Duration.ofDays(7);
    private static final int MOST_STEPS = 300;
    private static final Comparator<Alert> MOST_URGENT = Comparator.comparing(
                    (Alert alert) -> alert.state() == State.SILENCED)
            .thenComparing(Alert::priority)
            .thenComparing(Alert::state)
            .thenComparing(Alert::escalations, Comparator.reverseOrder())
            .thenComparing(Alert::raised)
            .thenComparing(Alert::id);

    private final Transactions transactions;
    private final AlertCases cases;
    private final UnaryOperator<String> ground;
    private final InstantSource clock;

    /** In-memory locks suffice because only the leader writes. Striped by subject for concurrent commits. */
    private final List<Lock> locks =
            Stream.<Lock>generate(ReentrantLock::new).limit(64).toList();

    /** @param ground normalises a reason and rejects one that appears to identify a person */
    public AlertDesk(Transactions transactions, Dispatch dispatch, UnaryOperator<String> ground, InstantSource clock) {
        this.transactions = transactions;
        this.cases = new AlertCases(dispatch);
        this.ground = ground;
        this.clock = clock;
    }

    @Override
    public List<Alert> standing(Actor actor, Optional<Instant> moment) {
        ControlRoom.mayWatch(actor);
        Instant then = moment.orElseGet(clock::instant);
        return standing(moment).stream()
                .map(course -> course.at(then))
                .sorted(MOST_URGENT)
                .toList();
    }

    private List<Course> standing(Optional<Instant> moment) {
        return transactions.run(connection -> {
            AlertTable table = new AlertTable(connection);
            return  moment.map(table::standingAt).orElseGet(table::standing);
        });
    }

    @Override
    public Alert alert(Actor actor, String id) {
        ControlRoom.mayWatch(actor);
        return course(id).at(clock.instant());
    }

    @Override
    public List<Step> steps(Actor actor, String id) {
        ControlRoom.mayWatch(actor);
        return course(id).entries().stream().map(Course.Entry::step).toList();
    }

    @Override
    public List<Call> calls(Actor actor) {
        if (!actor.is(Actor.Role.CITY_OPERATOR)) {
            return List.of();
        }
        Instant now = clock.instant();
        return standing(Optional.empty()).stream()
                .filter(course -> course.silence(now).isEmpty())
                .flatMap(course -> course.calling(actor.personId()).map(why -> Map.entry(course.at(now), why)).stream())
                .sorted(Map.Entry.comparingByKey(MOST_URGENT))
                .map(call -> new Call(call.getKey().id(), call.getValue().step()))
                .toList();
    }

    @Override
    public String raise(Actor twin, Breach breach) {
        requireTwin(twin);
        require(breach.rule().matches("[a-z0-9-]{1,64}")
                && breach.evidence().matches("[\\w-]{43}")
                && breach.priority() >= 1
                && breach.priority() <= 4
                && Double.isFinite(breach.value())
                && Double.isFinite(breach.threshold())
                && areIds(List.of(breach.subject(), breach.caseSubject()))
                && areIds(breach.members()));
        return record(twin, breach.subject(), Optional.empty(), pen -> {
            Optional<Course> before = pen.table().latest(breach.rule(), breach.subject());
            if (before.filter(it -> it.state(pen.now()) != State.CLEARED).isPresent()) {
                throw new AlreadyDone("alert.standing", Map.of());
            }
            pen.table().insert(pen.alert(), breach, pen.now());
            pen.table().members(pen.alert(), 0, added(List.of(), breach.members()), pen.now());
            pen.write(
                    Kind.RAISED,
                    "",
                    "",
                    told -> told.with("rule", breach.rule())
                            .with("priority", breach.priority())
                            .with("evidence", breach.evidence())
                            .committing("subject", breach.subject()));
            before.flatMap(it -> it.silence(pen.now())).ifPresent(it -> silence(pen, it.detail(), it.reason()));
        });
    }

    @Override
    public void join(Actor twin, String id, List<String> members) {
        requireTwin(twin);
        require(areIds(members));
        whileStanding(twin, id, (pen, course) -> {
            List<String> added = added(course.breach().members(), members);
            if (!added.isEmpty()) {
                pen.table().members(id, course.breach().members().size(), added, pen.now());
                pen.write(Kind.JOINED, "", "", told -> told.with("count", added.size()));
            }
        });
    }

    private static List<String> added(List<String> members, List<String> offered) {
        return offered.stream()
                .distinct()
                .filter(device -> !members.contains(device))
                .limit(MOST_MEMBERS - members.size())
                .toList();
    }

    @Override
    public void clear(Actor twin, String id, boolean recovered) {
        requireTwin(twin);
        whileStanding(twin, id, (pen, course) -> {
            pen.table().cleared(id, pen.now());
            pen.write(recovered ? Kind.CLEARED : Kind.LAPSED, "");
        });
    }

    @Override
    public void acknowledge(Actor operator, String id, String reason) {
        requireOperator(operator);
        String said = optional(reason);
        whileStanding(operator, id, (pen, course) -> {
            if (!course.isAcknowledged() || course.calling(operator.personId()).isPresent()) {
                pen.write(Kind.ACKNOWLEDGED, said);
            } else if (!said.isEmpty()) { // already acknowledged by a colleague, but record this reason too
                requireRoom(course);
                pen.write(Kind.ACKNOWLEDGED, said);
            }
        });
    }

    @Override
    public void assign(Actor operator, String id, String person, String reason) {
        requireOperator(operator);
        String said = optional(reason);
        whileStanding(operator, id, (pen, course) -> {
            requireRoom(course);
            if (!person.equals(operator.personId())
                    && new StaffTable(pen.connection())
                            .find(person)
                            .filter(member -> member.account().is(Actor.Role.CITY_OPERATOR))
                            .isEmpty()) {
                throw invalid("person", "alert.no-operator", Map.of());
            }
            if (!course.at(pen.now()).assignee().equals(Optional.of(person)) || !said.isEmpty()) {
                pen.write(Kind.ASSIGNED, said, person, told -> told.naming("to", person));
            }
        });
    }

    private String optional(String reason) {
        return reason.isBlank() ? "" : ground.apply(reason);
    }

    @Override
    public void escalate(Actor operator, String id, String reason) {
        requireOperator(operator);
        String said = ground.apply(reason);
        whileStanding(operator, id, (pen, course) -> {
            requireRoom(course);
            pen.write(Kind.ESCALATED, said);
        });
    }

    /** Escalates alerts that were not acknowledged in time. Runs as a background task on the leader. */
    public void escalateOverdue() {
        for (Course found : standing(Optional.empty())) {
            if (found.isOverdue(clock.instant())) {
                change(ControlRoom.TWIN, found.id(), (pen, course) -> {
                    if (course.isOverdue(pen.now())) {
                        pen.write(Kind.OVERDUE, "");
                    }
                });
            }
        }
    }

    @Override
    public void silence(Actor operator, String id, Instant until, String reason) {
        requireOperator(operator);
        String said = ground.apply(reason);
        whileStanding(operator, id, (pen, course) -> {
            requireRoom(course);
            if (!until.isAfter(pen.now()) || until.isAfter(pen.now().plus(LONGEST_SILENCE))) {
                throw invalid("until", "alert.silence-end", Map.of("days", LONGEST_SILENCE.toDays()));
            }
            silence(pen, until.toString(), said);
        });
    }

    private static void silence(Pen pen, String until, String reason) {
        pen.write(Kind.SILENCED, reason, until, told -> told.with("until", until));
    }

    @Override
    public String openCase(Actor operator, String id, String reason) {
        requireOperator(operator);
        boolean byItself = operator.equals(ControlRoom.TWIN);
        String said = byItself ? "" : ground.apply(reason);
        return change(operator, id, (pen, course) -> {
            boolean again = course.nextCase()
                    .filter(from -> !byItself || !pen.now().isBefore(from))
                    .isPresent();
            course.caseNumber().filter(number -> !again).ifPresent(number -> {
                throw new AlreadyDone("alert.has-case", Map.of("case", number));
            });
            if (byItself && course.silence(pen.now()).isPresent()) {
                throw new NotPermitted("alert.silenced", Map.of());
            }
            cases.give(pen, course, said);
        });
    }

    private Course course(String id) {
        return transactions.run(connection -> new AlertTable(connection).get(id));
    }

    private void whileStanding(Actor actor, String id, BiConsumer<Pen, Course> step) {
        change(actor, id, (pen, course) -> {
            if (course.state(pen.now()) == State.CLEARED) {
                throw new AlreadyDone("alert.over", Map.of());
            }
            step.accept(pen, course);
        });
    }

    private String change(Actor actor, String id, BiConsumer<Pen, Course> step) {
        String about = course(id).breach().caseSubject();
        return record(
                actor,
                about,
                Optional.of(id),
                pen -> step.accept(pen, pen.table().get(id)));
    }

    /**
     * @param alert empty if this record creates the alert
     * @return the record id
     */
    private String record(Actor actor, String subject, Optional<String> alert, Consumer<Pen> step) {
        UUID record = ActId.next().orElseGet(UUID::randomUUID);
        String id = RecordId.text(record);
        Lock lock = locks.get(Math.floorMod(subject.hashCode(), locks.size()));
        lock.lock();
        try {
            return ActId.under(
                    record,
                    () -> Acting.as(
                            actor,
                            () -> transactions.run(connection -> {
                                step.accept(new Pen(connection, actor, alert.orElse(id), clock.instant()));
                                return id;
                            })));
        } finally {
            lock.unlock();
        }
    }

    private static boolean areIds(List<String> ids) {
        return !ids.isEmpty() && ids.stream().allMatch(id -> !id.isBlank() && id.length() <= LONGEST_ID);
    }

    private static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw invalid("", "alert.malformed", Map.of());
        }
    }

    private static void requireRoom(Course course) {
        if (course.entries().size() >= MOST_STEPS) {
            throw new NotPermitted("alert.too-many-steps", Map.of("max", MOST_STEPS));
        }
    }

    private static void requireTwin(Actor actor) {
        if (!actor.equals(ControlRoom.TWIN)) {
            throw new NotPermitted("alert.twin-only", Map.of());
        }
    }

    private static void requireOperator(Actor actor) {
        if (!actor.is(Actor.Role.CITY_OPERATOR)) {
            throw new NotPermitted("alert.operators-only", Map.of());
        }
    }

    private static InvalidInput invalid(String field, String code, Map<String, Object> details) {
        return new InvalidInput(List.of(new InvalidInput.Problem(field, code, details)));
    }
}
