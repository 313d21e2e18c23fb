package org.chancery.console.duties;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.junit.jupiter.api.Test;

class StaffRollTest {

    private static Actor clerk(String id, String group) {
        return new Actor(id, "amr", Set.of(Actor.Role.CLERK), Set.of(group));
    }

    @Test
    void eachChangeOfAnAccountIsToldOnceAsSoonAsItCanBeRecorded() {
        List<Actor> accounts = new ArrayList<>(List.of(clerk("p-li", "amr")));
        List<Actor> told = new ArrayList<>();
        AtomicBoolean quorum = new AtomicBoolean();
        try (StaffRoll roll = new StaffRoll(() -> accounts, people -> {
            if (!quorum.getAndSet(true)) {
                throw new EngineException.NoQuorum(null);
            }
            told.addAll(people);
        })) {
            roll.look();
            roll.look();
            roll.look();
            accounts.set(0, clerk("p-li", "amr-counter"));
            roll.look();
            accounts.set(0, clerk("p-li", "amr"));
            roll.look();
        }
        assertThat(told).containsExactly(clerk("p-li", "amr"), clerk("p-li", "amr-counter"), clerk("p-li", "amr"));
    }
}
