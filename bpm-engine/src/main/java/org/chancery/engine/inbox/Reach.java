package org.chancery.engine.inbox;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.inbox.OpenTask.Kind;
import org.chancery.engine.inbox.Sight.Seen;
import org.chancery.engine.task.Standing;

/**
 * Selects the open tasks that a user may work on, using the same {@link Standing} as the guards. It checks once per
 * segment, and per task only if the applicant is the user or a person they substitute for.
 */
record Reach(Standing standing) {

    List<Seen> of(List<Pile> piles) {
        Set<String> persons = standing.seats().stream().map(Seat::personId).collect(Collectors.toSet());
        Predicate<OpenTask> concerns = open -> persons.contains(open.applicant.orElse(""));
        List<Seen> seen = new ArrayList<>();
        for (Pile pile : piles) {
            Kind kind = pile.kind();
            Optional<Seat> ofOthers = seat(kind, Optional.empty());
            // Being the applicant can exclude a user from a department's task, but never grants access to one.
            if (ofOthers.isEmpty() && !kind.duty().groups().isEmpty()) {
                continue;
            }
            if (persons.stream().noneMatch(pile::mayBeOf)) {
                ofOthers.ifPresent(seat -> seen.add(seen(pile, seat)));
                continue;
            }
            Map<Boolean, List<OpenTask>> apart = pile.tasks().stream().collect(Collectors.partitioningBy(concerns));
            ofOthers.ifPresent(seat -> seen.add(seen(new Pile(kind, apart.get(false)), seat)));
            for (OpenTask open : apart.get(true)) {
                seat(kind, open.applicant).ifPresent(seat -> seen.add(seen(new Pile(kind, List.of(open)), seat)));
            }
        }
        seen.removeIf(one -> one.pile().tasks().isEmpty());
        return seen;
    }

    private Optional<Seat> seat(Kind kind, Optional<String> applicant) {
        return standing.seatsFor(kind.duty(), applicant, seat -> seat.covers(kind.service(), kind::filedFor)).stream()
                .findFirst();
    }

    private Seen seen(Pile pile, Seat seat) {
        Kind kind = pile.kind();
        Optional<String> whose = Optional.of(seat.personId());
        boolean mine = kind.duty().holder().equals(whose) || kind.duty().isHeldBy(standing.actor());
        return new Seen(
                pile,
                mine,
                whose.filter(person -> !person.equals(standing.actor().personId())));
    }
}
