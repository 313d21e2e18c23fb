package org.chancery.features.city.engine.household;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import org.chancery.engine.gate.BusinessTransition;
import org.chancery.engine.gate.RecordDigests;
import org.chancery.engine.persistence.CaseEventRecorder;
import org.chancery.features.city.api.HouseholdService.Erasure;

/**
 * Adds tenancy events to the current transaction's record, as transitions without a case. Each commits to
 * {@code device} and {@code tenancy} with its own salts, so records neither reveal a move nor link to the same device.
 * Erasure events have the same content as those of a person's erasure, with pseudonyms specific to the erasure.
 */
record TenancyEventRecorder(Connection connection, Instant at) {

    void recordStarted(String device, int tenancy) {
        add(tenancyTransition("tenancy-begun", device, tenancy));
    }

    /** Records the current state of an erasure. */
    void recordErasure(String erasureId) {
        TenancyErasureRepository table = new TenancyErasureRepository(connection);
        Erasure erasure = table.findById(erasureId).orElseThrow();
        byte[] salt = table.salt(erasureId);
        String second = RecordDigests.personKey(salt, erasure.decidedBy());
        add(
                switch (erasure.state()) {
                    case REQUESTED -> erasureTransition("tenancy-erasure-requested", erasure, salt);
                    case DECLINED -> erasureTransition("tenancy-erasure-declined", erasure, salt);
                    case CONFIRMED ->
                        erasureTransition("tenancy-erasure-confirmed", erasure, salt)
                                .with("confirmedBy", second);
                    case ERASED ->
                        erasureTransition("tenancy-erased", erasure, salt)
                                .with("confirmedBy", second)
                                .with("purged", erasure.purged())
                                .with("pending", erasure.pending());
                });
    }

    private BusinessTransition erasureTransition(String type, Erasure erasure, byte[] salt) {
        return tenancyTransition(type, erasure.device(), erasure.tenancy())
                .with("erasure", erasure.id())
                .with("ground", erasure.legalBasis().name())
                .with("requestedBy", RecordDigests.personKey(salt, erasure.requestedBy()))
                .with(
                        "keys",
                        List.of(RecordDigests.personKey(
                                salt, TenancyKeyStore.subjectId(erasure.device(), erasure.tenancy()))));
    }

    private BusinessTransition tenancyTransition(String type, String device, int tenancy) {
        return new BusinessTransition(type, at)
                .withPrivateValue("device", device)
                .withPrivateValue("tenancy", tenancy);
    }

    private void add(BusinessTransition transition) {
        CaseEventRecorder.annotate(connection, transition);
    }
}
