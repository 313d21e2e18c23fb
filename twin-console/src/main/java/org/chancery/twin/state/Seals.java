package org.chancery.twin.state;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.HouseholdKeys;
import org.chancery.twin.Event;
import org.chancery.twin.Reading;
import org.chancery.twin.journal.Sealed;

/**
 * Encrypts household readings before they reach the journal, and decrypts them on demand. It caches neither keys nor
 * plaintext, so erasure takes effect immediately and needs no cleanup. Thread-safe.
 */
record Seals(HouseholdKeys keys) {

    /** @param known whether the journal has marked a device personal; these events may mark more */
    List<Event> sealed(List<? extends Event> events, Predicate<String> known) {
        Set<String> flagged = new HashSet<>();
        for (Event event : events) {
            if (event instanceof Event.Described it && it.entity().isPersonal()) {
                flagged.add(it.entity().id());
            }
        }
        Set<String> devices = new HashSet<>();
        for (Event event : events) {
            if (event instanceof Reading it && (known.test(it.device()) || flagged.contains(it.device()))) {
                devices.add(it.device());
            }
        }
        Map<String, HouseholdKeys.Key> present = devices.isEmpty() ? Map.of() : keys.present(ControlRoom.TWIN, devices);
        return events.stream()
                .<Event>map(event -> event instanceof Reading it && devices.contains(it.device())
                        ? Sealed.seal(it, present.get(it.device()))
                        : event)
                .toList();
    }

    /** Returns the original reading, or the argument if it is not encrypted or its key was erased. */
    Reading opened(Reading reading) {
        return open(reading).map(Sealed.Opened::reading).orElse(reading);
    }

    /** Decrypts each reading where possible. */
    Map<String, Reading> opened(Map<String, Reading> reported) {
        if (reported.values().stream().noneMatch(reading -> reading.value() instanceof Sealed)) {
            return reported;
        }
        Map<String, Reading> all = new TreeMap<>(reported);
        all.replaceAll((attribute, reading) -> opened(reading));
        return Collections.unmodifiableMap(all);
    }

    /** Decrypts a reading; empty if it is not encrypted or its key was erased. */
    Optional<Sealed.Opened> open(Reading reading) {
        return reading.value() instanceof Sealed value
                ? keys.key(ControlRoom.TWIN, reading.device(), value.tenancy()).flatMap(key -> value.open(reading, key))
                : Optional.empty();
    }
}
