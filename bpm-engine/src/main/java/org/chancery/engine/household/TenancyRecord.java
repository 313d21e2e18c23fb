package org.chancery.engine.household;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import org.chancery.engine.Households.Erasure;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.gate.Digests;
import org.chancery.engine.gate.Transition;

/**
 * Adds tenancy events to the current transaction's record, as transitions without a case. Each commits to
 * {@code device} and {@code tenancy} with its own salts, so records neither reveal a move nor link to the same device.
 * Erasure events have the same content as those of a person's erasure, with pseudonyms specific to the erasure.
 */
record TenancyRecord(Connection connection, Instant at) {

    void begun(String device, int tenancy) {
        add(about("tenancy-begun", device, tenancy));
    }

    /** Records the current state of an erasure. */
    void tell(String erasureId) {
        TenancyErasureTable table = new TenancyErasureTable(connection);
        Erasure erasure = table.byId(erasureId).orElseThrow();
        byte[] salt = table.salt(erasureId);
        String second = Digests.personKey(salt, erasure.decidedBy());
        add(
                switch (erasure.state()) {
                    case REQUESTED -> of("tenancy-erasure-requested", erasure, salt);
                    case DECLINED -> of("tenancy-erasure-declined", erasure, salt);
                    case CONFIRMED ->
                        of("tenancy-erasure-confirmed", erasure, salt).with("confirmedBy", second);
                    case ERASED ->
                        of("tenancy-erased", erasure, salt)
                                .with("confirmedBy", second)
                                .with("purged", erasure.purged())
                                .with("pending", erasure.pending());
                });
    }

    private Transition of(String type, Erasure erasure, byte[] salt) {
        return about(type, erasure.device(), erasure.tenancy())
                .with("erasure", erasure.id())
                .with("ground", erasure.ground().name())
                .with("requestedBy", Digests.personKey(salt, erasure.requestedBy()))
                .with("keys", List.of(Digests.personKey(salt, TenancyKeys.name(erasure.device(), erasure.tenancy()))));
    }

    private Transition about(String type, String device, int tenancy) {
        return new Transition(type, at).withholding("device", device).withholding("tenancy", tenancy);
    }

    private void add(Transition transition) {
        CaseTransitions.annotate(connection, transition);
    }
}
