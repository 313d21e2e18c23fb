package org.chancery.features.accounts.console;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService.Kind;
import org.chancery.features.accounts.BookService.Transfer;

/**
 * A book's payments, added up by account and month. A payment goes from an account with a limit, which is a budget
 * line, to one without, which is a payee. A reversal is subtracted in its own month. Immutable.
 */
final class SpendingSummary {

    /** @param amount negative for a reversal */
    record Payment(Transfer transfer, String line, String payee, BigDecimal amount) {}

    private final Book book;
    private final int maxSearched;
    private final Map<YearMonth, BigDecimal> total = new HashMap<>();
    private final Map<String, Map<YearMonth, BigDecimal>> byAccount = new HashMap<>();
    private final Map<String, String> accountTexts = new TreeMap<>();
    private final Deque<Map.Entry<Payment, String>> newest = new ArrayDeque<>();
    private final Map<String, Map<Integer, BigDecimal>> toDate = new HashMap<>();
    private final NavigableSet<Integer> postedYears = new TreeSet<>();
    private final LocalDate today;
    private boolean complete = true;

    /**
     * @param journal oldest first
     * @param names returns an account's names in all languages
     * @param maxSearched how many of the newest payments can be searched; the sums cover all
     */
    SpendingSummary(
            Book book,
            Iterable<Transfer> journal,
            ZoneId zone,
            LocalDate today,
            UnaryOperator<String> names,
            int maxSearched) {
        this.today = today;
        this.book = book;
        this.maxSearched = maxSearched;
        for (Transfer transfer : journal) {
            for (String account : List.of(transfer.from(), transfer.to())) {
                accountTexts.computeIfAbsent(
                        account, _ -> normalize(BookFormatter.key(account) + " " + names.apply(account)));
            }
            LocalDate day = LocalDate.ofInstant(transfer.at(), zone);
            postedYears.add(day.getYear());
            Payment payment = transfer.kind() == Kind.REVERSAL
                    ? new Payment(
                            transfer,
                            transfer.to(),
                            transfer.from(),
                            transfer.amount().negate())
                    : new Payment(transfer, transfer.from(), transfer.to(), transfer.amount());
            if (book.hasLimit(payment.line()) && !book.hasLimit(payment.payee())) {
                add(payment, day);
            }
        }
    }

    private void add(Payment payment, LocalDate day) {
        YearMonth month = YearMonth.from(day);
        total.merge(month, payment.amount(), BigDecimal::add);
        for (String account : List.of(payment.line(), payment.payee())) {
            byAccount.computeIfAbsent(account, _ -> new HashMap<>()).merge(month, payment.amount(), BigDecimal::add);
        }
        if (!MonthDay.from(day).isAfter(MonthDay.from(today))) {
            for (String account : List.of("", payment.line(), payment.payee())) {
                toDate.computeIfAbsent(account, _ -> new HashMap<>())
                        .merge(day.getYear(), payment.amount(), BigDecimal::add);
            }
        }
        Transfer transfer = payment.transfer();
        newest.addFirst(Map.entry(
                payment,
                normalize(String.join(" ", transfer.id(), transfer.purpose(), transfer.reference(), day.toString()))));
        if (newest.size() > maxSearched) {
            newest.removeLast();
            complete = false;
        }
    }

    /** Returns the day on which it was made. */
    LocalDate today() {
        return today;
    }

    /** Returns the years that have any transfer. */
    NavigableSet<Integer> postedYears() {
        return new TreeSet<>(postedYears);
    }

    /** Returns what was spent from the start of a year up to and including today's day and month. */
    BigDecimal spentToDate(String account, int year) {
        return toDate.getOrDefault(account, Map.of()).getOrDefault(year, book.toDecimal(0));
    }

    /** Returns the years that have payments. */
    NavigableSet<Integer> years() {
        return new TreeSet<>(total.keySet().stream().map(YearMonth::getYear).toList());
    }

    /** @param account a line or a payee; empty for the whole book */
    BigDecimal spent(String account, YearMonth month) {
        return months(account).getOrDefault(month, book.toDecimal(0));
    }

    /** @param account a line or a payee; empty for the whole book */
    BigDecimal spent(String account, int year) {
        return months(account).entrySet().stream()
                .filter(month -> month.getKey().getYear() == year)
                .map(Map.Entry::getValue)
                .reduce(book.toDecimal(0), BigDecimal::add);
    }

    private Map<YearMonth, BigDecimal> months(String account) {
        return account.isEmpty() ? total : byAccount.getOrDefault(account, Map.of());
    }

    /** Returns the payees of a year, the largest first. */
    List<String> payees(int year) {
        return rank(account -> !book.hasLimit(account), List.of(year));
    }

    /** Returns the lines that have spent in any of the years, the largest first. */
    List<String> lines(Collection<Integer> years) {
        return rank(book::hasLimit, years);
    }

    private List<String> rank(Predicate<String> included, Collection<Integer> years) {
        return byAccount.keySet().stream()
                .filter(included)
                .map(account -> Map.entry(
                        account,
                        years.stream()
                                .map(year -> spent(account, year).abs())
                                .reduce(BigDecimal.ZERO, BigDecimal::add)))
                .filter(sum -> sum.getValue().signum() != 0)
                .sorted(Map.Entry.<String, BigDecimal>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the accounts whose key or names contain every word. */
    List<String> findAccounts(String query, int limit) {
        List<String> words = words(query);
        return accountTexts.entrySet().stream()
                .filter(account -> words.stream().allMatch(account.getValue()::contains))
                .map(Map.Entry::getKey)
                .limit(limit)
                .toList();
    }

    /** Returns the payments that have every word in their own texts, their date or their accounts; newest first. */
    List<Payment> findPayments(String query) {
        List<String> words = words(query);
        return newest.stream()
                .filter(entry -> words.stream()
                        .allMatch(word -> entry.getValue().contains(word)
                                || accountTexts.get(entry.getKey().line()).contains(word)
                                || accountTexts.get(entry.getKey().payee()).contains(word)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether a search covers every payment. */
    boolean isComplete() {
        return complete;
    }

    private static List<String> words(String query) {
        return Stream.of(normalize(query).strip().split("\\s+")).distinct().toList();
    }

    private static String normalize(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    }
}
