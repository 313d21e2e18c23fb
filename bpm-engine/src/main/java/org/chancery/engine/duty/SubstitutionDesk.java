package org.chancery.engine.duty;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Duties;
import org.chancery.engine.Duties.Cover;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.Duties.Substitution;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.InvalidInput.Problem;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.organisation.StaffTable;
import org.chancery.engine.organisation.SubstitutionTable;

/** Manages substitutions. Absences are private, so records commit to them without disclosing them. */
record SubstitutionDesk(OrganisationActs acts, DeployedModels models, Clock clock) {

    private static final Duration SHOWN_AFTER = Duration.ofDays(30);

    void substitute(Actor actor, Cover asked) {
        acts.record(actor, connection -> {
            StaffTable staff = new StaffTable(connection);
            Member absent = staff.find(asked.absent())
                    .filter(answersFor(actor, staff))
                    .orElseThrow(() -> new NotPermitted("person.substitute-others", Map.of()));
            staff.find(asked.deputy())
                    .filter(deputy -> canCover(deputy, absent))
                    .orElseThrow(() -> invalid("deputy", "field.deputy"));
            Cover cover = fromNow(asked);
            cover.services().forEach(models::latest);
            SubstitutionTable table = new SubstitutionTable(connection);
            table.endingAfter(cover.from()).forEach(other -> refuseClash(cover, other.cover()));
            String id = UUID.randomUUID().toString();
            table.insert(new Substitution(id, cover, actor.personId()));
            return acts.told("substitution-set")
                    .with("substitution", id)
                    .committing("absent", cover.absent())
                    .committing("deputy", cover.deputy())
                    .committing("period", cover.from() + "/" + cover.until());
        });
    }

    private static boolean canCover(Member deputy, Member absent) {
        return !deputy.personId().equals(absent.personId())
                && !deputy.groups().isEmpty()
                && deputy.account().organisation().equals(absent.account().organisation());
    }

    private Cover fromNow(Cover asked) {
        Instant from = Collections.max(List.of(asked.from(), clock.instant()));
        if (!asked.until().isAfter(from) || asked.until().isAfter(from.plus(Duration.ofDays(Duties.MOST_DAYS)))) {
            throw new InvalidInput(List.of(new Problem("until", "field.period", Map.of("max", Duties.MOST_DAYS))));
        }
        return new Cover(asked.absent(), asked.deputy(), from, asked.until(), Set.copyOf(asked.services()));
    }

    /** @param other a substitution that ends after this one starts */
    private static void refuseClash(Cover cover, Cover other) {
        if (!other.from().isBefore(cover.until())) {
            return;
        }
        if (other.absent().equals(cover.deputy())) {
            throw invalid("deputy", "field.deputy-absent");
        }
        if (other.deputy().equals(cover.absent())) {
            throw invalid("absent", "field.absent-deputy");
        }
        boolean sameWork = cover.services().isEmpty()
                || other.services().isEmpty()
                || !Collections.disjoint(cover.services(), other.services());
        if (other.absent().equals(cover.absent()) && sameWork) {
            throw invalid("from", "field.covered-already");
        }
    }

    void endSubstitution(Actor actor, String id) {
        acts.record(actor, connection -> {
            SubstitutionTable table = new SubstitutionTable(connection);
            Cover cover = table.find(id)
                    .filter(concerns(actor, new StaffTable(connection)))
                    .orElseThrow(() -> new NotFound("substitution", id))
                    .cover();
            Instant now = clock.instant();
            if (!cover.until().isAfter(now)) {
                throw new NotPermitted("person.substitution-over", Map.of());
            }
            table.period(id, Collections.min(List.of(cover.from(), now)), now);
            return acts.told("substitution-ended").with("substitution", id);
        });
    }

    List<Substitution> substitutions(Actor actor) {
        return acts.read(main -> new SubstitutionTable(main)
                .endingAfter(clock.instant().minus(SHOWN_AFTER)).stream()
                        .filter(concerns(actor, new StaffTable(main)))
                        .toList());
    }

    List<String> coverable(Actor actor) {
        return acts.read(main -> {
            StaffTable staff = new StaffTable(main);
            return staff.all().stream()
                    .filter(answersFor(actor, staff))
                    .filter(member -> !member.groups().isEmpty())
                    .map(Member::personId)
                    .toList();
        });
    }

    private static Predicate<Substitution> concerns(Actor actor, StaffTable staff) {
        Predicate<Member> answersFor = answersFor(actor, staff);
        return one -> one.cover().deputy().equals(actor.personId())
                || staff.find(one.cover().absent()).filter(answersFor).isPresent();
    }

    /** A supervisor cannot grant a deputy more than their own scope. */
    private static Predicate<Member> answersFor(Actor actor, StaffTable staff) {
        Member own = staff.present(actor);
        return member -> member.personId().equals(actor.personId())
                || actor.is(Role.ADMINISTRATOR)
                || actor.is(Role.SUPERVISOR)
                        && !member.groups().isEmpty()
                        && own.groups().containsAll(member.groups())
                        && ChartCheck.within(member.jurisdictions(), own.jurisdictions());
    }

    private static InvalidInput invalid(String field, String code) {
        return new InvalidInput(List.of(new Problem(field, code, Map.of())));
    }
}
