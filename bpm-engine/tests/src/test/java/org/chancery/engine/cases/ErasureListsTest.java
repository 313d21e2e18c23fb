package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.erasure.ErasureService.Erasure;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.ErasureRepository;
import org.junit.jupiter.api.Test;

/** Tests that erasure lists are capped for screens but complete for the executor. */
@EachDatabase
class ErasureListsTest {

    private static final int MORE_THAN_LISTED = 501;

    private static Erasure erasure(String id, State state, int millis) {
        return new Erasure(
                id,
                "C-1",
                "p-many",
                Set.of("p-many"),
                LegalBasis.COURT_ORDER,
                Set.of(),
                state,
                "p-officer",
                Instant.ofEpochMilli(millis),
                "",
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    @Test
    void onlyScreenListsAreLimitedAndPendingRequestsComeFirst() {
        try (SharedEngine fixture = SharedEngine.borrow(LicenceBundles.bundle(), LicenceBundles.checks())) {
            new CommandTransactionRunner(fixture.configuration).execute(TestActors.OFFICER, connection -> {
                ErasureRepository erasures = new ErasureRepository(connection);
                erasures.insert(erasure("oldest", State.REQUESTED, 0));
                for (int i = 1; i <= MORE_THAN_LISTED; i++) {
                    erasures.insert(erasure("e-" + i, State.CONFIRMED, i));
                }
                assertThat(erasures.findUnfinished()).hasSize(MORE_THAN_LISTED);
                assertThat(erasures.findConfirmed("p-many")).hasSize(MORE_THAN_LISTED);
                assertThat(erasures.findNotDeclined("C-1", "p-many")).hasSize(MORE_THAN_LISTED + 1);
                for (List<Erasure> listed : List.of(erasures.findAll(), erasures.findConcerning("p-officer"))) {
                    assertThat(listed).hasSizeLessThan(MORE_THAN_LISTED);
                    assertThat(listed).extracting(Erasure::id).startsWith("oldest", "e-" + MORE_THAN_LISTED);
                }
            });
        }
    }
}
