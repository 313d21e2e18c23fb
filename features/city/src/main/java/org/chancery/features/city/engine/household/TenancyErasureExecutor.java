package org.chancery.features.city.engine.household;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.erasure.ErasureExecutor;
import org.chancery.engine.identity.CommandIdContext;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.features.city.api.HouseholdService.Erasure;
import org.chancery.ledger.SubjectKeyStore;

/** Executes tenancy erasures. */
final class TenancyErasureExecutor extends ErasureExecutor<Erasure> {

    private final TransactionRunner transactions;
    private final TenancyKeyStore keys;
    private final InstantSource clock;

    TenancyErasureExecutor(TransactionRunner transactions, TenancyKeyStore keys, InstantSource clock) {
        this.transactions = transactions;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    protected List<Erasure> findUnfinished() {
        return transactions.run(connection -> new TenancyErasureRepository(connection).findUnfinished());
    }

    @Override
    protected Optional<Erasure> findById(String id) {
        return transactions.run(connection -> new TenancyErasureRepository(connection).findById(id));
    }

    /** Chooses and stores the id of the certificate record up front, because it cannot be found through a case. */
    @Override
    protected void execute(Erasure erasure) {
        SubjectKeyStore.PurgeResult purge = keys.erase(erasure.device(), erasure.tenancy());
        UUID record = UUID.randomUUID();
        CommandIdContext.runWith(
                record,
                () -> transactions.run(connection -> {
                    TenancyErasureRepository table = new TenancyErasureRepository(connection);
                    if (!isRecorded(table.findById(erasure.id()).orElseThrow(), purge)) {
                        table.markErased(erasure.id(), clock.instant(), purge, record);
                        new TenancyEventRecorder(connection, clock.instant()).recordErasure(erasure.id());
                    }
                    return record;
                }));
    }
}
