package org.chancery.features.city.twin.ingest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.api.DeviceService.Credential;

/** An in-memory cache of the active device keys. Thread-safe. */
final class DeviceKeyCache {

    /** @param keyVersion the number of keys issued to the device, including this one */
    record EnrolledDevice(String id, String gateway, int keyVersion, DeviceKey key) {

        /** Returns the login whose topic receives this device's commands. */
        String commandRecipient() {
            return gateway.isEmpty() ? id : gateway;
        }
    }

    private final DeviceService devices;
    private final Consumer<String> onKeyInvalidated;
    private final Map<String, EnrolledDevice> enrolled = new ConcurrentHashMap<>();
    private long lastChange;

    /** @param onKeyInvalidated called for each device whose key was rotated or revoked */
    DeviceKeyCache(DeviceService devices, Consumer<String> onKeyInvalidated) {
        this.devices = devices;
        this.onKeyInvalidated = onKeyInvalidated;
    }

    Optional<EnrolledDevice> find(String id) {
        return Optional.ofNullable(enrolled.get(id));
    }

    /** Finds the one device among these that is enrolled with the gateway; empty if there are none or several. */
    Optional<EnrolledDevice> findBehind(String gateway, Stream<String> ids) {
        List<EnrolledDevice> found = ids.flatMap(id -> find(id).stream())
                .filter(device -> device.gateway().equals(gateway))
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** Loads key changes from the engine. */
    synchronized void refresh() {
        List<String> changed = new ArrayList<>();
        for (Credential credential : devices.credentials(Actor.TWIN, lastChange)) {
            DeviceService.Device device = credential.device();
            EnrolledDevice before = credential.key().isEmpty()
                    ? enrolled.remove(device.id())
                    : enrolled.put(
                            device.id(),
                            new EnrolledDevice(
                                    device.id(),
                                    device.gateway(),
                                    device.keys(),
                                    new DeviceKey(credential.key().get())));
            if (before != null) {
                changed.add(device.id());
            }
            lastChange = Math.max(lastChange, credential.change());
        }
        changed.forEach(onKeyInvalidated);
    }
}
