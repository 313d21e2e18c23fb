package org.chancery.features.city.engine.household;

import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.SubjectErasure;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.SubjectErasureWorkflow;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.features.city.api.HouseholdService;
import org.chancery.ledger.Receipt;

/** Manages households. Each call is authorised, and commits its changes and its record in one transaction. */
public final class DefaultHouseholdService implements HouseholdService {

    private final TransactionRunner transactions;
    private final InstantSource clock;
    private final TenancyKeyStore keys;
    private final SubjectErasureWorkflow erasures;

    public DefaultHouseholdService(ModuleContext context) {
        this.transactions = context.transactions();
        this.clock = context.clock();
        this.keys = new TenancyKeyStore(transactions, context.keys());
        this.erasures = context.newErasureWorkflow(
                "household", (event, target) -> describe(event, target.scope(), Integer.parseInt(target.item())));
    }

    /** Each event commits to both values with its own salts, so records neither reveal a move nor link to a device. */
    private static BusinessTransition describe(BusinessTransition event, String device, int tenancy) {
        return event.withPrivateValue("device", device).withPrivateValue("tenancy", tenancy);
    }

    @Override
    public Map<String, Key> currentKeys(Actor twin, Set<String> devices) {
        return keys.current(devices);
    }

    @Override
    public Optional<byte[]> findKey(Actor twin, String device, int tenancy) {
        return keys.findKey(device, tenancy);
    }

    @Override
    public List<Tenancy> tenancies(Actor actor, String device) {
        return transactions.run(connection -> tenancies(connection, device, actor.hasRole(Role.DATA_OFFICER)));
    }

    private List<Tenancy> tenancies(Connection connection, String device, boolean forOfficer) {
        TenancyRepository table = new TenancyRepository(connection);
        if (!table.deviceExists(device)) {
            return List.of();
        }
        SortedMap<Integer, Instant> startTimes = table.findStartTimes(device);
        List<Tenancy> all = new ArrayList<>();
        for (int number = keys.current(device, table.findLatest(device)); number >= TenancyRepository.FIRST; number--) {
            int tenancy = number;
            Optional<SubjectErasure> erasure =
                    erasures.findActive(connection, TenancyKeyStore.subjectId(device, tenancy));
            all.add(new Tenancy(
                    tenancy,
                    Optional.ofNullable(startTimes.get(tenancy)),
                    Optional.ofNullable(startTimes.get(tenancy + 1)),
                    erasure.flatMap(SubjectErasure::erasedAt).isPresent() || keys.isErased(device, tenancy),
                    erasure.filter(one -> forOfficer).map(SubjectErasure::id)));
        }
        return all;
    }

    private static Tenancy requireTenancy(List<Tenancy> all, int number) {
        return all.stream()
                .filter(one -> one.number() == number)
                .findFirst()
                .orElseThrow(() -> new NotFound("household", String.valueOf(number)));
    }

    /** Synchronised with {@link #confirmErasure}, because a device's first tenancy has no row to lock. */
    @Override
    public synchronized void moveIn(Actor actor, String device, int ending) {
        transactions.execute(actor, connection -> {
            List<Tenancy> all = tenancies(connection, device, false);
            if (!requireTenancy(all, ending).equals(all.getFirst())) {
                throw new AlreadyDone("households.moved-already", Map.of());
            }
            startTenancy(connection, device, ending + 1);
        });
    }

    private void startTenancy(Connection connection, String device, int tenancy) {
        new TenancyRepository(connection).insert(device, tenancy, clock.instant());
        CaseEventRecorder.annotate(
                connection, describe(new BusinessTransition("tenancy-begun", clock.instant()), device, tenancy));
    }

    @Override
    public String requestErasure(Actor actor, String device, int tenancy, LegalBasis legalBasis) {
        return erasures.request(actor, legalBasis, connection -> {
            if (requireTenancy(tenancies(connection, device, true), tenancy).erased()) {
                throw new AlreadyDone("erasure.done-already", Map.of());
            }
            return new SubjectErasure.Target(
                    TenancyKeyStore.subjectId(device, tenancy), device, String.valueOf(tenancy));
        });
    }

    @Override
    public void declineErasure(Actor actor, String erasureId) {
        erasures.decline(actor, erasureId);
    }

    @Override
    public synchronized void confirmErasure(Actor actor, String erasureId) {
        erasures.confirm(actor, erasureId, (connection, target) -> {
            int tenancy = Integer.parseInt(target.item());
            if (tenancy >= new TenancyRepository(connection).findLatest(target.scope())) {
                startTenancy(connection, target.scope(), tenancy + 1);
            }
        });
    }

    @Override
    public Optional<SubjectErasure> findErasure(Actor actor, String erasureId) {
        return erasures.findById(erasureId);
    }

    @Override
    public List<SubjectErasure> erasures(Actor actor) {
        return erasures.list();
    }

    @Override
    public Receipt certificate(Actor actor, String erasureId) {
        return erasures.certificate(erasureId);
    }
}
