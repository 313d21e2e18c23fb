package org.chancery.twin.state;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.twin.Event;
import org.chancery.twin.Terms;

/** The devices that were ever marked personal. The mark is permanent. Thread-safe. */
final class Personal {

    /** The first entry that marked each device. */
    private final Map<String, Long> since = new ConcurrentHashMap<>();

    void addAll(List<Map.Entry<String, Long>> known) {
        known.forEach(one -> since.put(one.getKey(), one.getValue()));
    }

    boolean contains(String id) {
        return since.containsKey(id);
    }

    /** Records a personal flag, or restores it in a later update that omits it. */
    Event noted(Event event, long entry) {
        if (event instanceof Event.Described it) {
            if (it.entity().isPersonal()) {
                since.putIfAbsent(it.entity().id(), entry);
            } else if (since.getOrDefault(it.entity().id(), Long.MAX_VALUE) <= entry) {
                return new Event.Described(it.entity().having(Terms.PERSONAL, true));
            }
        }
        return event;
    }
}
