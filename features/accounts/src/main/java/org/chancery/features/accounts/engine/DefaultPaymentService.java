package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.PartyStore;
import org.chancery.engine.spi.cases.WaitingStep;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.privacy.PublicReasonFormat;
import org.chancery.features.accounts.Book;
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

    /** A payer who has not joined the case cannot see the request, so the others get it to pass on. */
    private static boolean asksAnotherParty(PartyStore parties, CaseEntity caseEntity, Actor actor, Row row) {
        if (row.state() != State.REQUESTED
                || parties.findSubjectId(caseEntity, actor.personId()).isEmpty()) {
            return false;
        }
        List<String> payers = parties.findParticipants(caseEntity).stream()
                .filter(person -> parties.findSubjectId(caseEntity, person)
                        .filter(row.payerSubjects()::contains)
                        .isPresent())
                .toList();
        return !payers.isEmpty() && !payers.contains(actor.personId());
    }

    @Override
    public List<Payment> unconfirmed(Actor actor, String book) {
        return read(
                actor,
                book,
                (connection, any) -> toPayments(connection, new PaymentRepository(connection).findUnconfirmed(book)));
    }

    private static List<Payment> toPayments(Connection connection, List<Row> rows) {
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
                                .map(entry -> new Mismatch(
                                        entry.id(),
                                        entry.problem().orElseThrow(),
                                        rules.toDecimal(entry.amount()),
                                        entry.bankReference(),
                                        entry.payment(),
                                        Optional.of(entry.caseNumber()).filter(number -> !number.isEmpty()),
                                        entry.at()))
                                .toList());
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
    public void match(Actor actor, String book, String mismatch, String reference, BankParty payer) {
        if (!payer.isValid()) {
            throw new InvalidInput("payer", "money.invalid-payee", Map.of());
        }
        resolve(actor, book, mismatch, (reconciler, entry) -> {
            Optional<Row> request = CreditorReference.findAll(reference).stream()
                    .flatMap(id -> new PaymentRepository(reconciler.connection()).lock(book, id).stream())
                    .findFirst();
            if (request.isEmpty()
                    || entry.problem().equals(Optional.of(Problem.LEFT_IN_CASE))
                    || isOwnCase(reconciler.connection(), actor, request.get())
                    || reconciler
                            .match(entry, request, Reconciler.encrypt(payer, request.get()), context.keys())
                            .isPresent()) {
                throw new InvalidInput("reference", "payment.no-match", Map.of());
            }
        });
    }

    private static boolean isOwnCase(Connection connection, Actor actor, Row request) {
        return EngineTransaction.of(connection)
                .parties()
                .findParticipants(EngineTransaction.of(connection)
                        .cases()
                        .findByNumber(request.caseNumber())
                        .orElseThrow())
                .contains(actor.personId());
    }

    @Override
    public void close(Actor actor, String book, String mismatch, String reason) {
        String valid = PublicReasonFormat.validate(reason);
        resolve(actor, book, mismatch, (reconciler, entry) -> reconciler.close(entry, valid));
    }

    private void resolve(Actor actor, String book, String mismatch, BiConsumer<Reconciler, Entry> resolution) {
        context.transactions().executeWithId(actor, (connection, record) -> {
            Declared declared = new BookRepository(connection).require(book, found -> found.isStaff(actor));
            if (!declared.isCustodian(actor)) {
                throw new NotPermitted("book.custodian-only", Map.of("book", book));
            }
            Reconciler reconciler =
                    new Reconciler(connection, declared, record, context.clock().instant());
            resolution.accept(
                    reconciler,
                    reconciler
                            .entries()
                            .lock(mismatch)
                            .filter(entry -> entry.problem().isPresent())
                            .orElseThrow(() -> new AlreadyDone("payment.resolved", Map.of())));
        });
    }

    @Override
    public void exchange(Bank bank) {
        exchange.run(bank);
    }
}
