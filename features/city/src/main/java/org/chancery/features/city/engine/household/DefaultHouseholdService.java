package org.chancery.features.city.engine.household;

import static org.chancery.engine.erasure.ErasureApprovalPolicy.APPROVAL;

import java.security.SecureRandom;
import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.ErasureService.LegalBasis;
import org.chancery.engine.ErasureService.State;
import org.chancery.engine.RecordId;
import org.chancery.engine.erasure.ErasureApprovalPolicy;
import org.chancery.engine.gate.CommittedValueResolver;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.identity.CommandIdContext;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.features.city.api.HouseholdService;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.proof.ReceiptContents;

/** Manages households. Each call is authorised, and commits its changes and its record in one transaction. */
public final class DefaultHouseholdService implements HouseholdService {

    private static final int SALT_LENGTH = 16;

    private final TransactionRunner transactions;
    private final Ledger ledger;
    private final Function<Leaf, Optional<PrivatePart>> privatePartReader;
    private final InstantSource clock;
    private final TenancyKeyStore keys;
    private final TenancyErasureExecutor erasureExecutor;
    private final SecureRandom random = new SecureRandom();

    /** @param privatePartReader decrypts a leaf's private part */
    public DefaultHouseholdService(
            TransactionRunner transactions,
            SubjectKeyStore keys,
            Ledger ledger,
            Function<Leaf, Optional<PrivatePart>> privatePartReader,
            InstantSource clock) {
        this.transactions = transactions;
        this.ledger = ledger;
        this.privatePartReader = privatePartReader;
        this.clock = clock;
        this.keys = new TenancyKeyStore(transactions, keys);
        this.erasureExecutor = new TenancyErasureExecutor(transactions, this.keys, clock);
    }

    /** Resumes unfinished erasures. Runs as a background task on the leader. */
    public void finishErasures() {
        erasureExecutor.resume(ledger);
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
        List<Erasure> activeErasures = new TenancyErasureRepository(connection).findActive(device);
        List<Tenancy> all = new ArrayList<>();
        for (int number = keys.current(device, table.findLatest(device)); number >= TenancyRepository.FIRST; number--) {
            int tenancy = number;
            Optional<Erasure> erasure = activeErasures.stream()
                    .filter(one -> one.tenancy() == tenancy)
                    .findFirst();
            all.add(new Tenancy(
                    tenancy,
                    Optional.ofNullable(startTimes.get(tenancy)),
                    Optional.ofNullable(startTimes.get(tenancy + 1)),
                    erasure.flatMap(Erasure::erasedAt).isPresent() || keys.isErased(device, tenancy),
                    erasure.filter(one -> forOfficer).map(Erasure::id)));
        }
        return all;
    }

    private static Tenancy requireTenancy(List<Tenancy> all, int number) {
        return all.stream()
                .filter(one -> one.number() == number)
                .findFirst()
                .orElseThrow(() -> new NotFound("household", String.valueOf(number)));
    }

    @Override
    public void moveIn(Actor actor, String device, int ending) {
        runAs(actor, connection -> {
            List<Tenancy> all = tenancies(connection, device, false);
            if (!requireTenancy(all, ending).equals(all.getFirst())) {
                throw new AlreadyDone("households.moved-already", Map.of());
            }
            startTenancy(connection, device, ending + 1);
        });
    }

    private void startTenancy(Connection connection, String device, int tenancy) {
        new TenancyRepository(connection).insert(device, tenancy, clock.instant());
        new TenancyEventRecorder(connection, clock.instant()).recordStarted(device, tenancy);
    }

    @Override
    public String requestErasure(Actor actor, String device, int tenancy, LegalBasis reason) {
        if (reason == LegalBasis.RETENTION_ENDED) {
            throw new NotPermitted("households.retention-unstated", Map.of());
        }
        String id = RecordId.format(CommandIdContext.nextOrRandom());
        byte[] salt = new byte[SALT_LENGTH];
        random.nextBytes(salt);
        runAs(actor, connection -> {
            Tenancy target = requireTenancy(tenancies(connection, device, true), tenancy);
            if (target.erased()) {
                throw new AlreadyDone("erasure.done-already", Map.of());
            }
            if (target.erasure().isPresent()) {
                throw new AlreadyDone("erasure.already-requested", Map.of());
            }
            new TenancyErasureRepository(connection)
                    .insertRequest(id, device, tenancy, reason, actor.personId(), clock.instant(), salt);
            new TenancyEventRecorder(connection, clock.instant()).recordErasure(id);
        });
        return id;
    }

    @Override
    public void declineErasure(Actor actor, String erasureId) {
        runAs(actor, connection -> decide(connection, requirePending(connection, erasureId), State.DECLINED, actor));
    }

    @Override
    public void confirmErasure(Actor actor, String erasureId) {
        runAs(actor, connection -> {
            Erasure erasure = requirePending(connection, erasureId);
            APPROVAL.requireSecondPerson(actor, erasure.requestedBy());
            decide(connection, erasure, State.CONFIRMED, actor);
            if (erasure.tenancy() >= new TenancyRepository(connection).findLatest(erasure.device())) {
                startTenancy(connection, erasure.device(), erasure.tenancy() + 1);
            }
        });
        erasureExecutor.tryExecute(erasureId);
    }

    private static Erasure requirePending(Connection connection, String id) {
        return ErasureApprovalPolicy.requireUndecided(
                new TenancyErasureRepository(connection).findById(id).orElseThrow(() -> new NotFound("erasure", id)));
    }

    private void decide(Connection connection, Erasure erasure, State state, Actor actor) {
        new TenancyErasureRepository(connection).updateDecision(erasure.id(), state, actor.personId(), clock.instant());
        new TenancyEventRecorder(connection, clock.instant()).recordErasure(erasure.id());
    }

    @Override
    public Optional<Erasure> findErasure(Actor actor, String erasureId) {
        return erasureExecutor.findById(erasureId);
    }

    @Override
    public List<Erasure> erasures(Actor actor) {
        return transactions.run(connection -> new TenancyErasureRepository(connection).list());
    }

    @Override
    public Receipt certificate(Actor actor, String erasureId) {
        Leaf leaf = transactions
                .run(connection -> new TenancyErasureRepository(connection).findRecordId(erasureId))
                .flatMap(ledger::find)
                .map(committed -> ledger.leaf(committed.index()))
                .orElseThrow(() -> new NotFound("certificate", erasureId));
        byte[] noCaseSalt = {}; // a record without a case stores its own salt seed
        return ReceiptContents.withValues(
                ledger.receipt(leaf.index()),
                CommittedValueResolver.resolveAll(
                        leaf, privatePartReader.apply(leaf).orElseThrow(), noCaseSalt));
    }

    /** Synchronised, because a device's first tenancy has no row to lock. */
    private synchronized void runAs(Actor actor, Consumer<Connection> change) {
        transactions.execute(actor, change);
    }
}
