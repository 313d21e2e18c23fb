package org.chancery.features.city.twin.projection;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.api.HouseholdKeyProvider;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.journal.EncryptedReadingValue;

/**
 * Encrypts household readings before they reach the journal, and decrypts them on demand. It caches neither keys nor
 * plaintext, so erasure takes effect immediately and needs no cleanup. Thread-safe.
 */
record HouseholdReadingCipher(HouseholdKeyProvider keys) {

    /** @param isPersonal whether the journal has marked a device personal; these events may mark more */
    List<TwinEvent> encryptPersonal(List<? extends TwinEvent> events, Predicate<String> isPersonal) {
        Set<String> flagged = new HashSet<>();
        for (TwinEvent event : events) {
            if (event instanceof TwinEvent.EntityUpserted it && it.entity().isPersonal()) {
                flagged.add(it.entity().id());
            }
        }
        Set<String> devices = new HashSet<>();
        for (TwinEvent event : events) {
            if (event instanceof SensorReading it && (isPersonal.test(it.device()) || flagged.contains(it.device()))) {
                devices.add(it.device());
            }
        }
        Map<String, HouseholdKeyProvider.Key> currentKeys =
                devices.isEmpty() ? Map.of() : keys.currentKeys(Actor.TWIN, devices);
        return events.stream()
                .<TwinEvent>map(event -> event instanceof SensorReading it && devices.contains(it.device())
                        ? EncryptedReadingValue.encrypt(it, currentKeys.get(it.device()))
                        : event)
                .toList();
    }

    /** Returns the original reading, or the argument if it is not encrypted or its key was erased. */
    SensorReading decrypt(SensorReading reading) {
        return tryDecrypt(reading).map(EncryptedReadingValue.Decrypted::reading).orElse(reading);
    }

    /** Decrypts each reading where possible. */
    Map<String, SensorReading> decrypt(Map<String, SensorReading> reported) {
        if (reported.values().stream().noneMatch(reading -> reading.value() instanceof EncryptedReadingValue)) {
            return reported;
        }
        Map<String, SensorReading> all = new TreeMap<>(reported);
        all.replaceAll((attribute, reading) -> decrypt(reading));
        return Collections.unmodifiableMap(all);
    }

    /** Decrypts a reading; empty if it is not encrypted or its key was erased. */
    Optional<EncryptedReadingValue.Decrypted> tryDecrypt(SensorReading reading) {
        return reading.value() instanceof EncryptedReadingValue value
                ? keys.findKey(Actor.TWIN, reading.device(), value.tenancy())
                        .flatMap(key -> value.decrypt(reading, key))
                : Optional.empty();
    }
}
