package org.chancery.engine.household;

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
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Erasures.Ground;
import org.chancery.engine.Erasures.State;
import org.chancery.engine.Households;
import org.chancery.engine.RecordId;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.erasure.TwoOfficers;
import org.chancery.engine.gate.CommittedValues;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.identity.ActId;
import org.chancery.engine.identity.Acting;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
import org.chancery.ledger.Receipt;

/** Manages households. Each call is authorised, and commits its changes and its record in one transaction. */
public final class HouseholdDesk implements Households {

    private static final int SALT_LENGTH = 16;

    private final Transactions transactions;
    private final Ledger ledger;
    private final Function<Leaf, Optional<PrivatePart>> opening;
    private final InstantSource clock;
    private final TenancyKeys keys;
    private final TenancyErasing erasing;
    private final SecureRandom random = new SecureRandom();

    /** @param opening decrypts a leaf's private part */
    public HouseholdDesk(
            Transactions transactions,
            PersonKeys keys,
            Ledger ledger,
            Function<Leaf, Optional<PrivatePart>> opening,
            InstantSource clock) {
        this.transactions = transactions;
        this.ledger = ledger;
        this.opening = opening;
        this.clock = clock;
        this.keys = new TenancyKeys(transactions, keys);
        this.erasing = new TenancyErasing(transactions, this.keys, clock);
    }

    /** Resumes unfinished erasures. Runs as a background task on the leader. */
    public void finishErasures() {
        erasing.resume(ledger);
    }

    @Override
    public Map<String, Key> present(Actor twin, Set<String> devices) {
        requireTwin(twin);
        return keys.present(devices);
    }

    @Override
    public Optional<byte[]> key(Actor twin, String device, int tenancy) {
        requireTwin(twin);
        return keys.key(device, tenancy);
    }

    @Override
    public List<Tenancy> tenancies(Actor actor, String device) {
        admit(
                actor,
                "households.keepers-only",
                Role.ADMINISTRATOR,
                Role.CITY_OPERATOR,
                Role.AUDITOR,
                Role.DATA_OFFICER);
        return transactions.run(connection -> tenancies(connection, device, actor.is(Role.DATA_OFFICER)));
    }

    private List<Tenancy> tenancies(Connection connection, String device, boolean forOfficer) {
        TenancyTable table = new TenancyTable(connection);
        if (!table.knows(device)) {
            return List.of();
        }
        SortedMap<Integer, Instant> begun = table.of(device);
        List<Erasure> standing = new TenancyErasureTable(connection).standing(device);
        List<Tenancy> all = new ArrayList<>();
        for (int number = keys.present(device, table.last(device)); number >= TenancyTable.FIRST; number--) {
            int tenancy = number;
            Optional<Erasure> erasure =
                    standing.stream().filter(one -> one.tenancy() == tenancy).findFirst();
            all.add(new Tenancy(
                    tenancy,
                    Optional.ofNullable(begun.get(tenancy)),
                    Optional.ofNullable(begun.get(tenancy + 1)),
                    erasure.flatMap(Erasure::erasedAt).isPresent() || keys.isErased(device, tenancy),
                    erasure.filter(one -> forOfficer).map(Erasure::id)));
        }
        return all;
    }

    private static Tenancy tenancy(List<Tenancy> all, int number) {
        return all.stream()
                .filter(one -> one.number() == number)
                .findFirst()
                .orElseThrow(() -> new NotFound("household", String.valueOf(number)));
    }

    @Override
    public void moveIn(Actor actor, String device, int ending) {
        admit(actor, "households.movers-only", Role.ADMINISTRATOR, Role.CITY_OPERATOR, Role.DATA_OFFICER);
        act(actor, connection -> {
            List<Tenancy> all = tenancies(connection, device, false);
            if (!tenancy(all, ending).equals(all.getFirst())) {
                throw new AlreadyDone("households.moved-already", Map.of());
            }
            begin(connection, device, ending + 1);
        });
    }

    private void begin(Connection connection, String device, int tenancy) {
        new TenancyTable(connection).begin(device, tenancy, clock.instant());
        new TenancyRecord(connection, clock.instant()).begun(device, tenancy);
    }

    @Override
    public String request(Actor actor, String device, int tenancy, Ground ground) {
        TwoOfficers.requireOfficer(actor);
        if (ground == Ground.RETENTION_ENDED) {
            throw new NotPermitted("households.retention-unstated", Map.of());
        }
        String id = RecordId.text(ActId.next().orElseGet(UUID::randomUUID));
        byte[] salt = new byte[SALT_LENGTH];
        random.nextBytes(salt);
        act(actor, connection -> {
            Tenancy meant = tenancy(tenancies(connection, device, true), tenancy);
            if (meant.erased()) {
                throw new AlreadyDone("erasure.done-already", Map.of());
            }
            if (meant.erasure().isPresent()) {
                throw new AlreadyDone("erasure.asked-already", Map.of());
            }
            new TenancyErasureTable(connection)
                    .requested(id, device, tenancy, ground, actor.personId(), clock.instant(), salt);
            new TenancyRecord(connection, clock.instant()).tell(id);
        });
        return id;
    }

    @Override
    public void decline(Actor actor, String erasureId) {
        TwoOfficers.requireOfficer(actor);
        act(actor, connection -> decide(connection, waiting(connection, erasureId), State.DECLINED, actor));
    }

    @Override
    public void confirm(Actor actor, String erasureId) {
        TwoOfficers.requireOfficer(actor);
        act(actor, connection -> {
            Erasure erasure = waiting(connection, erasureId);
            TwoOfficers.requireSecond(actor, erasure);
            decide(connection, erasure, State.CONFIRMED, actor);
            if (erasure.tenancy() >= new TenancyTable(connection).last(erasure.device())) {
                begin(connection, erasure.device(), erasure.tenancy() + 1);
            }
        });
        erasing.attempt(erasureId);
    }

    private static Erasure waiting(Connection connection, String id) {
        return TwoOfficers.waiting(
                new TenancyErasureTable(connection).byId(id).orElseThrow(() -> new NotFound("erasure", id)));
    }

    private void decide(Connection connection, Erasure erasure, State state, Actor actor) {
        new TenancyErasureTable(connection).decided(erasure.id(), state, actor.personId(), clock.instant());
        new TenancyRecord(connection, clock.instant()).tell(erasure.id());
    }

    @Override
    public Optional<Erasure> erasure(Actor actor, String erasureId) {
        TwoOfficers.requireOfficer(actor);
        return erasing.byId(erasureId);
    }

    @Override
    public List<Erasure> erasures(Actor actor) {
        TwoOfficers.requireOfficer(actor);
        return transactions.run(connection -> new TenancyErasureTable(connection).listed());
    }

    @Override
    public Receipt certificate(Actor actor, String erasureId) {
        TwoOfficers.requireOfficer(actor);
        Leaf leaf = transactions
                .run(connection -> new TenancyErasureTable(connection).record(erasureId))
                .flatMap(ledger::find)
                .map(committed -> ledger.leaf(committed.index()))
                .orElseThrow(() -> new NotFound("certificate", erasureId));
        byte[] ofNoCase = {}; // a record without a case stores its own salt seed
        return ledger.receipt(leaf.index())
                .with(CommittedValues.of(leaf, opening.apply(leaf).orElseThrow(), ofNoCase));
    }

    /** Synchronised, because a device's first tenancy has no row to lock. */
    private synchronized void act(Actor actor, Consumer<Connection> change) {
        Acting.as(
                actor,
                () -> transactions.run(connection -> {
                    change.accept(connection);
                    return true;
                }));
    }

    private static void requireTwin(Actor actor) {
        if (!actor.equals(ControlRoom.TWIN)) {
            throw new NotPermitted("households.twin-only", Map.of());
        }
    }

    private static void admit(Actor actor, String refusal, Role... roles) {
        if (Stream.of(roles).noneMatch(actor::is)) {
            throw new NotPermitted(refusal, Map.of());
        }
    }
}
