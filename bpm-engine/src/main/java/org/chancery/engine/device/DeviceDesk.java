package org.chancery.engine.device;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Devices;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.device.DeviceTable.Row;
import org.chancery.engine.gate.Digests;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.hash.Sha256;
import org.chancery.engine.identity.Acting;
import org.chancery.ledger.PersonKeys;

/** Implements the device service. Its transitions have no case and contain a device count and a hash of the ids. */
public final class DeviceDesk implements Devices {

    /** The id of the subject key from which all device keys are derived. */
    private static final String ROOT = "keys-of-devices";

    private static final int MOST_FOUND = 200;

    private final Transactions transactions;
    private final PersonKeys secrets;
    private final InstantSource clock;

    public DeviceDesk(Transactions transactions, PersonKeys secrets, InstantSource clock) {
        this.transactions = transactions;
        this.secrets = secrets;
        this.clock = clock;
    }

    @Override
    public void enrol(Actor actor, String ticket, List<String> ids, String gateway) {
        admit(actor, "devices.administrators-only", Role.ADMINISTRATOR);
        SortedSet<String> named = checked(ids);
        secrets.create(ROOT); // needs a separate quorum round, so do it before the transaction
        String issue = issue(actor, ticket);
        act(actor, connection -> {
            DeviceTable table = new DeviceTable(connection);
            if (!gateway.isEmpty()
                    && table.find(gateway).map(Row::issue).orElse("").isEmpty()) {
                throw new NotPermitted("devices.no-gateway", Map.of("gateway", gateway));
            }
            long change = table.lastChange() + 1;
            Instant now = clock.instant();
            int renewed = 0;
            for (String id : named) {
                int had = table.find(id).map(row -> row.device().keys()).orElse(0);
                Device device = new Device(id, gateway, had + 1, false, actor.personId(), now);
                table.put(new Row(device, issue, change), had > 0);
                renewed += had > 0 ? 1 : 0;
            }
            CaseTransitions.annotate(
                    connection, transition("devices-enrolled", named).with("renewed", renewed));
        });
    }

    @Override
    public Map<String, String> keys(Actor actor, String ticket) {
        admit(actor, "devices.administrators-only", Role.ADMINISTRATOR);
        Map<String, String> keys = new LinkedHashMap<>();
        credentials(read(table -> table.issued(issue(actor, ticket))))
                .forEach(each ->
                        each.key().ifPresent(key -> keys.put(each.device().id(), key)));
        return keys;
    }

    @Override
    public void revoke(Actor actor, List<String> ids) {
        admit(actor, "devices.revokers-only", Role.ADMINISTRATOR, Role.CITY_OPERATOR);
        SortedSet<String> named = checked(ids);
        act(actor, connection -> {
            DeviceTable table = new DeviceTable(connection);
            long change = table.lastChange() + 1;
            List<Device> inForce = named.stream()
                    .map(id -> table.find(id).orElseThrow(() -> new NotFound("device", id)))
                    .map(Row::device)
                    .filter(device -> !device.revoked())
                    .toList();
            for (Device was : inForce) {
                Device now = new Device(was.id(), was.gateway(), was.keys(), true, actor.personId(), clock.instant());
                table.put(new Row(now, "", change), true);
            }
            if (!inForce.isEmpty()) {
                CaseTransitions.annotate(
                        connection,
                        transition(
                                "devices-revoked",
                                inForce.stream().map(Device::id).toList()));
            }
        });
    }

    @Override
    public Optional<Device> find(Actor actor, String id) {
        mayLook(actor);
        return ID.matcher(id).matches() ? read(table -> table.find(id)).map(Row::device) : Optional.empty();
    }

    @Override
    public List<Device> search(Actor actor, String text, int first, int count) {
        mayLook(actor);
        return read(table -> table.search(text, Math.max(0, first), Math.clamp(count, 1, MOST_FOUND))).stream()
                .map(Row::device)
                .toList();
    }

    @Override
    public long count(Actor actor, String text) {
        mayLook(actor);
        return read(table -> table.count(text));
    }

    @Override
    public List<Credential> credentials(Actor twin, long after) {
        if (!twin.equals(ControlRoom.TWIN)) {
            throw new NotPermitted("devices.keys-shown-once", Map.of());
        }
        return credentials(read(table -> table.changedAfter(after)));
    }

    /**
     * Derives the credentials. Uses create rather than find for the root secret: while the key store has no leader,
     * find would return nothing and every device would appear revoked, whereas create fails. After a restore without
     * subject keys the secret is new, so no device's key matches.
     */
    private List<Credential> credentials(List<Row> rows) {
        if (rows.isEmpty()) {
            return List.of();
        }
        byte[] root = secrets.create(ROOT);
        return rows.stream()
                .map(row -> new Credential(
                        row.device(),
                        row.device().revoked() ? Optional.empty() : Optional.of(key(root, row)),
                        row.change()))
                .toList();
    }

    private static String key(byte[] root, Row row) {
        Device device = row.device();
        return HexFormat.of().formatHex(Sha256.hmac(root, device.id() + "\0" + device.keys() + "\0" + row.issue()));
    }

    private static String issue(Actor actor, String ticket) {
        return hash(actor.personId() + "\0" + ticket);
    }

    private static SortedSet<String> checked(List<String> ids) {
        if (ids.isEmpty() || ids.size() > MOST_AT_ONCE) {
            throw new NotPermitted("devices.how-many", Map.of("most", MOST_AT_ONCE));
        }
        for (String id : ids) {
            if (!ID.matcher(id).matches()) {
                throw new NotPermitted("devices.no-id", Map.of("id", id.substring(0, Math.min(id.length(), 60))));
            }
        }
        return new TreeSet<>(ids);
    }

    private Transition transition(String type, Collection<String> ids) {
        return new Transition(type, clock.instant())
                .with("count", ids.size())
                .with("ids", hash(String.join("\n", ids)));
    }

    private static String hash(String text) {
        return Digests.hash(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Synchronised so that changes commit in sequence order and the twin misses none. */
    private synchronized void act(Actor actor, Consumer<Connection> change) {
        Acting.as(
                actor,
                () -> transactions.run(connection -> {
                    change.accept(connection);
                    return true;
                }));
    }

    private <T> T read(Function<DeviceTable, T> question) {
        return transactions.run(connection -> question.apply(new DeviceTable(connection)));
    }

    private static void mayLook(Actor actor) {
        admit(actor, "devices.keepers-only", Role.ADMINISTRATOR, Role.CITY_OPERATOR, Role.AUDITOR);
    }

    private static void admit(Actor actor, String refusal, Role... roles) {
        if (Stream.of(roles).noneMatch(actor::is)) {
            throw new NotPermitted(refusal, Map.of());
        }
    }
}
