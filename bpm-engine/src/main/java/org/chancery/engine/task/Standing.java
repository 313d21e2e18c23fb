package org.chancery.engine.task;

import java.sql.Connection;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Duties.Cover;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.Duties.Substitution;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.identity.Duty;
import org.chancery.engine.organisation.StaffTable;
import org.chancery.engine.organisation.SubstitutionTable;

/**
 * The work scopes in which an actor may work at a given time. A task that a substitute claims is assigned to the absent
 * person, so nothing needs reassigning when the substitution ends. For a single task, use {@link TaskRights}.
 *
 * @param own the account's groups, restricted by the actor's position
 * @param lent the work scopes of the people they substitute for; not transitive
 */
public record Standing(Actor actor, Seat own, List<Seat> lent) {

    /**
     * @param connection the connection of an active {@link org.chancery.engine.casefile.Transactions transaction} in
     *     any shard
     */
    public static Standing of(Connection connection, Actor actor, Instant now) {
        if (Duty.departments(actor).isEmpty()) {
            return new Standing(actor, new Seat(actor.personId(), Set.of(), Set.of(), Set.of()), List.of());
        }
        return DutySession.organisation(connection, main -> {
            StaffTable staff = new StaffTable(main);
            Member member = staff.present(actor);
            List<Substitution> covers =
                    member.onDuty() ? new SubstitutionTable(main).inForce(actor.personId(), now) : List.of();
            return new Standing(
                    actor,
                    seat(member, Set.of()),
                    covers.stream()
                            .flatMap(one -> lent(staff, one.cover(), actor).stream())
                            .toList());
        });
    }

    /** Returns the current authority, cached for this thread's transaction. */
    public static Standing of(Actor actor) {
        DutySession session = DutySession.current();
        return session.standings.computeIfAbsent(actor, who -> of(DutySession.connection(), who, session.now()));
    }

    private static Optional<Seat> lent(StaffTable staff, Cover cover, Actor deputy) {
        return staff.find(cover.absent())
                .filter(absent -> absent.account().organisation().equals(deputy.organisation()))
                .map(absent -> seat(absent, cover.services()));
    }

    static Seat seat(Member member, Set<String> services) {
        return new Seat(member.personId(), member.groups(), services, member.jurisdictions());
    }

    /** Returns all work scopes, the actor's own first. */
    public List<Seat> seats() {
        return Stream.concat(Stream.of(own), lent.stream()).toList();
    }

    /**
     * Returns the work scopes that qualify for a task: the assignee's first, then the actor's own. None for a
     * department's task in their own case.
     */
    public List<Seat> seatsFor(Duty duty, Optional<CaseFile> file) {
        return seatsFor(duty, file.map(CaseFile::applicant), seat -> covers(seat, file));
    }

    /**
     * A variant that needs neither the case entity nor a transaction.
     *
     * @param covers whether a work scope's services and jurisdictions include the case
     */
    public List<Seat> seatsFor(Duty duty, Optional<String> applicant, Predicate<Seat> covers) {
        if (duty.groups().isEmpty()) {
            return duty.fallsTo(actor, applicant) ? List.of(own) : List.of();
        }
        if (applicant.equals(Optional.of(actor.personId()))) {
            return List.of();
        }
        return seats().stream()
                .filter(seat -> reaches(seat, duty, applicant, covers))
                .sorted(Comparator.comparing(seat -> !duty.holder().equals(Optional.of(seat.personId()))))
                .toList();
    }

    static boolean reaches(Seat seat, Duty duty, Optional<CaseFile> file) {
        return reaches(seat, duty, file.map(CaseFile::applicant), any -> covers(any, file));
    }

    private static boolean reaches(Seat seat, Duty duty, Optional<String> applicant, Predicate<Seat> covers) {
        return !Collections.disjoint(seat.groups(), duty.groups())
                && !applicant.equals(Optional.of(seat.personId()))
                && covers.test(seat);
    }

    private static boolean covers(Seat seat, Optional<CaseFile> file) {
        return file.map(found -> seat.covers(found, new CaseTable(DutySession.connection())))
                .orElse(seat.services().isEmpty());
    }

    static boolean isApplicant(String personId, Optional<CaseFile> file) {
        return file.filter(found -> found.applicant().equals(personId)).isPresent();
    }
}
