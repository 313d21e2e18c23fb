package org.chancery.console.organisation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.junit.jupiter.api.Test;

class StaffSynchronizerTest {

    private static Actor clerk(String id, String group) {
        return new Actor(id, "amr", Set.of(Actor.Role.CLERK), Set.of(group));
    }

    @Test
    void eachChangeOfAnAccountIsReportedOnceAsSoonAsItCanBeRecorded() {
        List<Actor> accounts = new ArrayList<>(List.of(clerk("p-li", "amr")));
        List<Actor> enrolled = new ArrayList<>();
        AtomicBoolean quorum = new AtomicBoolean();
        try (StaffSynchronizer synchronizer = new StaffSynchronizer(() -> accounts, people -> {
            if (!quorum.getAndSet(true)) {
                throw new EngineException.NoQuorum(null);
            }
            enrolled.addAll(people);
        })) {
            synchronizer.synchronize();
            synchronizer.synchronize();
            synchronizer.synchronize();
            accounts.set(0, clerk("p-li", "amr-counter"));
            synchronizer.synchronize();
            accounts.set(0, clerk("p-li", "amr"));
            synchronizer.synchronize();
        }
        assertThat(enrolled).containsExactly(clerk("p-li", "amr"), clerk("p-li", "amr-counter"), clerk("p-li", "amr"));
    }
}
