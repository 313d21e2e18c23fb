package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.junit.jupiter.api.Test;

/** Tests events outside a case on a witness without modules. */
class UnknownEventTest {

    private LedgerConformance checker = new LedgerConformance(hash -> Optional.empty());

    @Test
    void eachUnknownTypeIsListedOnceAndAgainstNoCase() {
        List<CheckerFinding> found = check(List.of("logins", "state-root", "state-root", "entries-loaded"));

        assertThat(found).map(CheckerFinding::leaf).containsExactly(1L, 3L);
        assertThat(found).map(finding -> finding.details().get("type")).containsExactly("state-root", "entries-loaded");
        assertThat(found)
                .allMatch(finding -> finding.kind() == CheckerFinding.Kind.NOT_JUDGED
                        && finding.caseName().isEmpty());
        assertThat(checker.unreadable()).isEqualTo(found);
    }

    @Test
    void inventedTypesCannotFillTheList() {
        assertThat(check(List.of("x".repeat(5_000), "a b")))
                .map(finding -> finding.details().get("type"))
                .containsExactly("?");
        check(IntStream.range(0, 100).mapToObj(number -> "type-" + number).toList());

        assertThat(checker.unreadable()).hasSize(20);
    }

    /** Checks one record for each type, and restarts the checker before each. */
    private List<CheckerFinding> check(List<String> types) {
        List<CheckerFinding> found = new ArrayList<>();
        for (String type : types) {
            byte[] saved = checker.snapshot();
            checker = new LedgerConformance(hash -> Optional.empty());
            checker.restore(saved);
            String record =
                    "{'kind':'business','time':'2026-12-19T06:00:00Z','transitions':[{'type':'" + type + "'}],'v':3}";
            found.addAll(checker.read(checker.next(), record.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        }
        return found;
    }
}
