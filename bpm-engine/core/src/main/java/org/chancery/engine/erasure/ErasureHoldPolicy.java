package org.chancery.engine.erasure;

import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.erasure.ErasureService.Erasure;
import org.chancery.engine.api.erasure.ErasureService.Hold;
import org.chancery.engine.api.erasure.ErasureService.HoldKind;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;

/**
 * Determines the holds that prevent an erasure. A running case needs its data, and an ended case retains it for the
 * model's {@code retentionDays} extension property.
 */
final class ErasureHoldPolicy {

    private final DeploymentResourceCache files;
    private final Clock clock;

    ErasureHoldPolicy(DeploymentResourceCache files, Clock clock) {
        this.files = files;
        this.clock = clock;
    }

    /** Returns the case or, if the applicant is being erased, all their cases, since those share one key. */
    static List<CaseEntity> affectedCases(CaseRepository cases, CaseEntity caseEntity, String person) {
        return person.equals(caseEntity.applicant()) ? cases.findByApplicant(person) : List.of(caseEntity);
    }

    /** Legal holds are found in the database alone, so an edited projection cannot hide one. */
    List<Hold> findHolds(Connection connection, List<CaseEntity> affected, String person) {
        List<Hold> holds = new ArrayList<>();
        for (String number : new LegalHoldRepository(connection).findCases(affected, person)) {
            holds.add(new Hold(HoldKind.LEGAL_HOLD, number, Optional.empty()));
        }
        for (CaseEntity caseEntity : affected) {
            if (caseEntity.endedAt().isEmpty()) {
                holds.add(new Hold(HoldKind.OPEN_CASE, caseEntity.number(), Optional.empty()));
            } else {
                Instant ended = caseEntity.endedAt().get();
                retention(caseEntity)
                        .map(ended::plus)
                        .filter(until -> until.isAfter(clock.instant()))
                        .ifPresent(until ->
                                holds.add(new Hold(HoldKind.RETENTION, caseEntity.number(), Optional.of(until))));
            }
        }
        return holds;
    }

    /** Rejects a legal basis that the cases or their holds contradict. */
    void requireValidBasis(LegalBasis legalBasis, List<CaseEntity> affected, List<Hold> holds) {
        if (legalBasis != LegalBasis.RETENTION_ENDED) {
            return;
        }

        if (!holds.isEmpty()) {
            throw new NotPermitted("erasure.retention-active", Map.of("cases", caseNumbers(holds)));
        }
        List<String> withoutRetention = affected.stream()
                .filter(caseEntity -> retention(caseEntity).isEmpty())
                .map(CaseEntity::number)
                .sorted()
                .toList();
        if (!withoutRetention.isEmpty()) {
            throw new NotPermitted("erasure.retention-unstated", Map.of("cases", String.join(", ", withoutRetention)));
        }
    }

    /** Matches the holds that a request overrides. Cases submitted later were not reviewed, so are excluded. */
    static Predicate<Hold> overriddenBy(Erasure erasure, List<CaseEntity> affected) {
        Set<String> reviewed = affected.stream()
                .filter(caseEntity -> !caseEntity.startedAt().isAfter(erasure.requestedAt()))
                .map(CaseEntity::number)
                .collect(Collectors.toSet());
        return hold -> erasure.overriddenHolds().contains(hold.kind()) && reviewed.contains(hold.caseNumber());
    }

    /** @throws NotPermitted if any hold is a legal hold, or is not overridden */
    static void requireOverridden(List<Hold> holds, Predicate<Hold> overridden) {
        List<Hold> legal = holds.stream()
                .filter(hold -> hold.kind() == HoldKind.LEGAL_HOLD)
                .toList();
        if (!legal.isEmpty()) {
            throw new NotPermitted("erasure.legal-hold", Map.of("cases", caseNumbers(legal)));
        }
        List<Hold> remaining = holds.stream().filter(overridden.negate()).toList();
        if (!remaining.isEmpty()) {
            throw new NotPermitted("erasure.held", Map.of("cases", caseNumbers(remaining)));
        }
    }

    private static String caseNumbers(List<Hold> holds) {
        return holds.stream().map(Hold::caseNumber).distinct().sorted().collect(Collectors.joining(", "));
    }

    private Optional<Duration> retention(CaseEntity caseEntity) {
        return files.process(caseEntity.definitionId()).retentionDays().map(Duration::ofDays);
    }
}
