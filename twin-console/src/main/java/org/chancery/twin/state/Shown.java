package org.chancery.twin.state;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.chancery.twin.Entity;
import org.chancery.twin.Order;
import org.chancery.twin.Reading;
import org.chancery.twin.State;

/**
 * A state that hides the readings of some devices, and also their commands, since a confirmed command reveals a
 * reading.
 */
record Shown(Supplier<State> state, Predicate<String> withheld, Seals seals) implements State {

    @Override
    public Optional<Entity> entity(String id) {
        return state.get().entity(id);
    }

    @Override
    public Collection<Entity> entities() {
        return state.get().entities();
    }

    @Override
    public Collection<Entity> ofType(String type) {
        return state.get().ofType(type);
    }

    @Override
    public Map<String, Reading> reported(String id) {
        return seals.opened(unlessWithheld(id, state.get().reported(id)));
    }

    @Override
    public Map<String, Order> desired(String id) {
        return unlessWithheld(id, state.get().desired(id));
    }

    /**
     * Checks the flag after the values were read, because a device is flagged before the accompanying events are
     * applied.
     */
    private <T> Map<String, T> unlessWithheld(String id, Map<String, T> read) {
        return withheld.test(id) ? Map.of() : read;
    }
}
