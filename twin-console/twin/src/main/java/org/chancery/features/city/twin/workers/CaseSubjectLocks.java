package org.chancery.features.city.twin.workers;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * Prevents two cases from acting on the same district or device. The first case holds the lock until it ends,
 * for any reason. Locks are stored in the journal, so they survive failover. Thread-safe.
 */
final class CaseSubjectLocks {

    private static final String COLLECTION = "holds";

    private final TwinJournal journal;
    private final TwinReadModel readModel;
    private final CityCaseService cityCases;

    CaseSubjectLocks(TwinJournal journal, TwinReadModel readModel, CityCaseService cityCases) {
        this.journal = journal;
        this.readModel = readModel;
        this.cityCases = cityCases;
    }

    /**
     * Locks the job's subject for its case, or returns true if another case holds the lock.
     *
     * @param concern the kind of action on the subject; cases with different concerns do not block each other
     */
    synchronized boolean acquireOrDetectConflict(String concern, TwinJobContext context) {
        String key = concern + " " + context.subject();
        Optional<String> holder = readModel.document(COLLECTION, key);
        if (holder.filter(context.caseNumber()::equals).isPresent()) {
            return false;
        }
        if (holder.flatMap(this::findStartTime).isPresent()) {
            return true;
        }
        journal.append(List.of(new TwinEvent.DocumentStored(COLLECTION, key, Optional.of(context.caseNumber()))));
        return false;
    }

    /** Returns the service of a job's case. Refuses a case with an applicant, who could choose the subject. */
    String requireService(TwinJobContext context) {
        return cityCases.cases(Actor.TWIN, Optional.empty()).stream()
                .filter(open -> open.number().equals(context.caseNumber()))
                .map(CityCaseService.CityCase::service)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("only a case that the twin or an operator opened may use this step"));
    }

    boolean hasOpenCase(String subject) {
        return cityCases.cases(Actor.TWIN, Optional.empty()).stream()
                .anyMatch(open -> open.subject().equals(subject));
    }

    /** Returns a case's start time; empty if it has ended. */
    private Optional<Instant> findStartTime(String number) {
        return cityCases.cases(Actor.TWIN, Optional.empty()).stream()
                .filter(open -> open.number().equals(number))
                .map(CityCaseService.CityCase::started)
                .findFirst();
    }
}
