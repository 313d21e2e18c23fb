package org.chancery.engine.household;

import java.sql.Connection;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.EngineException;
import org.chancery.engine.HouseholdKeys.Key;
import org.chancery.engine.casefile.Transactions;
import org.chancery.ledger.PersonKeys;

/** Manages tenancy keys in the subject key store. Caches each device's latest tenancy, but never a key. Thread-safe. */
final class TenancyKeys {

    /** @param last the latest tenancy of each device that has had more than one household */
    private record Begun(int rows, Map<String, Integer> last) {}

    private final Transactions transactions;
    private final PersonKeys keys;
    private volatile Begun begun = new Begun(0, Map.of());

    TenancyKeys(Transactions transactions, PersonKeys keys) {
        this.transactions = transactions;
        this.keys = keys;
    }

    /** Cannot collide with a person id, which never contains a space. */
    static String name(String device, int tenancy) {
        return "household " + tenancy + " " + device;
    }

    Map<String, Key> present(Collection<String> devices) {
        Map<String, Integer> last = transactions.run(this::begun).last();
        List<String> all = List.copyOf(devices);
        Map<String, Key> found = new HashMap<>();
        for (int from = 0; from < all.size(); from += PersonKeys.MOST_AT_ONCE) {
            found.putAll(present(all.subList(from, Math.min(all.size(), from + PersonKeys.MOST_AT_ONCE)), last));
        }
        return found;
    }

    private Begun begun(Connection connection) {
        TenancyTable table = new TenancyTable(connection);
        Begun known = begun;
        if (known.rows() != table.count()) {
            List<Map.Entry<String, Integer>> rows = table.all();
            known = new Begun(
                    rows.size(),
                    rows.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max)));
            begun = known;
        }
        return known;
    }

    private Map<String, Key> present(List<String> devices, Map<String, Integer> last) {
        Map<String, Integer> tenancies = new HashMap<>();
        devices.forEach(device ->
                tenancies.put(device, present(device, last.getOrDefault(device, TenancyTable.FIRST))));
        List<String> names =
                devices.stream().map(one -> name(one, tenancies.get(one))).toList();
        try {
            Map<String, byte[]> secrets = keys.createAll(names);
            Map<String, Key> found = new HashMap<>();
            tenancies.forEach((device, number) ->
                    found.put(device, new Key(number, secrets.get(name(device, number)))));
            return found;
        } catch (IllegalStateException | NoSuchElementException refused) {
            if (names.stream().noneMatch(keys::erased)) {
                throw refused;
            }
            return present(devices, last); // a key was erased concurrently; the retry skips it
        }
    }

    /**
     * Returns the current tenancy, skipping erased ones. Erasing the current tenancy starts the next, but this database
     * may lag or come from a backup that is older than the keys.
     *
     * @param last the latest tenancy according to the database
     */
    int present(String device, int last) {
        int tenancy = last;
        while (isErased(device, tenancy)) {
            tenancy++;
        }
        return tenancy;
    }

    boolean isErased(String device, int tenancy) {
        return keys.erased(name(device, tenancy));
    }

    Optional<byte[]> key(String device, int tenancy) {
        try {
            return keys.lookUp(name(device, tenancy));
        } catch (EngineException.NoQuorum cannotTell) {
            throw new EngineException.NotCurrent(cannotTell);
        }
    }

    PersonKeys.Purge erase(String device, int tenancy) {
        return keys.eraseAll(List.of(name(device, tenancy)));
    }
}
