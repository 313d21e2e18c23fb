package org.chancery.features.city.engine.device;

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
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.engine.device.DeviceRepository.Row;
import org.chancery.ledger.Sha256;
import org.chancery.ledger.SubjectKeyStore;

/** Implements the device service. Its transitions have no case and contain a device count and a hash of the ids. */
public final class DefaultDeviceService implements DeviceService {

    /** The id of the subject key from which all device keys are derived. */
    private static final String ROOT_KEY_ID = "keys-of-devices";

    private static final int MAX_RESULTS = 200;

    private final TransactionRunner transactions;
    private final SubjectKeyStore secrets;
    private final InstantSource clock;

    public DefaultDeviceService(TransactionRunner transactions, SubjectKeyStore secrets, InstantSource clock) {
        this.transactions = transactions;
        this.secrets = secrets;
        this.clock = clock;
    }

    @Override
    public void enrol(Actor actor, String ticket, List<String> ids, String gateway) {
        SortedSet<String> sortedIds = validateIds(ids);
        secrets.create(ROOT_KEY_ID); // needs a separate quorum round, so do it before the transaction
        String ticketHash = ticketHash(actor, ticket);
        execute(actor, connection -> {
            DeviceRepository repository = new DeviceRepository(connection);
            if (!gateway.isEmpty()
                    && repository.find(gateway).map(Row::ticketHash).orElse("").isEmpty()) {
                throw new NotPermitted("devices.no-gateway", Map.of("gateway", gateway));
            }
            long change = repository.lastChange() + 1;
            Instant now = clock.instant();
            int renewed = 0;
            for (String id : sortedIds) {
                int previousKeys =
                        repository.find(id).map(row -> row.device().keys()).orElse(0);
                Device device = new Device(id, gateway, previousKeys + 1, false, actor.personId(), now);
                repository.save(new Row(device, ticketHash, change), previousKeys > 0);
                renewed += previousKeys > 0 ? 1 : 0;
            }
            CaseEventRecorder.annotate(
                    connection, transition("devices-enrolled", sortedIds).with("renewed", renewed));
        });
    }

    @Override
    public Map<String, String> keys(Actor actor, String ticket) {
        Map<String, String> keys = new LinkedHashMap<>();
        toCredentials(read(repository -> repository.findByTicketHash(ticketHash(actor, ticket))))
                .forEach(credential -> credential
                        .key()
                        .ifPresent(key -> keys.put(credential.device().id(), key)));
        return keys;
    }

    @Override
    public void revoke(Actor actor, List<String> ids) {
        SortedSet<String> sortedIds = validateIds(ids);
        execute(actor, connection -> {
            DeviceRepository repository = new DeviceRepository(connection);
            long change = repository.lastChange() + 1;
            List<Device> active = sortedIds.stream()
                    .map(id -> repository.find(id).orElseThrow(() -> new NotFound("device", id)))
                    .map(Row::device)
                    .filter(device -> !device.revoked())
                    .toList();
            for (Device previous : active) {
                Device now = new Device(
                        previous.id(), previous.gateway(), previous.keys(), true, actor.personId(), clock.instant());
                repository.save(new Row(now, "", change), true);
            }
            if (!active.isEmpty()) {
                CaseEventRecorder.annotate(
                        connection,
                        transition(
                                "devices-revoked",
                                active.stream().map(Device::id).toList()));
            }
        });
    }

    @Override
    public Optional<Device> find(Actor actor, String id) {
        return ID.matcher(id).matches()
                ? read(repository -> repository.find(id)).map(Row::device)
                : Optional.empty();
    }

    @Override
    public List<Device> search(Actor actor, String text, int first, int count) {
        return read(repository -> repository.search(text, Math.max(0, first), Math.clamp(count, 1, MAX_RESULTS)))
                .stream()
                .map(Row::device)
                .toList();
    }

    @Override
    public long count(Actor actor, String text) {
        return read(repository -> repository.count(text));
    }

    @Override
    public List<Credential> credentials(Actor twin, long after) {
        return toCredentials(read(repository -> repository.findChangedAfter(after)));
    }

    /**
     * Derives the credentials. Uses create rather than find for the root secret: while the key store has no leader,
     * find would return nothing and every device would appear revoked, whereas create fails. After a restore without
     * subject keys the secret is new, so no device's key matches.
     */
    private List<Credential> toCredentials(List<Row> rows) {
        if (rows.isEmpty()) {
            return List.of();
        }
        byte[] root = secrets.create(ROOT_KEY_ID);
        return rows.stream()
                .map(row -> new Credential(
                        row.device(),
                        row.device().revoked() ? Optional.empty() : Optional.of(deriveKey(root, row)),
                        row.change()))
                .toList();
    }

    private static String deriveKey(byte[] root, Row row) {
        Device device = row.device();
        return HexFormat.of()
                .formatHex(Sha256.hmac(root, device.id() + "\0" + device.keys() + "\0" + row.ticketHash()));
    }

    private static String ticketHash(Actor actor, String ticket) {
        return hash(actor.personId() + "\0" + ticket);
    }

    private static SortedSet<String> validateIds(List<String> ids) {
        if (ids.isEmpty() || ids.size() > MAX_BATCH_SIZE) {
            throw new NotPermitted("devices.invalid-count", Map.of("most", MAX_BATCH_SIZE));
        }
        for (String id : ids) {
            if (!ID.matcher(id).matches()) {
                throw new NotPermitted("devices.no-id", Map.of("id", id.substring(0, Math.min(id.length(), 60))));
            }
        }
        return new TreeSet<>(ids);
    }

    private BusinessTransition transition(String type, Collection<String> ids) {
        return new BusinessTransition(type, clock.instant())
                .with("count", ids.size())
                .with("ids", hash(String.join("\n", ids)));
    }

    private static String hash(String text) {
        return RecordDigests.hash(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Synchronised so that changes commit in sequence order and the twin misses none. */
    private synchronized void execute(Actor actor, Consumer<Connection> change) {
        transactions.execute(actor, change);
    }

    private <T> T read(Function<DeviceRepository, T> query) {
        return transactions.run(connection -> query.apply(new DeviceRepository(connection)));
    }
}
