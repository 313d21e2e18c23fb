package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.PartyStore;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.privacy.PublicReasonFormat;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.PaymentService;
import org.chancery.features.accounts.bank.Bank;
import org.chancery.features.accounts.bank.BankParty;
import org.chancery.features.accounts.bank.CreditorReference;
import org.chancery.features.accounts.engine.BankEntryRepository.Entry;
import org.chancery.features.accounts.engine.BookRepository.Declared;
import org.chancery.features.accounts.engine.PaymentRepository.Row;

/** Implements {@link PaymentService} on the main shard. */
record DefaultPaymentService(ModuleContext context, BankExchange exchange) implements PaymentService {

    @Override
    public List<Payment> list(Actor actor, String caseNumber) {
        return context.transactions().run(connection -> {
            CaseStore cases = EngineTransaction.of(connection).cases();
            List<Row> rows = new PaymentRepository(connection).findByCase(caseNumber);
            if (rows.isEmpty()) {
                return List.of();
            }
            CaseEntity caseEntity = cases.findByNumber(caseNumber).orElseThrow();
            boolean visible = context.runtime().isVisible(connection, actor, caseEntity);
            return toPayments(
                    connection,
                    rows.stream()
                            .filter(row -> visible
                                    && !asksAnotherParty(
                                            EngineTransaction.of(connection).parties(), caseEntity, actor, row))
                            .toList());
        });
    }

    @Override
    public List<PaymentReceipt> listReceipts(Actor actor, String caseNumber) {
        return context.transactions().run(connection -> {
            EngineTransaction transaction = EngineTransaction.of(connection);
            List<Row> paid = new PaymentRepository(connection)
                    .findByCase(caseNumber).stream()
                            .filter(row -> row.kind() == Kind.REQUEST && row.state() == State.PAID)
                            .filter(row -> {
                                CaseEntity file = transaction
                                        .cases()
                                        .findByNumber(caseNumber)
                                        .orElseThrow();
                                return findDebtors(transaction.parties(), file, row)
                                        .contains(actor.personId());
                            })
                            .toList();
            return toPayments(connection, paid).stream()
                    .map(payment -> new PaymentReceipt(
                            payment,
                            actor.personId(),
                            new BookRepository(connection)
                                    .find(payment.book())
                                    .orElseThrow()
                                    .book()
                                    .custodian()))
                    .toList();
        });
    }

    /** A payer who has not joined the case cannot see the request, so the others get it to pass on. */
    private static boolean asksAnotherParty(PartyStore parties, CaseEntity caseEntity, Actor actor, Row row) {
        if (row.state() != State.REQUESTED
                || parties.findSubjectId(caseEntity, actor.personId()).isEmpty()) {
            return false;
        }
        List<String> payers = findDebtors(parties, caseEntity, row);
        return !payers.isEmpty() && !payers.contains(actor.personId());
    }

    /** Returns the person ids of those who owe a request, if they have joined its case. */
    static List<String> findDebtors(PartyStore parties, CaseEntity caseEntity, Row row) {
        return parties.findParticipants(caseEntity).stream()
                .filter(person -> parties.findSubjectId(caseEntity, person)
                        .filter(row.payerSubjects()::contains)
                        .isPresent())
                .toList();
    }

    @Override
    public List<Payment> unconfirmed(Actor actor, String book) {
        return read(
                actor,
                book,
                (connection, any) -> toPayments(connection, new PaymentRepository(connection).findUnconfirmed(book)));
    }

    static List<Payment> toPayments(Connection connection, List<Row> rows) {
        return rows.stream()
                .map(row -> {
                    Book book = new BookRepository(connection)
                            .find(row.book())
                            .orElseThrow()
                            .book();
                    boolean cancelled = row.state() == State.REQUESTED
                            && WaitingStep.find(connection, row.execution()).isEmpty();
                    return new Payment(
                            row.id(),
                            row.book(),
                            row.kind(),
                            cancelled ? State.CANCELLED : row.state(),
                            row.caseNumber(),
                            row.step().split("/", 2)[1],
                            book.toDecimal(row.amount()),
                            book.currency(),
                            row.purpose(),
                            book.bankAccount().orElseThrow(),
                            row.at());
                })
                .toList();
    }

    @Override
    public List<Mismatch> mismatches(Actor actor, String book) {
        return read(
                actor,
                book,
                (connection, rules) -> new BankEntryRepository(connection, book)
                        .findMismatches().stream()
                                .map(entry -> toMismatch(rules, entry))
                                .toList());
    }

    static Mismatch toMismatch(Book book, Entry entry) {
        return new Mismatch(
                entry.id(),
                entry.problem().orElseThrow(),
                book.toDecimal(entry.amount()),
                entry.bankReference(),
                entry.payment(),
                Optional.of(entry.caseNumber()).filter(number -> !number.isEmpty()),
                entry.at());
    }

    @Override
    public List<BankProblem> bankProblems(Actor actor, String book) {
        return read(actor, book, (connection, any) -> exchange.problems());
    }

    private <T> T read(Actor actor, String book, BiFunction<Connection, Book, T> query) {
        return context.transactions()
                .run(connection -> query.apply(
                        connection,
                        new BookRepository(connection)
                                .require(book, declared -> declared.isStaff(actor))
                                .book()));
    }

    @Override
    public String proposeMatch(Actor actor, String book, Matching matching) {
        if (matching.payer().filter(payer -> !payer.isValid()).isPresent()) {
            throw new InvalidInput("payer", "money.invalid-payee", Map.of());
        }
        List<String> references = matching.references().stream()
                .flatMap(text -> text.strip().matches("[0-9a-f]{32}")
                        ? Stream.of(text.strip())
                        : Optional.of(CreditorReference.findAll(text))
                                .filter(found -> !found.isEmpty())
                                .orElse(List.of(""))
                                .stream())
                .toList();
        if (Stream.of(matching.mismatches(), references)
                .anyMatch(ids -> ids.isEmpty() || ids.size() > BookService.MAX_BATCH)) {
            throw new InvalidInput("reference", "payment.no-match", Map.of());
        }
        return propose(actor, book, reconciler -> {
            List<Entry> entries = lockMismatches(reconciler, matching.mismatches());
            List<Row> payments = lockPayments(reconciler, actor, references);
            reconciler.requireFit(entries, payments, matching.acceptDifference());
            Optional<BankParty> payer = Reconciler.findPayer(entries, matching.payer(), context.keys());
            boolean confirmed = matching.payer().isPresent()
                    ? payer.map(BankParty::number).equals(matching.payer().map(BankParty::number))
                    : payer.isPresent() || !needsPayer(entries, references);
            if (!confirmed) {
                throw new InvalidInput("payer", "payment.other-payer", Map.of());
            }
            return new BookChange.Match(
                    entries.stream().map(Entry::id).toList(),
                    payments.stream().map(Row::id).toList(),
                    payer.map(party -> reconciler.encrypt(party, payments.getFirst()))
                            .orElse(""),
                    matching.acceptDifference());
        });
    }

    /** Only its payer links a credit to a request that it does not quote, so the approver must see that payer. */
    private static boolean needsPayer(List<Entry> entries, List<String> references) {
        return entries.stream().anyMatch(entry -> !entry.payer().isEmpty())
                && entries.stream().anyMatch(entry -> !references.contains(entry.payment()));
    }

    static List<Entry> lockMismatches(Reconciler reconciler, List<String> ids) {
        return ids.stream()
                .distinct()
                .sorted()
                .map(id -> reconciler
                        .entries()
                        .lock(id)
                        .filter(entry -> entry.problem().isPresent())
                        .orElseThrow(() -> new AlreadyDone("payment.resolved", Map.of())))
                .toList();
    }

    /** Refuses a payment of the user's own case. */
    static List<Row> lockPayments(Reconciler reconciler, Actor actor, List<String> ids) {
        return ids.stream()
                .distinct()
                .sorted()
                .map(id -> new PaymentRepository(reconciler.connection())
                        .lock(reconciler.declared().book().name(), id)
                        .filter(payment -> !isOwnCase(reconciler.connection(), actor, payment))
                        .orElseThrow(() -> new InvalidInput("reference", "payment.no-match", Map.of())))
                .toList();
    }

    static boolean isOwnCase(Connection connection, Actor actor, Row payment) {
        EngineTransaction transaction = EngineTransaction.of(connection);
        return transaction.isOwnCase(
                transaction.cases().findByNumber(payment.caseNumber()).orElseThrow(), actor.personId());
    }

    @Override
    public String proposeClosure(Actor actor, String book, String mismatch, String reason) {
        String valid = PublicReasonFormat.validate(reason);
        return propose(
                actor,
                book,
                reconciler -> new BookChange.Closure(
                        lockMismatches(reconciler, List.of(mismatch)).getFirst().id(), valid));
    }

    private String propose(Actor actor, String book, Function<Reconciler, BookChange> check) {
        return context.transactions().executeWithId(actor, (connection, record) -> {
            Declared declared = new BookRepository(connection).requireCustodian(actor, book);
            Instant now = context.clock().instant();
            BookChange change = check.apply(new Reconciler(connection, declared, record, now));
            new BookProposalRepository(connection, book)
                    .propose(new BookProposalRepository.Pending(record, actor.personId(), change, now));
        });
    }

    @Override
    public void exchange(Bank bank) {
        exchange.run(bank);
    }
}
