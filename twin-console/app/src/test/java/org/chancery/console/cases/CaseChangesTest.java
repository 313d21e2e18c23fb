package org.chancery.console.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.model.ServiceOutline;
import org.junit.jupiter.api.Test;

class CaseChangesTest {

    private static final ServiceOutline OUTLINE = new ServiceOutline(
            List.of(new ServiceOutline.Task("correct", List.of(), Optional.empty(), List.of(), List.of(), false)),
            Map.of(),
            List.of(),
            true,
            false,
            AssuranceRequirement.NONE);

    /** Each step is in its own ledger entry, numbered from zero. */
    private static Optional<Long> baseline(String... steps) {
        return CaseChanges.findBaseline(
                IntStream.range(0, steps.length)
                        .mapToObj(leaf -> new CaseService.Step(
                                leaf,
                                Instant.EPOCH,
                                steps[leaf].split(" ")[0],
                                steps[leaf].split(" ")[1],
                                "",
                                "",
                                "",
                                Map.of()))
                        .toList(),
                "examine",
                OUTLINE);
    }

    private static Field field(String name, String value) {
        return new Field(name, Map.of(), Optional.of(value), Field.State.SHOWN);
    }

    @Test
    void comparesWithTheLastRoundOrElseWithTheStateBeforeACorrection() {
        assertThat(baseline("started examine", "started correct")).isEmpty();
        assertThat(baseline("started correct", "completed correct", "started examine"))
                .contains(0L);
        assertThat(baseline(
                        "started examine",
                        "completed examine",
                        "started correct",
                        "completed correct",
                        "started examine"))
                .contains(1L);
    }

    @Test
    void findsChangedAddedAndRemovedValues() {
        List<Field> before = List.of(
                field("same", "a"),
                field("blank", "[]"),
                field("cleared", "b"),
                field("holders[0]", "c"),
                field("holders[1]", "d"));

        assertThat(CaseChanges.compare(
                        before, List.of(field("same", "a"), field("holders[0]", "c"), field("added", "e"))))
                .isEqualTo(
                        Map.of("cleared", before.subList(2, 3), "holders", before.subList(3, 5), "added", List.of()));
    }
}
