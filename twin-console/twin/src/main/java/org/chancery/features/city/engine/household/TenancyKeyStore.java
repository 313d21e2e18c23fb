package org.chancery.features.city.engine.household;

import java.sql.Connection;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.features.city.api.HouseholdKeyProvider.Key;
import org.chancery.ledger.SubjectKeyStore;

/** Manages tenancy keys in the subject key store. Caches each device's latest tenancy, but never a key. Thread-safe. */
final class TenancyKeyStore {

    /** @param last the latest tenancy of each device that has had more than one household */
    private record LatestTenancies(int rows, Map<String, Integer> last) {}

    private final TransactionRunner transactions;
    private final SubjectKeyStore keys;
    private volatile LatestTenancies latest = new LatestTenancies(0, Map.of());

    TenancyKeyStore(TransactionRunner transactions, SubjectKeyStore keys) {
        this.transactions = transactions;
        this.keys = keys;
    }

    /** Cannot collide with a person id, which never contains a space. */
    static String subjectId(String device, int tenancy) {
        return "household " + tenancy + " " + device;
    }

    Map<String, Key> current(Collection<String> devices) {
        Map<String, Integer> last = transactions.run(this::loadLatest).last();
        List<String> all = List.copyOf(devices);
        Map<String, Key> found = new HashMap<>();
        for (int from = 0; from < all.size(); from += SubjectKeyStore.MAX_BATCH_SIZE) {
            found.putAll(current(all.subList(from, Math.min(all.size(), from + SubjectKeyStore.MAX_BATCH_SIZE)), last));
        }
        return found;
    }

    private LatestTenancies loadLatest(Connection connection) {
        TenancyRepository table = new TenancyRepository(connection);
        LatestTenancies cached = latest;
        if (cached.rows() != table.count()) {
            List<Map.Entry<String, Integer>> rows = table.findAll();
            cached = new LatestTenancies(
                    rows.size(),
                    rows.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max)));
            latest = cached;
        }
        return cached;
    }

    private Map<String, Key> current(List<String> devices, Map<String, Integer> last) {
        Map<String, Integer> tenancies = new HashMap<>();
        devices.forEach(device ->
                tenancies.put(device, current(device, last.getOrDefault(device, TenancyRepository.FIRST))));
        List<String> names =
                devices.stream().map(one -> subjectId(one, tenancies.get(one))).toList();
        try {
            Map<String, byte[]> secrets = keys.createAll(names);
            Map<String, Key> found = new HashMap<>();
            tenancies.forEach((device, number) ->
                    found.put(device, new Key(number, secrets.get(subjectId(device, number)))));
            return found;
        } catch (IllegalStateException | NoSuchElementException failure) {
            if (names.stream().noneMatch(keys::isErased)) {
                throw failure;
            }
            return current(devices, last); // a key was erased concurrently; the retry skips it
        }
    }

    /**
     * Returns the current tenancy, skipping erased ones. Erasing the current tenancy starts the next, but this database
     * may lag or come from a backup that is older than the keys.
     *
     * @param last the latest tenancy according to the database
     */
    int current(String device, int last) {
        int tenancy = last;
        while (isErased(device, tenancy)) {
            tenancy++;
        }
        return tenancy;
    }

    boolean isErased(String device, int tenancy) {
        return keys.isErased(subjectId(device, tenancy));
    }

    Optional<byte[]> findKey(String device, int tenancy) {
        try {
            return keys.findCached(subjectId(device, tenancy));
        } catch (EngineException.NoQuorum e) {
            throw new EngineException.NotCurrent(e);
        }
    }
}
