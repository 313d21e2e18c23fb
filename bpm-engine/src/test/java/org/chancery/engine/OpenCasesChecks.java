package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.EnactmentOffice.EAST;
import static org.chancery.engine.EnactmentOffice.WEST;
import static org.chancery.engine.Legislature.GROUND;
import static org.chancery.engine.Legislature.refuses;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.Terms;
import org.chancery.engine.Operations.Mapping;
import org.junit.jupiter.api.Test;

/** Tests the effect of a release on open cases. */
abstract class OpenCasesChecks extends EnactmentChecks {

    private static final Map<String, String> RENAMED = Map.of("review", "examine");

    OpenCasesChecks(EnactmentOffice office) {
        super(office);
    }

    @Test
    void casesOfAllShardsAreMigratedByTheMappingInBothNames() throws InterruptedException {
        List<String> open = List.of(law.file(WEST), law.file(EAST));
        String draft = law.draft("\"review\"", "\"examine\"");
        assertThat(enactments.mappings(AUDITOR, law.last(draft), Map.of()))
                .containsExactly(new Mapping(
                        "review", 2, Optional.empty(), List.of("examine"), Optional.of("operation.unmapped")));
        refuses("enactment.mapping", () -> law.propose(draft, migrating(Map.of())));
        refuses("operation.unfit-mapping", () -> law.propose(draft, migrating(Map.of("review", "confirm"))));

        String id = law.enact(draft, migrating(RENAMED));
        office.until("both are migrated", () -> enactments.progress(ANALYST, id).done() == 2);

        assertThat(enactments.progress(ANALYST, id).batches()).hasSize(1);
        for (String number : open) {
            assertThat(law.course(number))
                    .extracting(Operations.Course::version, Operations.Course::tokens)
                    .containsExactly(2, List.of("examine"));
            Cases.Step told = Moving.steps(engine, number, "version-changed").getFirst();
            assertThat(told.details()).containsEntry("enactment", id).containsKeys("proposer", "approver");
        }
    }

    private static Terms migrating(Map<String, String> renamed) {
        return new Terms(GROUND, Optional.empty(), Rule.MIGRATE, Optional.empty(), renamed);
    }

    @Test
    void onTheCutOverDayThoseStillOpenAreMigratedAndOneThatCannotBeStays() throws InterruptedException {
        String stuck = law.file(WEST);
        String further = law.file(WEST);
        String ended = law.file(WEST);
        Terms terms = new Terms(GROUND, Optional.empty(), Rule.CUT_OVER, Optional.of(monday), Map.of());
        String id = law.enact(law.draft("\"review\"", "\"examine\""), terms);
        Stream.of(further, ended, ended).forEach(number -> Moving.decide(engine, number, "yes"));
        assertThat(law.course(law.file(WEST)).version()).isEqualTo(2);
        assertThat(law.course(further).version()).isEqualTo(1);
        refuses("enactment.cut-over-pending", () -> law.propose(law.draft(), migrating(Map.of())));

        setClock(start(monday));
        office.until("the batch is over", () -> {
            Enactments.Progress progress = enactments.progress(ANALYST, id);
            return progress.done() + progress.failed() == 2;
        });

        assertThat(enactments.progress(ANALYST, id).total()).isEqualTo(2);
        assertThat(Stream.of(stuck, further, ended))
                .map(number -> law.course(number).version())
                .containsExactly(1, 2, 1);
        assertThat(engine.workplace()
                        .operations()
                        .failures(
                                AUDITOR,
                                enactments.progress(ANALYST, id).batches().getFirst()))
                .containsExactly(new Operations.Failure(stuck, "operation.unmapped", "review"));
    }
}
