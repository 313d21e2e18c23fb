package org.chancery.features.accounts.engine;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookApprovalService;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.PaymentService;
import org.chancery.features.accounts.engine.BalanceRepository.Balance;
import org.chancery.ledger.Violation.Rule;
import tools.jackson.databind.JsonNode;

/**
 * Compares the rows of books in a record with its events. The owner of a service that a book lists as a writer may move
 * money in that service's steps, and receive what a statement has for its cases. Everything else is the custodian's.
 */
record BookRowRule(RecordedRows record) {
    private static final Set<String> CUSTODIANS_EVENTS = Set.of(
            "statement-imported",
            "transfers-imported",
            "payment-confirmed",
            "payment-stopped",
            "mismatch-closed",
            "period-closed",
            "book-change-proposed",
            "book-change-approved",
            "book-change-rejected");
    private static final Set<String> TRANSFER_EVENTS = Set.of(
            "transfer-posted",
            "transfer-settled",
            "transfer-reversed",
            "payment-ordered",
            "payment-received",
            "payment-stopped",
            "balance-swept");

    private static final String OTHER_STEP_EVENTS = "transfer-(reserved|voided)|account-(un)?frozen|payment-requested";

    /** A transfer as an event states it. A case's own account has the case's number. */
    private record Stated(String book, String id, String from, String to, long amount, boolean reversal) {}

    private record Account(String book, String name) {}

    void check() throws InvalidRecordException {
        List<Stated> stated = new ArrayList<>();
        for (ParsedTransition event : record.events()) {
            if (CUSTODIANS_EVENTS.contains(event.type())) {
                requireCustodian(event.text("book"));
            }
            if (TRANSFER_EVENTS.contains(event.type()) || event.type().matches(OTHER_STEP_EVENTS)) {
                record.requireWriter(
                        event,
                        event.text("book") + Book.SUFFIX,
                        bookOf(event.text("book")).custodian());
            }
            if (TRANSFER_EVENTS.contains(event.type())) {
                stated.add(toStated(event, event.members()));
            }
            switch (event.type()) {
                case "transfers-imported" ->
                    event.members().path("transfers").forEach(one -> stated.add(toStated(event, one)));
                case "book-declared" ->
                    require(
                            record.find("CH_BOOK", event.text("book"))
                                    .row()
                                    .text("FILE_")
                                    .equals(event.text("text")),
                            Rule.ROWS,
                            "it does not store the declaration that it states");
                case "payment-received" -> checkTaken(event, List.of(event.text("entry")));
                case "entries-regrouped" ->
                    checkTaken(event, ParsedTransition.texts(event.members().path("entries")));
                default -> {}
            }
        }
        checkBalances(checkTransfers(stated));
        checkPayments();
        checkBankEntries();
        checkPayers();
        for (RowChange proposal : record.changes("CH_BOOK_PROPOSAL")) {
            RowChange.Row row = proposal.row();
            if (!proposal.isInsert()
                    || !row.text("KIND_").equals(BookApprovalService.Kind.ORDER.name())
                    || !row.text("PROPOSER_").isEmpty()
                    || findEvent("payment-ordered", row.text("BOOK_"), "payment", row.text("ID_"))
                            .isEmpty()) {
                requireCustodian(row.text("BOOK_"));
            }
        }
    }

    private Book bookOf(String name) {
        return BookRepository.parse(record.find("CH_BOOK", name).row().text("FILE_"));
    }

    private boolean isCustodian(String book) {
        return record.executor().ownsDepartment(bookOf(book).custodian());
    }

    private void requireCustodian(String book) throws InvalidRecordException {
        require(isCustodian(book), Rule.AUTHORITY, "only its custodian may do this to the book " + book);
    }

    private Optional<ParsedTransition> findEvent(String types, String book, String member, String value) {
        return record.events().stream()
                .filter(event -> event.type().matches(types)
                        && event.text("book").equals(book)
                        && event.text(member).equals(value))
                .findFirst();
    }

    private Stated toStated(ParsedTransition event, JsonNode members) {
        return new Stated(
                event.text("book"),
                members.path("id").asString(""),
                toAccount(event, members.path("from").asString("")),
                toAccount(event, members.path("to").asString("")),
                members.path("amount").asLong(0),
                event.type().equals("transfer-reversed"));
    }

    private String toAccount(ParsedTransition event, String stated) {
        return bookOf(event.text("book")).isPerCase(stated) ? stated + ":" + record.caseNumber(event) : stated;
    }

    /** Statements and their reconciliation also post between the built-in accounts, which no event lists. */
    private List<Stated> checkTransfers(List<Stated> stated) throws InvalidRecordException {
        List<Stated> posted = new ArrayList<>();
        for (RowChange change : record.changes("CH_BOOK_TRANSFER")) {
            RowChange.Row row = change.row();
            Stated transfer = new Stated(
                    row.text("BOOK_"),
                    row.text("ID_"),
                    row.text("FROM_"),
                    row.text("TO_"),
                    row.number("AMOUNT_"),
                    row.text("KIND_").equals(BookService.Kind.REVERSAL.name()));
            require(
                    change.isInsert() && (stated.remove(transfer) || isReconciliation(transfer)),
                    Rule.ROWS,
                    "no event states its transfer");
            posted.add(transfer);
        }
        require(stated.isEmpty(), Rule.ROWS, "it does not post a transfer that it states");
        return posted;
    }

    private boolean isReconciliation(Stated transfer) {
        return Book.BUILT_IN.containsAll(List.of(transfer.from(), transfer.to()))
                && isCustodian(transfer.book())
                && findEvent(
                                "statement-imported|payment-confirmed|entries-regrouped",
                                transfer.book(),
                                "book",
                                transfer.book())
                        .isPresent();
    }

    /** Each balance changes by exactly the transfers and reservations of the record. */
    private void checkBalances(List<Stated> posted) throws InvalidRecordException {
        Map<Account, Balance> unexplained = new HashMap<>();
        for (Stated transfer : posted) {
            long amount = transfer.reversal() ? -transfer.amount() : transfer.amount();
            add(unexplained, transfer.book(), transfer.reversal() ? transfer.to() : transfer.from(), 0, amount, 0);
            add(unexplained, transfer.book(), transfer.reversal() ? transfer.from() : transfer.to(), amount, 0, 0);
        }
        for (RowChange step : record.changes("CH_BOOK_STEP")) {
            step.before()
                    .filter(BookRowRule::isReserved)
                    .ifPresent(row ->
                            add(unexplained, row.text("BOOK_"), row.text("FROM_"), 0, 0, -row.number("AMOUNT_")));
            if (step.after().filter(BookRowRule::isReserved).isPresent()) {
                RowChange.Row row = step.row();
                add(unexplained, row.text("BOOK_"), row.text("FROM_"), 0, 0, row.number("AMOUNT_"));
                require(isStatedReservation(row), Rule.ROWS, "no event states its reservation");
            }
        }
        for (RowChange change : record.changes("CH_BOOK_BALANCE")) {
            RowChange.Row row = change.after().orElseThrow();
            RowChange.Row old = change.before().orElse(_ -> null);
            String book = row.text("BOOK_");
            String account = row.text("ACCOUNT_");
            require(
                    bookOf(book).hasLimit(account)
                            && row.text("TYPE_").equals(Book.typeOf(account))
                            && (row.number("FROZEN_") == old.number("FROZEN_") || isStatedFreeze(row)),
                    Rule.ROWS,
                    "no event states its balance");
            add(
                    unexplained,
                    book,
                    account,
                    old.number("RECEIVED_") - row.number("RECEIVED_"),
                    old.number("SPENT_") - row.number("SPENT_"),
                    old.number("RESERVED_") - row.number("RESERVED_"));
        }
        require(
                unexplained.values().stream().allMatch(Balance.EMPTY::equals),
                Rule.ROWS,
                "its balances differ from its transfers");
    }

    private void add(
            Map<Account, Balance> totals, String book, String account, long received, long spent, long reserved) {
        if (bookOf(book).hasLimit(account)) {
            totals.compute(
                    new Account(book, account),
                    (_, sum) -> Objects.requireNonNullElse(sum, Balance.EMPTY).plus(received, spent, reserved));
        }
    }

    private static boolean isReserved(RowChange.Row step) {
        return step.text("STATE_").equals(StepRepository.State.RESERVED.name());
    }

    private boolean isStatedReservation(RowChange.Row step) {
        Stated reserved =
                new Stated(step.text("BOOK_"), "", step.text("FROM_"), step.text("TO_"), step.number("AMOUNT_"), false);
        return record.events().stream()
                .anyMatch(event -> event.type().equals("transfer-reserved")
                        && toStated(event, event.members()).equals(reserved));
    }

    private boolean isStatedFreeze(RowChange.Row balance) {
        String type = balance.number("FROZEN_") == 0 ? "account-unfrozen" : "account-frozen";
        return record.events().stream()
                .anyMatch(event -> event.type().equals(type)
                        && event.text("book").equals(balance.text("BOOK_"))
                        && toAccount(event, event.text("account")).equals(balance.text("ACCOUNT_")));
    }

    private void checkPayments() throws InvalidRecordException {
        for (RowChange change : record.changes("CH_PAYMENT")) {
            RowChange.Row row = change.after().orElseThrow();
            boolean request = row.text("KIND_").equals(PaymentService.Kind.REQUEST.name());
            if (change.isInsert()) {
                require(
                        findEvent(
                                        request ? "payment-requested" : "payment-ordered",
                                        row.text("BOOK_"),
                                        "payment",
                                        row.text("ID_"))
                                .filter(event -> record.caseNumber(event).equals(row.text("CASE_"))
                                        && event.members().path("amount").asLong(0) == row.number("AMOUNT_")
                                        && toAccount(event, event.text(request ? "to" : "from"))
                                                .equals(row.text("ACCOUNT_"))
                                        && row.text("STATE_")
                                                .matches(
                                                        request
                                                                ? "REQUESTED|CANCELLED"
                                                                : event.members()
                                                                                .has("held")
                                                                        ? "HELD"
                                                                        : "ORDERED"))
                                .isPresent(),
                        Rule.ROWS,
                        "no event states its payment");
                continue;
            }
            require(
                    !change.updates(
                            "BOOK_",
                            "KIND_",
                            "CASE_",
                            "STEP_",
                            "EXECUTION_",
                            "ACCOUNT_",
                            "AMOUNT_",
                            "PURPOSE_",
                            "PARTY_"),
                    Rule.ROWS,
                    "it alters a payment");
            require(
                    !request || row.text("STATE_").matches("REQUESTED|CANCELLED|PAID"),
                    Rule.ROWS,
                    "it turns a request into an order");
            if (!request || !record.ownsCase(row.text("CASE_"))) {
                requireCustodian(row.text("BOOK_"));
            }
        }
    }

    /** The owner of a case takes only the entries that the custodian has assigned to that case. */
    private void checkTaken(ParsedTransition event, List<String> entries) throws InvalidRecordException {
        String book = event.text("book");
        for (String id : entries) {
            RowChange entry = record.find("CH_BANK_ENTRY", book, id);
            boolean isPart = record.events().stream()
                    .anyMatch(other -> other.type().equals("entries-regrouped")
                            && other.members().path("parts").has(id));
            require(
                    entry.isDelete() && (entry.before().isPresent() || isPart),
                    Rule.ROWS,
                    "it does not take the bank's entry that it states");
        }
        if (event.type().equals("entries-regrouped")
                && event.members().path("difference").asLong(0) != 0) {
            requireCustodian(book);
        }
    }

    private void checkBankEntries() throws InvalidRecordException {
        for (RowChange change : record.changes("CH_BANK_ENTRY")) {
            RowChange.Row row = change.row();
            String book = row.text("BOOK_");
            require(
                    !change.updates("AMOUNT_", "PAYMENT_", "CASE_", "PAYER_"),
                    Rule.ROWS,
                    "it alters an entry of the bank");
            boolean stated = change.isInsert()
                    ? findEvent("balance-swept", book, "id", row.text("ID_"))
                                    .filter(event ->
                                            event.members().path("amount").asLong(0) == row.number("AMOUNT_"))
                                    .isPresent()
                            && row.text("PROBLEM_").equals(PaymentService.Problem.LEFT_IN_CASE.name())
                    : !change.isDelete()
                            || findEvent("payment-received", book, "payment", row.text("PAYMENT_"))
                                    .isPresent();
            if (!stated || row.number("AMOUNT_") < 0 || !record.ownsCase(row.text("CASE_"))) {
                requireCustodian(book);
            }
        }
    }

    /** A refund goes to the payer that the custodian's statement names. {@link PayeeCheck} compares it with the order. */
    private void checkPayers() throws InvalidRecordException {
        Set<String> fromBank = new HashSet<>(Set.of(""));
        record.changes("CH_BANK_ENTRY").stream()
                .flatMap(entry -> entry.before().stream())
                .forEach(entry -> fromBank.add(entry.text("PAYER_")));
        boolean joinsParts = record.events().stream()
                .anyMatch(event -> event.type().equals("entries-regrouped")
                        && event.members().path("entries").size() > 1);
        Set<String> payers = new HashSet<>();
        for (RowChange step : record.changes("CH_BOOK_STEP")) {
            RowChange.Row row = step.row();
            payers.add(row.text("PAYER_"));
            if ((step.isInsert() || step.updates("PAYER_")) && !fromBank.contains(row.text("PAYER_")) && !joinsParts) {
                requireCustodian(row.text("BOOK_"));
            }
        }
        for (RowChange payment : record.changes("CH_PAYMENT")) {
            RowChange.Row row = payment.row();
            if (payment.isInsert() && row.text("KIND_").equals("REFUND") && !payers.contains(row.text("PARTY_"))) {
                requireCustodian(row.text("BOOK_"));
            }
        }
    }
}
