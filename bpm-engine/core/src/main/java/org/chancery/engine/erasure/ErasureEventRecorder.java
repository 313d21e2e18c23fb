package org.chancery.engine.erasure;

import java.sql.Connection;
import java.util.Collection;
import java.util.Optional;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.erasure.ErasureService.Erasure;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Records erasure transitions. They contain {@code erasure} (the id), {@code ground} (the legal basis), {@code despite}
 * (any overridden holds), {@code requestedBy}, {@code confirmedBy} and the actor's {@code role}. A request adds the
 * {@code person} to erase and the {@code keys} known so far, a confirmation the {@code keys} to destroy, and an
 * execution the {@code purged} and {@code pending} voters. All of it is public, and people appear only by their
 * per-case pseudonyms.
 */
final class ErasureEventRecorder {

    /** Type of the transition that the certificate is based on. */
    static final String ERASED = "erased";

    private final CaseEventRecorder transitions;
    private final CaseEntity caseEntity;

    ErasureEventRecorder(Connection connection, CaseEntity caseEntity) {
        this.caseEntity = caseEntity;
        transitions = new CaseEventRecorder(connection, caseEntity.rootId());
    }

    void recordRequest(Erasure erasure, Collection<String> keys) {
        transitions.add(newTransition("erasure-requested", erasure)
                .with("role", requesterRole(erasure).name())
                .withPerson("person", erasure.person())
                .withPerson("keys", keys));
    }

    /** @param by the declining user; a requester withdraws in their original role */
    void recordDecline(Erasure erasure, String by) {
        boolean withdrawal = by.equals(erasure.requestedBy());
        transitions.add(newTransition("erasure-declined", erasure)
                .with("role", (withdrawal ? requesterRole(erasure) : Role.DATA_OFFICER).name()));
    }

    private Role requesterRole(Erasure requested) {
        return new PartyRepository(transitions.connection())
                        .findSubjectId(caseEntity, requested.requestedBy())
                        .equals(Optional.of(requested.person()))
                ? Role.APPLICANT
                : Role.DATA_OFFICER;
    }

    void recordConfirmation(Erasure erasure, String by, Collection<String> keys) {
        transitions.add(newTransition("erasure-confirmed", erasure)
                .with("role", Role.DATA_OFFICER.name())
                .withPerson("confirmedBy", by)
                .withPerson("keys", keys));
    }

    void recordErased(Erasure erasure, SubjectKeyStore.PurgeResult purge) {
        transitions.add(newTransition(ERASED, erasure)
                .withPerson("confirmedBy", erasure.decidedBy())
                .withPerson("keys", erasure.keys())
                .with("purged", purge.purged())
                .with("pending", purge.pending()));
    }

    private BusinessTransition newTransition(String type, Erasure erasure) {
        BusinessTransition transition = transitions
                .newTransition(type)
                .with("erasure", erasure.id())
                .with("ground", erasure.legalBasis().name())
                .withPerson("requestedBy", erasure.requestedBy());
        return erasure.overriddenHolds().isEmpty()
                ? transition
                : transition.with(
                        "despite",
                        erasure.overriddenHolds().stream()
                                .map(Enum::name)
                                .sorted()
                                .toList());
    }
}
