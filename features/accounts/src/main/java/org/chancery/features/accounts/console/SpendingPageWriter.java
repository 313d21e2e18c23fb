package org.chancery.features.accounts.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.emptyState;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.field;
import static org.chancery.console.page.HtmlElements.form;
import static org.chancery.console.page.HtmlElements.input;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.section;

import java.math.BigDecimal;
import java.net.URLEncoder;
import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.stream.Stream;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.HtmlTable;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.console.SpendingSummary.Payment;
import org.jsoup.nodes.Element;

/**
 * Writes the public pages that search and add up a published book's payments. The parameters {@code year} and
 * {@code with} choose the years, and {@code page} counts from 1.
 */
final class SpendingPageWriter extends BookPageWriter {

    private static final int ROWS = 25;
    private static final int MAX_ACCOUNTS = 10;
    private static final int MAX_QUERY_LENGTH = 100;

    private final SpendingSummary summary;
    private final LocalDate today;
    private final NavigableSet<Integer> years;
    private final int year;
    private final int other;

    SpendingPageWriter(BookContext context, HtmlPage page, String name, SpendingSummary summary) {
        super(context, page, BookService.VISITOR, name);
        this.summary = summary;
        this.today = summary.today();
        years = summary.years();
        if (years.isEmpty()) {
            years.add(today.getYear());
        }
        year = chosenYear("year", years.last());
        other = chosenYear("with", Objects.requireNonNullElse(years.lower(year), year - 1));
    }

    private int chosenYear(String parameter, int otherwise) {
        return years.stream()
                .filter(known -> known.toString().equals(page.parameter(parameter)))
                .findFirst()
                .orElse(otherwise);
    }

    @Override
    void writePeriod() {
        NavigableSet<Integer> posted = summary.postedYears();
        if (!posted.isEmpty()) {
            String key = posted.size() == 1 ? "books.period.year" : "books.period.years";
            page.add(element(
                    "p",
                    "book-period",
                    element(
                            "strong",
                            "",
                            t(key, posted.first().toString(), posted.last().toString()))));
        }
    }

    /** Writes the accounts and payments that match the parameter {@code q}. */
    void writeSearch() {
        String typed = page.parameter("q");
        String query = typed.substring(0, Math.min(typed.length(), MAX_QUERY_LENGTH));
        page.back(url(""), formatter.title()).heading(t("books.search.title")).add(paymentSearchForm(query));
        List<String> accounts = query.isEmpty() ? List.of() : summary.findAccounts(query, MAX_ACCOUNTS);
        if (!accounts.isEmpty()) {
            page.add(section(
                    t("books.search.accounts"),
                    element("ul", "found-accounts")
                            .appendChildren(accounts.stream()
                                    .map(account -> element("li", "", accountLink(account)))
                                    .toList())));
        }
        List<Payment> payments = summary.findPayments(query);
        if (payments.isEmpty()) {
            page.add(emptyState(t("books.search.none")));
        } else {
            HtmlTable table = table(
                    t("books.payments"), "books.date", "books.line", "books.payee", "books.purpose", "books.amount");
            for (Payment payment : currentRows(payments)) {
                Element purpose = element("div", "", data(payment.transfer().purpose()));
                if (payment.transfer().flagged()) {
                    purpose.appendChild(warning(t("books.flagged")));
                }
                table.addRow(List.of(
                        transferLink(payment.transfer()),
                        accountLink(payment.line()),
                        accountLink(payment.payee()),
                        purpose,
                        amount(payment.amount())));
            }
            BigDecimal sum = payments.stream().map(Payment::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
            page.add(section(
                    t("books.payments"),
                    element("p", "found-total", t("books.search.found", payments.size(), formatter.money(sum))),
                    unitHint(),
                    alignRight(table, 4),
                    pager(payments, "/search?q=" + URLEncoder.encode(query, UTF_8))));
        }
        if (!summary.isComplete()) {
            page.add(paragraph(t("books.search.older", SpendingSummaryCache.MAX_SEARCHED)));
        }
        page.add(element("p", "hint", t("books.spending.delay")));
    }

    void writePayees() {
        start(t("books.payees"), yearForm("/payees", false));
        List<String> payees = summary.payees(year);
        BigDecimal total = summary.spent("", year);
        HtmlTable table = table(t("books.payees"), "books.payee", "books.received", "books.payees.share");
        for (String payee : currentRows(payees)) {
            BigDecimal received = summary.spent(payee, year);
            table.addRow(List.of(
                    accountLink(payee),
                    amount(received),
                    element(
                            "span",
                            "share",
                            bar(received, total),
                            element("span", "amount", percentage(received, total)))));
        }
        finish("", List.of(year), payees.isEmpty(), alignRight(table, 1, 2), pager(payees, "/payees?year=" + year));
    }

    /** Writes the months of the whole book, or of the parameter {@code account}. */
    void writeTrend() {
        String account = page.parameter("account");
        Element form = yearForm("/trend", false);
        if (account.isEmpty()) {
            start(t("books.trend"), form);
        } else {
            BookContext.requireAccount(book, account);
            form.appendChild(input("account", "account", account).attr("type", "hidden"));
            start(t("list.member", t("books.trend"), formatter.label(account)), form);
            page.content().selectFirst("h1").attr("translate", "no");
        }
        List<Integer> shown = years.contains(year - 1) ? List.of(year, year - 1) : List.of(year);
        BigDecimal largest = shown.stream()
                .flatMap(each ->
                        Stream.of(Month.values()).map(month -> summary.spent(account, YearMonth.of(each, month))))
                .reduce(BigDecimal.ZERO, BigDecimal::max);
        HtmlTable table = new HtmlTable(
                t("books.trend"),
                Stream.concat(Stream.of(t("books.month")), shown.stream().map(this::spentIn))
                        .toList());
        for (Month month : Month.values()) {
            table.addRow(Stream.concat(
                            Stream.of(element(
                                    "span", "", month.getDisplayName(TextStyle.FULL_STANDALONE, page.locale()))),
                            shown.stream().map(each -> monthCell(account, YearMonth.of(each, month), largest)))
                    .toList());
        }
        finish(
                account,
                shown,
                largest.signum() == 0,
                alignRight(table, 1, 2).addClass("trend").attr("tabindex", "0"));
    }

    private Element monthCell(String account, YearMonth month, BigDecimal largest) {
        BigDecimal spent = summary.spent(account, month);
        return month.isAfter(YearMonth.from(today))
                ? element("span", "muted", t("books.month.future"))
                : element("span", "share", amount(spent), bar(spent, largest));
    }

    void writeComparison() {
        start(t("books.years"), yearForm("/years", true));
        if (!years.contains(other)) {
            page.add(paragraph(t("books.years.none", String.valueOf(other))));
        }
        List<String> lines = summary.lines(List.of(year, other));
        List<Integer> both = List.of(year, other);
        HtmlTable table = new HtmlTable(
                t("books.years"),
                List.of(t("books.line"), comparedHeading(year, both), comparedHeading(other, both), t("books.change")));
        for (String line : currentRows(lines)) {
            BigDecimal now = comparedSum(line, year, both);
            BigDecimal before = comparedSum(line, other, both);
            BigDecimal change = now.subtract(before);
            String sign = change.signum() > 0 ? "+" : "";
            String share = before.signum() > 0 ? " (" + sign + percentage(change, before) + ")" : "";
            table.addRow(List.of(
                    accountLink(url("/trend?year=" + year + "&account=" + line), line),
                    amount(now),
                    amount(before),
                    element("span", "", sign + BookFormatter.number(change, page.locale()) + share)));
        }
        finish(
                "",
                both,
                lines.isEmpty(),
                alignRight(table, 1, 2, 3),
                pager(lines, "/years?year=" + year + "&with=" + other));
    }

    private void start(String heading, Element form) {
        page.back(url(""), formatter.title()).heading(heading).add(spendingLinks(), form);
    }

    private void finish(String account, List<Integer> shown, boolean empty, Element... content) {
        if (empty) {
            page.add(emptyState(t("books.spending.none")));
        } else {
            page.add(facts(shown.stream()
                            .map(each -> Map.entry(
                                    comparedHeading(each, shown), formatter.money(comparedSum(account, each, shown))))
                            .toList())
                    .addClass("across"));
            page.add(unitHint()).add(content);
        }
        page.add(element("p", "hint", t("books.spending.delay")));
    }

    /** Beside the current year, another one counts only up to the same day. */
    private boolean isCutShort(int shown, List<Integer> compared) {
        return shown != today.getYear() && compared.contains(today.getYear());
    }

    private BigDecimal comparedSum(String account, int shown, List<Integer> compared) {
        return isCutShort(shown, compared) ? summary.spentToDate(account, shown) : summary.spent(account, shown);
    }

    private String comparedHeading(int shown, List<Integer> compared) {
        String day = DateTimeFormatter.ofPattern(t("books.day-pattern"), page.locale())
                .format(today);
        return isCutShort(shown, compared) ? t("books.spent-until", String.valueOf(shown), day) : spentIn(shown);
    }

    /** Says if the year is not over, because its sums are then not comparable with another's. */
    private String spentIn(int shown) {
        return t(shown == today.getYear() ? "books.spent-so-far" : "books.spent-in", String.valueOf(shown));
    }

    private Element yearForm(String path, boolean twoYears) {
        Element fields = element("div", "year-fields", yearField("year", t("books.year"), year));
        if (twoYears && years.size() > 1) {
            fields.appendChild(yearField("with", t("books.years.with"), other));
        }
        return form(url(path), t("books.year.show"), fields).addClass("year-form");
    }

    private Element yearField(String name, String label, int chosen) {
        Element select = element("select", "").id("spending-" + name).attr("name", name);
        Stream.concat(years.stream(), Stream.of(chosen))
                .distinct()
                .sorted()
                .forEach(each -> select.prependChild(
                        element("option", "", each.toString()).attr("selected", each == chosen)));
        return field(label, "", select);
    }

    private Element bar(BigDecimal part, BigDecimal whole) {
        Element filled = element("rect", "")
                .attr("width", part.signum() > 0 && whole.signum() > 0 ? percentage(part, whole) : "0")
                .attr("height", "100%");
        return element("svg", "share-bar", filled).attr("aria-hidden", "true");
    }

    private int pageNumber(List<?> rows) {
        String requested = page.parameter("page");
        int last = Math.max(1, Math.ceilDiv(rows.size(), ROWS));
        return requested.matches("[1-9]\\d{0,5}") ? Math.min(last, Integer.parseInt(requested)) : 1;
    }

    private <T> List<T> currentRows(List<T> rows) {
        int number = pageNumber(rows);
        return rows.subList((number - 1) * ROWS, Math.min(rows.size(), number * ROWS));
    }

    private Element pager(List<?> rows, String path) {
        int number = pageNumber(rows);
        Element pager = element("p", "pager");
        if (number > 1) {
            pager.appendChild(anchor(url(path + "&page=" + (number - 1)), t("books.previous-page")));
        }
        if (number * ROWS < rows.size()) {
            pager.appendChild(anchor(url(path + "&page=" + (number + 1)), t("books.more-accounts")));
        }
        return pager;
    }
}
