package org.chancery.console.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.EngineException;
import org.chancery.engine.Logins;
import org.chancery.engine.Logins.Entry;
import org.chancery.engine.Logins.Outcome;
import org.chancery.engine.Logins.Report;
import org.chancery.engine.Logins.Way;
import org.junit.jupiter.api.Test;

/** Tests the login audit under floods of anonymous requests and loss of quorum. */
class LoginJournalTest {

    private final List<Report> told = new ArrayList<>();
    private boolean quorum = true;
    private final LoginJournal journal = new LoginJournal(this::record, "voter-1", Clock.systemUTC());

    private void record(Report report) {
        told.add(report);
        if (!quorum) {
            throw new EngineException.NoQuorum(null);
        }
    }

    @Test
    void aFloodIsCountedWholeInOneSmallRecordAndDoesNotHideWhoIsAttacked() {
        for (int round = 0; round < LoginJournal.ROUNDS_OF_FAILURES; round++) {
            for (int i = 0; i < 4_000; i++) {
                journal.failed(Way.PASSWORD, Outcome.REFUSED, "", "network " + round + "." + i);
            }
            journal.failed(Way.PASSWORD, Outcome.REFUSED, "p-liu", "203.0.113.7");
            journal.round(false);
        }
        assertThat(told).hasSize(1);
        List<Entry> entries = told.getFirst().entries();
        assertThat(entries).hasSize(LoginJournal.LINES_OF_STRANGERS + 2);
        assertThat(entries.stream().mapToLong(Entry::times).sum()).isEqualTo(20_005);
        assertThat(entries)
                .filteredOn(entry -> entry.person().equals("p-liu"))
                .extracting(Entry::times)
                .containsExactly(5L);
    }

    @Test
    void whoComesInWithoutEndHidesNobodyElse() {
        for (int i = 0; i < LoginJournal.MOST_WAITING; i++) {
            journal.called("p-citizen", "network " + i);
        }
        journal.called("p-admin", "203.0.113.7");
        journal.round(true);
        List<Entry> entries = told.getFirst().entries();
        assertThat(entries)
                .filteredOn(entry -> entry.person().equals("p-admin"))
                .extracting(Entry::network)
                .containsExactly("203.0.113.7");
        assertThat(entries.stream()
                        .filter(entry -> entry.person().equals("p-citizen"))
                        .mapToLong(Entry::times)
                        .sum())
                .isEqualTo(LoginJournal.MOST_WAITING);

        journal.called("p-citizen", "203.0.113.8");
        journal.round(false);
        assertThat(told.getLast().entries()).extracting(Entry::network).containsExactly("203.0.113.8");
    }

    @Test
    void withoutAQuorumLinesWaitWithinBoundsAndTheSameReportIsToldAgain() {
        quorum = false;
        journal.called("p-liu", "203.0.113.7");
        assertThatThrownBy(() -> journal.round(false)).isInstanceOf(EngineException.NoQuorum.class);
        for (int i = 0; i < LoginJournal.MOST_WAITING + 700; i++) {
            journal.called("p-" + i, "203.0.113.7");
        }
        assertThat(journal.waiting()).isEqualTo(1 + LoginJournal.MOST_WAITING + 1);

        quorum = true;
        for (int round = 0; round < 30; round++) {
            journal.round(false);
        }
        assertThat(journal.waiting()).isZero();
        assertThat(told.get(1)).isEqualTo(told.removeFirst());
        assertThat(told).allMatch(report -> report.entries().size() <= Logins.MOST_AT_ONCE);
        assertThat(told.stream()
                        .flatMap(report -> report.entries().stream())
                        .mapToLong(Entry::times)
                        .sum())
                .isEqualTo(1 + LoginJournal.MOST_WAITING + 700);
    }
}
