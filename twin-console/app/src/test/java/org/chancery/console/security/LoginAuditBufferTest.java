package org.chancery.console.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.LoginService.AuthMethod;
import org.chancery.engine.api.account.LoginService.Entry;
import org.chancery.engine.api.account.LoginService.Outcome;
import org.chancery.engine.api.account.LoginService.Report;
import org.junit.jupiter.api.Test;

/** Tests the login audit under floods of anonymous requests and loss of quorum. */
class LoginAuditBufferTest {

    private final List<Report> reports = new ArrayList<>();
    private boolean quorum = true;
    private final LoginAuditBuffer journal = new LoginAuditBuffer(this::record, "voter-1", Clock.systemUTC());

    private void record(Report report) {
        reports.add(report);
        if (!quorum) {
            throw new EngineException.NoQuorum(null);
        }
    }

    @Test
    void floodIsCountedWholeInOneSmallRecordAndDoesNotHideWhoIsAttacked() {
        for (int round = 0; round < LoginAuditBuffer.FLUSHES_PER_FAILURE_REPORT; round++) {
            for (int i = 0; i < 4_000; i++) {
                journal.recordFailure(AuthMethod.PASSWORD, Outcome.REFUSED, "", "network " + round + "." + i);
            }
            journal.recordFailure(AuthMethod.PASSWORD, Outcome.REFUSED, "p-liu", "203.0.113.7");
            journal.flush(false);
        }
        assertThat(reports).hasSize(1);
        List<Entry> entries = reports.getFirst().entries();
        assertThat(entries).hasSize(LoginAuditBuffer.MAX_UNKNOWN_USER_GROUPS + 2);
        assertThat(entries.stream().mapToLong(Entry::times).sum()).isEqualTo(20_005);
        assertThat(entries)
                .filteredOn(entry -> entry.person().equals("p-liu"))
                .extracting(Entry::times)
                .containsExactly(5L);
    }

    @Test
    void repeatedSignInsDoNotHideOtherUsers() {
        for (int i = 0; i < LoginAuditBuffer.MAX_PENDING; i++) {
            journal.recordApiCall("p-citizen", "network " + i);
        }
        journal.recordApiCall("p-admin", "203.0.113.7");
        journal.flush(true);
        List<Entry> entries = reports.getFirst().entries();
        assertThat(entries)
                .filteredOn(entry -> entry.person().equals("p-admin"))
                .extracting(Entry::network)
                .containsExactly("203.0.113.7");
        assertThat(entries.stream()
                        .filter(entry -> entry.person().equals("p-citizen"))
                        .mapToLong(Entry::times)
                        .sum())
                .isEqualTo(LoginAuditBuffer.MAX_PENDING);

        journal.recordApiCall("p-citizen", "203.0.113.8");
        journal.flush(false);
        assertThat(reports.getLast().entries()).extracting(Entry::network).containsExactly("203.0.113.8");
    }

    @Test
    void withoutAQuorumLinesWaitWithinBoundsAndTheSameReportIsReportedAgain() {
        quorum = false;
        journal.recordApiCall("p-liu", "203.0.113.7");
        assertThatThrownBy(() -> journal.flush(false)).isInstanceOf(EngineException.NoQuorum.class);
        for (int i = 0; i < LoginAuditBuffer.MAX_PENDING + 700; i++) {
            journal.recordApiCall("p-" + i, "203.0.113.7");
        }
        assertThat(journal.pendingCount()).isEqualTo(1 + LoginAuditBuffer.MAX_PENDING + 1);

        quorum = true;
        for (int round = 0; round < 30; round++) {
            journal.flush(false);
        }
        assertThat(journal.pendingCount()).isZero();
        assertThat(reports.get(1)).isEqualTo(reports.removeFirst());
        assertThat(reports).allMatch(report -> report.entries().size() <= LoginService.MAX_BATCH_SIZE);
        assertThat(reports.stream()
                        .flatMap(report -> report.entries().stream())
                        .mapToLong(Entry::times)
                        .sum())
                .isEqualTo(1 + LoginAuditBuffer.MAX_PENDING + 700);
    }
}
