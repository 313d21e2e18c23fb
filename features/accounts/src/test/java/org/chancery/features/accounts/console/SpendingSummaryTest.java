package org.chancery.features.accounts.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService.Kind;
import org.chancery.features.accounts.BookService.Transfer;
import org.chancery.features.accounts.bank.BankCharacterSet;
import org.junit.jupiter.api.Test;

class SpendingSummaryTest {

    private static final Book BOOK = new Book(
            "budget",
            "CNY",
            "fin",
            true,
            Set.of(),
            Map.of("line", new Book.AccountType(Book.Overdraft.FLAG, false, Book.MAX_AMOUNT, Optional.empty(), false)),
            Set.of(),
            Set.of(),
            Set.of(),
            Optional.empty(),
            BankCharacterSet.UNICODE,
            0);

    private static final List<Transfer> JOURNAL = List.of(
            transfer("grant", "2024-01-05T00:00:00Z", Kind.IMPORT, "source", "line:1", 1000),
            transfer("old", "2025-12-31T15:59:00Z", Kind.IMPORT, "line:1", "payee:A", 100),
            transfer("new", "2025-12-31T16:00:00Z", Kind.IMPORT, "line:1", "payee:A", 30),
            transfer("moved", "2026-02-01T00:00:00Z", Kind.STEP, "line:1", "line:2", 500),
            transfer("large", "2026-02-02T00:00:00Z", Kind.STEP, "line:2", "payee:B", 70),
            transfer("wrong", "2026-02-03T00:00:00Z", Kind.STEP, "line:2", "payee:C", 400),
            transfer("undone", "2026-02-04T00:00:00Z", Kind.REVERSAL, "payee:C", "line:2", 400));

    @Test
    void sumsFollowTheOfficesYearAndLeaveOutGrantsMovesAndReversedPayments() {
        SpendingSummary summary = summarize(10);

        assertThat(summary.years()).containsExactly(2025, 2026);
        assertThat(summary.spent("", 2025)).isEqualByComparingTo("100");
        assertThat(summary.spent("line:1", 2026)).isEqualByComparingTo("30");
        assertThat(summary.spent("", YearMonth.of(2026, 2))).isEqualByComparingTo("70");
        assertThat(summary.payees(2026)).containsExactly("payee:B", "payee:A");
        assertThat(summary.lines(List.of(2025, 2026))).containsExactly("line:1", "line:2");
    }

    @Test
    void earlierYearsCanBeCutAtTodaysDayAndMonth() {
        SpendingSummary summary = summarize(10);

        assertThat(summary.spentToDate("", 2026)).isEqualByComparingTo("30");
        assertThat(summary.spentToDate("line:1", 2025)).isZero();
        assertThat(summary.postedYears()).containsExactly(2024, 2025, 2026);
    }

    @Test
    void searchNeedsEveryWordInAnyCaseOrWidth() {
        SpendingSummary summary = summarize(10);

        assertThat(ids(summary, "教学")).containsExactly("new", "old");
        assertThat(ids(summary, "ＳＰＲＵＣＥ　2026-01")).containsExactly("new");
        assertThat(summary.findAccounts("spruce", 10)).containsExactly("payee:A");
        assertThat(summary.isComplete()).isTrue();
    }

    @Test
    void oldestPaymentsLeaveTheSearchButNotTheSums() {
        SpendingSummary summary = summarize(4);

        assertThat(ids(summary, "spruce")).containsExactly("new");
        assertThat(summary.isComplete()).isFalse();
        assertThat(summary.spent("payee:A", 2025)).isEqualByComparingTo("100");
    }

    private static List<String> ids(SpendingSummary summary, String query) {
        return summary.findPayments(query).stream()
                .map(payment -> payment.transfer().id())
                .toList();
    }

    private static SpendingSummary summarize(int maxSearched) {
        return new SpendingSummary(
                BOOK,
                JOURNAL,
                ZoneOffset.ofHours(8),
                LocalDate.parse("2027-02-01"),
                account -> account.equals("payee:A") ? "云杉教学设备 Spruce" : "",
                maxSearched);
    }

    private static Transfer transfer(String id, String at, Kind kind, String from, String to, long amount) {
        return new Transfer(
                id, id, Instant.parse(at), kind, from, to, BigDecimal.valueOf(amount), "", "", false, Optional.empty());
    }
}
