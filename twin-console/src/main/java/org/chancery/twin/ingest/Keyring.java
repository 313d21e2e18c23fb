package org.chancery.twin.ingest;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Devices;
import org.chancery.engine.Devices.Credential;

/** An in-memory cache of the active device keys. Thread-safe. */
final class Keyring {

    /** @param keys the number of keys issued to the device, including this one */
    record Holder(String id, String gateway, int keys, DeviceKey key) {

        /** Returns the login whose topic receives this device's commands. */
        String reachedAt() {
            return gateway.isEmpty() ? id : gateway;
        }
    }

    private final Devices devices;
    private final Consumer<String> ended;
    private final Map<String, Holder> holders = new ConcurrentHashMap<>();
    private long seen;

    /** @param ended called for each device whose key was rotated or revoked */
    Keyring(Devices devices, Consumer<String> ended) {
        this.devices = devices;
        this.ended = ended;
    }

    Optional<Holder> find(String id) {
        return Optional.ofNullable(holders.get(id));
    }

    /** Loads key changes from the engine. */
    synchronized void refresh() {
        List<String> changed = new ArrayList<>();
        for (Credential each : devices.credentials(ControlRoom.TWIN, seen)) {
            Devices.Device device = each.device();
            Holder before = each.key().isEmpty()
                    ? holders.remove(device.id())
                    : holders.put(
                            device.id(),
                            new Holder(
                                    device.id(),
                                    device.gateway(),
                                    device.keys(),
                                    new DeviceKey(each.key().get())));
            if (before != null) {
                changed.add(device.id());
            }
            seen = Math.max(seen, each.change());
        }
        changed.forEach(ended);
    }
}
