package org.chancery.features.accounts.engine;

import java.math.BigDecimal;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.PaymentService;
import org.chancery.features.accounts.PaymentService.Problem;
import org.chancery.features.accounts.bank.BankParty;
import org.chancery.features.accounts.bank.BankStatement;
import org.chancery.features.accounts.engine.BankEntryRepository.Entry;
import org.chancery.features.accounts.engine.BookRepository.Declared;
import org.chancery.features.accounts.engine.PaymentRepository.Row;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Reconciles one book with the bank, within a transaction. A statement moves all its entries between the bank and
 * suspense at once, so the book always agrees with it. Each entry then leaves suspense in a record of its own.
 *
 * @param record the id of the current record
 */
record Reconciler(Connection connection, Declared declared, String record, Instant now) {

    /** @throws NotPermitted if the statement does not fit the book, or does not follow its latest one */
    void importStatement(BankStatement statement, String fileHash) {
        Book book = declared.book();
        if (!statement.currency().equals(book.currency())) {
            throw new NotPermitted("statement.currency", Map.of("currency", book.currency()));
        }
        Bookkeeper keeper = new Bookkeeper(connection, declared, List.of(), Optional.empty(), "");
        Optional<BankEntryRepository.Statement> latest = entries().findLatestStatement();
        long net = toMinorUnits(statement.closing().subtract(statement.opening()));
        // If its entries cancel out, its successor may have been imported first. It fits anywhere.
        long opening = net == 0 && latest.isPresent() ? latest.get().closing() : toMinorUnits(statement.opening());
        if (entries().hasStatement(statement.fingerprint())) {
            throw new NotPermitted("statement.replayed", Map.of());
        }
        if (latest.filter(before -> before.closing() != opening).isPresent()) {
            throw new NotPermitted(
                    "statement.gap",
                    Map.of("balance", book.toDecimal(latest.get().closing()).toPlainString()));
        }
        if (statement.entries().isEmpty()) {
            return;
        }
        if (latest.isEmpty() && opening != 0) {
            keeper.post(BookService.Kind.BANK, fromBank(Book.OPENING, opening, ""), now);
        }
        long number = latest.map(BankEntryRepository.Statement::number).orElse(0L) + 1;
        List<Long> amounts = new ArrayList<>();
        for (BankStatement.Entry entry : statement.entries()) {
            long amount = toMinorUnits(entry.amount());
            keeper.post(BookService.Kind.BANK, fromBank(Book.SUSPENSE, amount, entry.bankReference()), now);
            entries().insert(toEntry(number + "." + amounts.size(), amount, entry));
            amounts.add(amount);
        }
        long closing = toMinorUnits(book.toDecimal(opening + net));
        entries().insert(new BankEntryRepository.Statement(number, closing), statement.fingerprint());
        keeper.save(record);
        CaseEventRecorder.annotate(
                connection,
                event("statement-imported")
                        .with("number", number)
                        .with("file", fileHash)
                        .with("opening", opening)
                        .with("closing", closing)
                        .with("entries", amounts));
    }

    private long toMinorUnits(BigDecimal amount) {
        return declared.book()
                .toMinorUnits(amount)
                .orElseThrow(() -> new NotPermitted("statement.malformed", Map.of("part", "Amt")));
    }

    private static Movement fromBank(String account, long amount, String reference) {
        return amount > 0
                ? new Movement(Book.BANK, account, amount, "", reference)
                : new Movement(account, Book.BANK, -amount, "", reference);
    }

    /** Keeps the payer only if there is a request, whose subjects' keys can encrypt it. */
    private Entry toEntry(String id, long amount, BankStatement.Entry entry) {
        Optional<Row> payment = entry.references().stream()
                .flatMap(reference ->
                        new PaymentRepository(connection).find(declared.book().name(), reference).stream())
                .findFirst();
        String payer = payment.filter(row -> row.kind() == PaymentService.Kind.REQUEST)
                .flatMap(request -> entry.debtor().map(debtor -> encrypt(debtor, request)))
                .orElse("");
        return new Entry(
                id,
                amount,
                entry.bankReference(),
                payment.map(Row::id).orElse(""),
                payment.map(Row::caseNumber).orElse(""),
                payer,
                Optional.empty(),
                now);
    }

    static String encrypt(BankParty payer, Row request) {
        try {
            return StoredParty.salted(payer).encrypt(request.payerSubjects());
        } catch (NotPermitted erased) {
            return "";
        }
    }

    /**
     * Settles the request or order with the entry, if they fit.
     *
     * @param payer the {@link StoredParty} who paid a request; empty if unknown
     * @return why they do not fit; nothing is changed then
     */
    Optional<Problem> match(Entry entry, Optional<Row> quoted, String payer, SubjectKeyStore keys) {
        Optional<Problem> problem = findProblem(entry, quoted);
        if (problem.isEmpty()) {
            Row payment = quoted.orElseThrow();
            entries().delete(entry.id());
            new PaymentRepository(connection).setState(payment.id(), PaymentService.State.PAID);
            if (payment.kind() == PaymentService.Kind.REQUEST) {
                receive(entry, payment, payer, keys);
            } else {
                confirm(entry, payment);
            }
        }
        return problem;
    }

    private Optional<Problem> findProblem(Entry entry, Optional<Row> quoted) {
        boolean credit = entry.amount() > 0;
        if (quoted.isEmpty()) {
            return Optional.of(credit ? Problem.UNKNOWN_CREDIT : Problem.UNKNOWN_DEBIT);
        }
        Row payment = quoted.get();
        boolean request = payment.kind() == PaymentService.Kind.REQUEST;
        if (request != credit) {
            return Optional.of(credit ? Problem.RETURNED : Problem.UNKNOWN_DEBIT);
        }
        if (payment.state() == PaymentService.State.PAID) {
            return Optional.of(Problem.DUPLICATE);
        }
        if (request
                && WaitingStep.find(connection, payment.execution())
                        .filter(step -> !step.blocked())
                        .isEmpty()) {
            return Optional.of(Problem.NOT_EXPECTED);
        }
        return payment.amount() == Math.abs(entry.amount()) ? Optional.empty() : Optional.of(Problem.WRONG_AMOUNT);
    }

    private void receive(Entry entry, Row request, String payer, SubjectKeyStore keys) {
        WaitingStep step = WaitingStep.find(connection, request.execution())
                .orElseThrow(() -> new EngineException.NotCurrent(null));
        Movement movement =
                new Movement(Book.SUSPENSE, request.account(), request.amount(), request.purpose(), request.id());
        Bookkeeper keeper =
                new Bookkeeper(connection, declared, List.of(request.account()), Optional.of(request.caseNumber()), "");
        BusinessTransition event = event("payment-received")
                .forCase(step.rootId())
                .with("payment", request.id())
                .with("entry", entry.id())
                .with(
                        "payer",
                        StoredParty.decrypt(keys, payer)
                                .map(StoredParty::commitment)
                                .orElse(null));
        keeper.toPublic(keeper.post(BookService.Kind.BANK, movement, now)).forEach(event::with);
        keeper.save(record);
        new StepRepository(connection, request.caseNumber())
                .save(new StepRepository.Step(
                        request.step(), request.book(), StepRepository.State.RECEIVED, movement, payer));
        CaseEventRecorder.annotate(connection, event);
        step.complete();
    }

    private void confirm(Entry entry, Row order) {
        Bookkeeper keeper = new Bookkeeper(connection, declared, List.of(), Optional.empty(), "");
        keeper.post(
                BookService.Kind.BANK, new Movement(Book.TRANSIT, Book.SUSPENSE, order.amount(), "", order.id()), now);
        keeper.save(record);
        CaseEventRecorder.annotate(
                connection,
                event("payment-confirmed").with("payment", order.id()).with("entry", entry.id()));
    }

    void close(Entry entry, String reason) {
        entries().delete(entry.id());
        CaseEventRecorder.annotate(
                connection, event("mismatch-closed").with("entry", entry.id()).with("ground", reason));
    }

    BankEntryRepository entries() {
        return new BankEntryRepository(connection, declared.book().name());
    }

    private BusinessTransition event(String type) {
        return new BusinessTransition(type, now).with("book", declared.book().name());
    }
}
