package org.chancery.engine.sla;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService.AllowedActions;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.sla.SlaClockRepository.StoredClock;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.WorkScope;
import org.chancery.engine.task.ActorAuthority;

/**
 * Authorises a user's actions on a clock; each check returns an error, or empty if allowed. The UI and the engine both
 * use it, so the UI offers exactly the allowed actions.
 *
 * @param groups the groups in which the user's position lets them work on this case
 * @param participants the person ids of the applicant and the parties
 */
record SlaPermissions(
        Actor actor, Set<String> groups, Set<String> participants, Optional<StoredClock> stored, Instant now) {

    static SlaPermissions of(
            Connection connection, Actor actor, CaseEntity caseEntity, Optional<StoredClock> stored, Instant now) {
        WorkScope scope = ActorAuthority.of(actor).own();
        Set<String> groups = new CaseRepository(connection).isCovered(caseEntity, scope) ? scope.groups() : Set.of();
        return new SlaPermissions(
                actor, groups, new PartyRepository(connection).findParticipants(caseEntity), stored, now);
    }

    AllowedActions allowedActions() {
        List<SlaPolicy.PauseReason> reasons = stored.flatMap(StoredClock::history).stream()
                .flatMap(history -> history.unusedPauseReasons().stream())
                .toList();
        return new AllowedActions(
                checkPause().isEmpty() ? reasons : List.of(),
                checkResume().isEmpty(),
                checkExtend().isEmpty());
    }

    Optional<EngineException> checkPause(SlaPolicy.PauseReason reason) {
        return checkPause()
                .or(() -> rejectUnless(
                        reason != null && history().policy().grounds().containsKey(reason), "clock.invalid-reason"))
                .or(() -> rejectUnless(history().unusedPauseReasons().contains(reason), "clock.reason-used"));
    }

    private Optional<EngineException> checkPause() {
        return checkAccess()
                .or(() -> alreadyDoneIf(history().isPaused(now), "clock.paused"))
                .or(this::checkNotExpired);
    }

    Optional<EngineException> checkResume() {
        return checkAccess().or(() -> alreadyDoneIf(!history().isPaused(now), "clock.running"));
    }

    Optional<EngineException> checkExtend() {
        return checkAccess()
                .or(() -> rejectUnless(actor.hasRole(Role.SUPERVISOR), "clock.supervisors-extend"))
                .or(() -> rejectUnless(history().policy().extension() > 0, "clock.no-extension"))
                .or(() -> alreadyDoneIf(history().extended(), "clock.extended"))
                .or(this::checkNotExpired);
    }

    private Optional<EngineException> checkAccess() {
        if (stored.flatMap(StoredClock::history).isEmpty()
                || stored.get().ended().isPresent()) {
            return rejectUnless(false, "clock.none");
        }
        String office = history().policy().office();
        boolean isStaff = actor.hasAnyRole(Role.CLERK, Role.SUPERVISOR);
        return isStaff && groups.contains(office)
                ? rejectUnless(!participants.contains(actor.personId()), "clock.own-case")
                : Optional.of(new NotPermitted("clock.other-office", Map.of("group", office)));
    }

    /** An expired statutory limit cannot be paused or extended. */
    private Optional<EngineException> checkNotExpired() {
        return rejectUnless(!now.isAfter(stored.orElseThrow().dates().statutory()), "clock.over");
    }

    private SlaClockHistory history() {
        return stored.flatMap(StoredClock::history).orElseThrow();
    }

    private static Optional<EngineException> rejectUnless(boolean allowed, String code) {
        return allowed ? Optional.empty() : Optional.of(new NotPermitted(code, Map.of()));
    }

    private static Optional<EngineException> alreadyDoneIf(boolean already, String code) {
        return already ? Optional.of(new AlreadyDone(code, Map.of())) : Optional.empty();
    }
}
