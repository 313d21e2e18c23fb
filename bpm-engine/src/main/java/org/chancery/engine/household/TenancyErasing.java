package org.chancery.engine.household;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.Households.Erasure;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.erasure.CarryingOut;
import org.chancery.engine.identity.ActId;
import org.chancery.ledger.PersonKeys;

/** Executes tenancy erasures. */
final class TenancyErasing extends CarryingOut<Erasure> {

    private final Transactions transactions;
    private final TenancyKeys keys;
    private final InstantSource clock;

    TenancyErasing(Transactions transactions, TenancyKeys keys, InstantSource clock) {
        this.transactions = transactions;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    protected List<Erasure> unfinished() {
        return transactions.run(connection -> new TenancyErasureTable(connection).unfinished());
    }

    @Override
    protected Optional<Erasure> byId(String id) {
        return transactions.run(connection -> new TenancyErasureTable(connection).byId(id));
    }

    /** Chooses and stores the id of the certificate record up front, because it cannot be found through a case. */
    @Override
    protected void carryOut(Erasure erasure) {
        PersonKeys.Purge purge = keys.erase(erasure.device(), erasure.tenancy());
        UUID record = UUID.randomUUID();
        ActId.under(
                record,
                () -> transactions.run(connection -> {
                    TenancyErasureTable table = new TenancyErasureTable(connection);
                    if (!isTold(table.byId(erasure.id()).orElseThrow(), purge)) {
                        table.erased(erasure.id(), clock.instant(), purge, record);
                        new TenancyRecord(connection, clock.instant()).tell(erasure.id());
                    }
                    return record;
                }));
    }
}
