package org.chancery.features.accounts.console;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.element;
import static org.chancery.console.page.HtmlElements.emptyState;
import static org.chancery.console.page.HtmlElements.facts;
import static org.chancery.console.page.HtmlElements.notice;
import static org.chancery.console.page.HtmlElements.paragraph;
import static org.chancery.console.page.HtmlElements.searchForm;
import static org.chancery.console.page.HtmlElements.section;
import static org.chancery.console.page.HtmlElements.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.HtmlTable;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.BookService.Account;
import org.chancery.features.accounts.BookService.DeployedBook;
import org.chancery.features.accounts.BookService.Transfer;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/**
 * Writes the pages of one book as plain HTML, for the portal and the console. Their whole state is in the URL. A page for
 * visitors reads a bounded number of rows: sums of transfers come from the {@link SpendingSummaryCache}.
 */
class BookPageWriter {

    static final String CONSOLE_ROOT = "books";

    private static final int PAGE_SIZE = 50;
    private static final int LATEST = 10;
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    final BookContext context;
    final HtmlPage page;
    final Actor reader;
    final Book book;
    final BookFormatter formatter;
    private final boolean staff;

    /** @throws EngineException.NotFound unless the reader is staff of the book, or a visitor and it is published */
    BookPageWriter(BookContext context, HtmlPage page, Actor reader, String name) {
        this.context = context;
        this.page = page;
        this.reader = reader;
        this.staff = !reader.equals(BookService.VISITOR);
        DeployedBook deployed =
                staff ? context.requireStaff(reader, name) : context.books().get(reader, name);
        this.book = deployed.book();
        this.formatter = new BookFormatter(context, reader, deployed, page.locale());
    }

    /** Lists the books that the reader may see. Those that they see only because they are published open in the portal. */
    static void writeList(BookContext context, HtmlPage page, Actor reader) {
        Element list = element("ul", "book-list");
        Map<String, Integer> waiting = reader.equals(BookService.VISITOR)
                ? Map.of()
                : context.approvals().countWaiting(reader);
        for (DeployedBook deployed : context.books().list(reader)) {
            BookFormatter formatter = new BookFormatter(context, reader, deployed, page.locale());
            Book book = deployed.book();
            String root = deployed.staff() ? CONSOLE_ROOT : BudgetExplorerController.ROOT;
            list.appendChild(element(
                    "li",
                    "",
                    anchor(root + "/" + book.name(), formatter.title()).attr("router-ignore", !deployed.staff()),
                    paragraph(page.t(
                            book.published() ? "books.kept-by.published" : "books.kept-by",
                            page.departmentName(book.custodian())))));
            if (waiting.containsKey(book.name())) {
                String count = page.t("approvals.count", waiting.get(book.name()));
                list.lastElementChild()
                        .appendChild(element("p", "", anchor(root + "/" + book.name() + "/approvals", count)));
            }
        }
        page.add(list.children().isEmpty() ? emptyState(page.t("books.none")) : list);
    }

    /** Writes the accounts that have a limit, by type. The parameters {@code type} and {@code after} continue one type. */
    void writeBook() {
        page.back(root(), t(staff ? "books.all" : "books.public")).heading(formatter.title());
        formatter.summary().ifPresent(page::lead);
        if (staff) {
            Element links = element("p", "links");
            book.bankAccount().ifPresent(_ -> links.appendChild(anchor(url("/reconciliation"), t("reconcile.title"))));
            int waiting = context.approvals().list(reader, book.name()).size();
            links.appendChild(anchor(url("/approvals"), t("approvals.link", waiting)));
            if (book.published()) {
                links.appendChild(anchor(BudgetExplorerController.ROOT + "/" + book.name(), t("books.public-page"))
                        .attr("router-ignore", true));
            }
            page.add(links);
        } else {
            page.add(paymentSearchForm(""), spendingLinks());
            writePeriod();
        }
        String only = page.parameter("type");
        String after = BookContext.requireCursor(page.parameter("after"));
        for (String type : book.types().keySet()) {
            if (book.hasLimit(type) && (only.isEmpty() || only.equals(type))) {
                writeAccounts(type, after);
            }
        }
        if (only.isEmpty()) {
            page.add(section(t("books.latest"), latestTable()));
        }
        page.add(section(t("books.exports"), exportLinks()));
    }

    /** Says which years the balances cover, in a writer that knows them. */
    void writePeriod() {}

    final Element paymentSearchForm(String query) {
        return searchForm(url("/search"), t("books.search.label"), t("books.search"), query);
    }

    final Element spendingLinks() {
        return element(
                "p",
                "links",
                anchor(url("/payees"), t("books.payees")),
                anchor(url("/trend"), t("books.trend")),
                anchor(url("/years"), t("books.years")));
    }

    private void writeAccounts(String type, String after) {
        List<Account> accounts = context.books().accounts(reader, book.name(), type, after);
        if (accounts.isEmpty()) {
            return;
        }
        Element section = section(formatter.typeName(type));
        if (after.isEmpty() && accounts.size() > 1 && accounts.size() < BookService.MAX_BATCH) {
            section.appendChild(totals(accounts.stream()
                    .reduce((one, other) -> new Account(
                            type,
                            one.received().add(other.received()),
                            one.spent().add(other.spent()),
                            one.reserved().add(other.reserved()),
                            false))
                    .orElseThrow()));
        }
        accounts.stream() // repeated above the table, which is long on a phone
                .filter(account -> account.balance().signum() < 0)
                .limit(LATEST)
                .forEach(account -> section.appendChild(element("p", "overspent", accountLink(account.name()))
                        .appendText(" ")
                        .appendChildren(tags(account))));
        HtmlTable table = staff
                ? table(formatter.typeName(type), "books.account", "books.received", "books.paid", "books.available")
                : table(formatter.typeName(type), "books.line", "books.budget", "books.spent", "books.share");
        for (Account account : accounts.subList(0, Math.min(PAGE_SIZE, accounts.size()))) {
            Element name = element("div", "", accountLink(account.name()));
            formatter
                    .entryName(account.name())
                    .ifPresent(
                            _ -> name.appendChild(element("span", "account-key", BookFormatter.key(account.name()))));
            table.addRow(List.of(
                    name.appendChildren(tags(account)),
                    amount(account.received()),
                    amount(account.spent()),
                    staff ? amount(account.available()) : share(account)));
        }
        section.appendChildren(List.of(unitHint(), alignRight(table, 1, 2, 3)));
        if (accounts.size() > PAGE_SIZE) {
            section.appendChild(paragraph(anchor(
                    url("?type=" + type + "&after="
                            + accounts.get(PAGE_SIZE - 1).name()),
                    t("books.more-accounts"))));
        }
        page.add(section);
    }

    private Element totals(Account account) {
        List<Map.Entry<String, String>> facts = new ArrayList<>(List.of(
                Map.entry(t(staff ? "books.received" : "books.budget"), formatter.money(account.received())),
                Map.entry(t(staff ? "books.paid" : "books.spent"), formatter.money(account.spent()))));
        if (account.reserved().signum() != 0) {
            facts.add(Map.entry(t("books.reserved"), formatter.money(account.reserved())));
        }
        if (staff) {
            facts.add(Map.entry(t("books.available"), formatter.money(account.available())));
        } else {
            facts.add(Map.entry(t("books.share"), percentage(account.spent(), account.received())));
        }
        return facts(facts).addClass("across");
    }

    private List<Element> tags(Account account) {
        List<Element> tags = new ArrayList<>();
        if (book.hasLimit(account.name()) && account.balance().signum() < 0) {
            tags.add(warning(
                    t("books.overspent", formatter.money(account.balance().negate()))));
        }
        if (account.frozen()) {
            tags.add(warning(t("books.frozen")));
        }
        return tags;
    }

    private Element share(Account account) {
        String percentage = percentage(account.spent(), account.received());
        Element filled = element("rect", "")
                .attr("width", account.received().signum() > 0 ? percentage : "0")
                .attr("height", "100%");
        Element bar = element("svg", account.balance().signum() < 0 ? "share-bar over" : "share-bar", filled)
                .attr("aria-hidden", "true");
        return element("span", "share", bar, element("span", "amount", percentage));
    }

    /** Shows 100.0% only for an account that is exactly used up. */
    static String percentage(BigDecimal part, BigDecimal whole) {
        if (whole.signum() <= 0) {
            return StatisticsFormatter.NONE;
        }
        BigDecimal rounded = part.multiply(HUNDRED).divide(whole, 1, RoundingMode.HALF_UP);
        BigDecimal away = BigDecimal.valueOf(rounded.compareTo(HUNDRED) == 0 ? part.compareTo(whole) : 0, 1);
        return rounded.add(away) + "%";
    }

    private Element latestTable() {
        List<Transfer> transfers = context.books().latest(reader, book.name(), LATEST);
        HtmlTable table = table(t("books.latest"), "books.date", "books.from", "books.to", "books.amount");
        transfers.forEach(transfer -> table.addRow(List.of(
                transferLink(transfer),
                accountLink(transfer.from()),
                accountLink(transfer.to()),
                element("span", "amount", formatter.money(transfer.amount())))));
        return transfers.isEmpty() ? emptyState(t("books.no-transfers")) : alignRight(table, 3);
    }

    private Element exportLinks() {
        String base = (staff ? "exports/books/" : "api/books/") + book.name();
        return element(
                "ul",
                "",
                element("li", "", download(base + "/datapackage", "", t("books.export.datapackage"))),
                element("li", "", download(base + "/journal", "", t("books.export.journal"))));
    }

    /** Writes the transfers of the parameter {@code account}, from the position {@code before} backwards. */
    void writeStatement() {
        String name = BookContext.requireAccount(book, page.parameter("account"));
        String before = BookContext.requireCursor(page.parameter("before"));
        page.back(url(""), formatter.title()).heading(formatter.label(name));
        page.content().selectFirst("h1").attr("translate", "no");
        Element details = element("p", "links", element("code", "", name));
        page.add(details);
        if (staff || book.hasLimit(name)) {
            Account account = context.books().account(reader, book.name(), name);
            details.appendChildren(tags(account));
            page.add(totals(account));
        }
        if (staff) {
            details.appendChild(anchor(url("/flow?account=" + name), t("flow.open")));
        } else {
            details.appendChild(anchor(url("/trend?account=" + name), t("books.trend")));
        }
        List<Transfer> transfers = context.books().statement(reader, book.name(), name, before, PAGE_SIZE + 1);
        HtmlTable table = table(
                t("books.transfers"), "books.date", "books.counterparty", "books.purpose", "books.in", "books.out");
        for (Transfer transfer : transfers.subList(0, Math.min(PAGE_SIZE, transfers.size()))) {
            boolean outgoing = transfer.from().equals(name);
            Element purpose = element("div", "", data(transfer.purpose()));
            if (transfer.flagged()) {
                purpose.appendChild(warning(t("books.flagged")));
            }
            table.addRow(List.of(
                    transferLink(transfer),
                    accountLink(outgoing ? transfer.to() : transfer.from()),
                    purpose.text().isEmpty() ? text("") : purpose,
                    outgoing ? text("") : amount(transfer.amount()),
                    outgoing ? amount(transfer.amount()) : text("")));
        }
        Element pager = element("p", "pager");
        if (!before.isEmpty()) {
            pager.appendChild(anchor(statementUrl(name), t("books.newest")));
        }
        if (transfers.size() > PAGE_SIZE) {
            pager.appendChild(anchor(
                    statementUrl(name) + "&before="
                            + transfers.get(PAGE_SIZE - 1).position(),
                    t("books.older")));
        }
        page.add(
                transfers.isEmpty()
                        ? emptyState(t("books.no-transfers"))
                        : section(t("books.transfers"), unitHint(), alignRight(table, 3, 4)),
                pager);
    }

    void writeTransfer(String id) {
        Transfer transfer = context.books().transfer(reader, book.name(), id);
        long leaf = context.books().leaf(reader, book.name(), id);
        page.back(url(""), formatter.title()).heading(t("books.transfer", formatter.money(transfer.amount())));
        if (transfer.flagged()) {
            page.add(notice(MessageBanner.Kind.NOTE, t("books.flagged"), t("books.flagged.text")));
        }
        Element facts = element("dl", "facts");
        addFact(facts, "books.date", text(context.time().dateTime(transfer.at(), page.locale())));
        addFact(facts, "books.from", accountLink(transfer.from()));
        addFact(facts, "books.to", accountLink(transfer.to()));
        addFact(facts, "books.purpose", data(transfer.purpose()));
        addFact(facts, "books.reference", data(transfer.reference()));
        addFact(facts, "books.kind", text(t("books.kind." + transfer.kind())));
        transfer.caseNumber().ifPresent(number -> addFact(facts, "books.case", caseLink(number)));
        addFact(facts, "books.id", element("code", "", id));
        String receipt = book.published()
                ? "api/receipts/" + leaf
                : "exports/books/" + book.name() + "/transfers/" + id + "/receipt";
        Element links = element(
                "p",
                "links",
                download(receipt, book.name() + "-" + leaf + ".receipt", t("books.receipt"))
                        .addClass("action")
                        .addClass("primary"),
                anchor("verify", t("books.verify")));
        if (staff) {
            links.appendChildren(List.of(
                    anchor("ledger?before=" + (leaf + 1), t("books.ledger")),
                    anchor(
                            url("/flow?account=" + transfer.to() + "&trail=" + transfer.from() + FundFlowWriter.ONWARD),
                            t("flow.open"))));
        }
        page.add(facts, section(t("books.proof"), paragraph(t("books.proof.text", String.valueOf(leaf))), links));
    }

    /** A book's staff need not be entitled to its cases. */
    final Node caseLink(String number) {
        try {
            context.engine().cases().summary(reader, number);
            return anchor("case/" + number, number);
        } catch (EngineException.NotPermitted | EngineException.NotFound hidden) {
            return text(number);
        }
    }

    private void addFact(Element list, String key, Node value) {
        Element description = element("dd", "", value);
        if (description.hasText()) {
            list.appendChild(element("div", "", element("dt", "", t(key)), description));
        }
    }

    final HtmlTable table(String caption, String... columnKeys) {
        return new HtmlTable(caption, Stream.of(columnKeys).map(this::t).toList());
    }

    static Element alignRight(HtmlTable table, int... columns) {
        for (int column : columns) {
            table.element().select("tr > :nth-child(" + (column + 1) + ")").addClass("figure-cell");
        }
        return table.element();
    }

    final Element unitHint() {
        return book.currency().equals("XXX")
                ? element("div", "")
                : element(
                        "p",
                        "hint",
                        t(
                                "books.currency",
                                Currency.getInstance(book.currency()).getDisplayName(page.locale())));
    }

    final Element amount(BigDecimal amount) {
        return element("span", "amount", BookFormatter.number(amount, page.locale()));
    }

    static Element warning(String text) {
        return element("strong", "tag tag-refused", text);
    }

    /** Marks a text that people have entered, in any language. */
    static Element data(String text) {
        return element("span", "", text).attr("translate", "no");
    }

    private static Element download(String url, String file, String text) {
        return anchor(url, text).attr("download", file).attr("router-ignore", true);
    }

    final Element transferLink(Transfer transfer) {
        String day = context.time().toLocalDate(transfer.at()).toString();
        return anchor(url("/transfers/" + transfer.id()), day)
                .addClass("amount")
                .attr("aria-label", day + ", " + t("books.transfer", formatter.money(transfer.amount())));
    }

    final Element accountLink(String account) {
        return accountLink(statementUrl(account), account);
    }

    final Element accountLink(String url, String account) {
        return anchor(url, HtmlTable.abbreviate(formatter.label(account))).attr("translate", "no");
    }

    final String statementUrl(String account) {
        return url("/statement?account=" + account);
    }

    private String root() {
        return staff ? CONSOLE_ROOT : BudgetExplorerController.ROOT;
    }

    /** @param path empty, or starting with a slash or a question mark; account names and ids need no escaping */
    final String url(String path) {
        return root() + "/" + book.name() + path;
    }

    final String t(String key, Object... arguments) {
        return page.t(key, arguments);
    }
}
