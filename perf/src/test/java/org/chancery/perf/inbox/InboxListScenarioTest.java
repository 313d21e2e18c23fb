package org.chancery.perf.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** A fast response counts only if it is the requested page. */
class InboxListScenarioTest {

    private static final String COMPANY = PermitServiceFixture.values(7).get("company");

    private static UidlResponse page(String count, List<String> rows) {
        StringJoiner changes = new StringJoiner(",", "{'changes':[", "]}");
        changes.add("{'node':1,'key':'id','value':'list-GROUPS'},{'node':1,'addNodes':[2]}");
        changes.add("{'node':2,'key':'text','value':'" + count + "'}");
        for (int row = 0; row < rows.size(); row++) {
            changes.add("{'node':%d,'key':'id','value':'task-%<d'},{'node':%<d,'key':'text','value':'%s'}"
                    .formatted(10 + row, rows.get(row)));
        }
        return new UidlResponse(changes.toString().replace('\'', '"'));
    }

    @Test
    void wholePageReportsItsCount() {
        assertThat(InboxListScenario.ALL.check(page("100,001", Collections.nCopies(25, "any")), 7))
                .isEqualTo(100_001);
        assertThat(InboxListScenario.PERSON.check(page("1", List.of(COMPANY)), 7))
                .isOne();
    }

    @Test
    void pageThatLacksRowsOrCountsIsRejected() {
        assertRejected(InboxListScenario.ALL, page("100,001", Collections.nCopies(24, "any")), "24 rows of 100001");
        assertRejected(InboxListScenario.ALL, page("", List.of("any")), "has no count");
        assertRejected(InboxListScenario.ALL, page("0", List.of()), "does not hold");
        assertRejected(
                InboxListScenario.ALL,
                new UidlResponse("{\"meta\":{\"sessionExpired\":true}}"),
                "has nothing with the id");
    }

    @Test
    void searchThatFindsAnotherCaseIsRejected() {
        assertRejected(InboxListScenario.PERSON, page("1", List.of("another")), "does not hold");
        assertRejected(InboxListScenario.PERSON, page("2", List.of(COMPANY, "another")), "does not hold");
        assertRejected(InboxListScenario.OTHERS.get(6), page("0", List.of()), "an ended case: the list does not hold");
    }

    private static void assertRejected(InboxListScenario list, UidlResponse page, String message) {
        assertThatIllegalStateException().isThrownBy(() -> list.check(page, 7)).withMessageContaining(message);
    }
}
