package org.chancery.features.accounts.engine;

import java.io.IOException;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import org.chancery.audit.FinalityProver;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.disclosure.DataRequest.Channel;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.record.ReceiptIssuer;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookApprovalService.HoldReason;
import org.chancery.features.accounts.PaymentService;
import org.chancery.features.accounts.PaymentService.BankProblem;
import org.chancery.features.accounts.bank.Bank;
import org.chancery.features.accounts.bank.BankParty;
import org.chancery.features.accounts.bank.BankStatement;
import org.chancery.features.accounts.bank.Camt053Codec;
import org.chancery.features.accounts.bank.MalformedMessageException;
import org.chancery.features.accounts.bank.Pain001Codec;
import org.chancery.features.accounts.bank.PaymentOrder;
import org.chancery.features.accounts.engine.BankEntryRepository.Entry;
import org.chancery.features.accounts.engine.BookProposalRepository.Pending;
import org.chancery.features.accounts.engine.BookRepository.Declared;
import org.chancery.features.accounts.engine.PaymentRepository.Row;
import org.chancery.ledger.Sha256;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's exchange with the bank. All its progress is in the ledger, so any leader can continue it. Before it sends
 * an order it asks whether the bank has it, because an earlier leader may have failed before it recorded that.
 */
final class BankExchange {

    private static final Logger LOG = LoggerFactory.getLogger(BankExchange.class);

    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_ORDERS = 100;
    private static final Duration CLEANUP_INTERVAL = Duration.ofHours(1);

    /** An order that is not final after this time is reported. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    /** @param proof as JSON; empty if the order is not final */
    private record Finality(Optional<String> proof, boolean disputed) {}

    private final ModuleContext context;
    private final Deque<BankProblem> problems = new ConcurrentLinkedDeque<>();

    private Instant nextCleanup = Instant.MIN;

    BankExchange(ModuleContext context) {
        this.context = context;
    }

    List<BankProblem> problems() {
        return List.copyOf(problems);
    }

    synchronized void run(Bank bank) {
        if (!context.runsBackgroundWork()) {
            return;
        }
        try {
            sendOrders(bank);
            for (String file : bank.listStatements()) {
                importFile(bank, file);
            }
            Instant now = context.clock().instant();
            if (now.isAfter(nextCleanup)) {
                nextCleanup = now.plus(CLEANUP_INTERVAL);
                bank.deleteExpiredStatements();
            }
            problems.removeIf(problem -> problem.subject().isEmpty());
        } catch (IOException e) {
            report("", "bank.unreachable", Map.of());
            LOG.debug("The exchange with the bank failed", e);
        }
        matchEntries();
    }

    /** An organisation without a bank also does this, to receive what another's statements have for its cases. */
    void matchEntries() {
        context.transactions().run(connection -> new BookRepository(connection).findAll()).stream()
                .filter(declared -> declared.book().bankAccount().isPresent())
                .forEach(this::matchEntries);
    }

    private boolean isCustodian(Declared declared) {
        return context.ledger().memberScope().ownsDepartment(declared.book().custodian());
    }

    /** A credit for a case continues it, which only its owner may do. */
    private List<Entry> findUntried(Connection connection, Declared declared) {
        return new BankEntryRepository(connection, declared.book().name())
                .findUntried().stream()
                        .filter(entry ->
                                entry.amount() > 0 && !entry.caseNumber().isEmpty()
                                        ? OwnedRows.ownsCase(connection, entry.caseNumber())
                                        : isCustodian(declared))
                        .toList();
    }

    private void sendOrders(Bank bank) throws IOException {
        List<Row> ordered = context.transactions()
                .run(connection -> new PaymentRepository(connection)
                        .findOrdered().stream()
                                .filter(order -> new BookRepository(connection)
                                        .find(order.book()).stream().allMatch(this::isCustodian))
                                .toList());
        problems.removeIf(problem -> problem.code().equals("bank.not-final")
                && ordered.stream().noneMatch(order -> order.id().equals(problem.subject())));
        if (ordered.isEmpty()) {
            return;
        }
        FinalityProver prover = new FinalityProver(context.ledger());
        List<Row> sent = new ArrayList<>();
        try {
            for (Row order : ordered) {
                if (sent.size() < MAX_ORDERS && send(bank, prover, order)) {
                    sent.add(order);
                }
            }
        } finally {
            context.transactions().run(connection -> {
                PaymentRepository payments = new PaymentRepository(connection);
                sent.stream()
                        .filter(order -> payments.lock(order.book(), order.id())
                                        .orElseThrow()
                                        .state()
                                == PaymentService.State.ORDERED)
                        .forEach(order -> payments.setState(order.id(), PaymentService.State.SENT));
                return sent;
            });
        }
    }

    /** @param party a {@link StoredParty} that belongs to the row's case */
    boolean mayDisclose(Row row, String party, DataRequest.Reader reader) {
        return mayDisclose(row, StoredParty.subjectsOf(party), reader);
    }

    boolean mayDisclose(Row row, Set<String> subjects, DataRequest.Reader reader) {
        return subjects.isEmpty()
                || context.shard()
                        .disclosures()
                        .disclose(session -> context.transactions()
                                .run(connection ->
                                        EngineTransaction.of(connection).cases().findByNumber(row.caseNumber()))
                                .map(found -> DataRequest.ofCase(
                                        reader, Channel.BANK, found, Map.of("#bankAccount", subjects)))
                                .map(request -> session.request(request.withItem(row.id()))
                                        .isEmpty())
                                .orElse(true));
    }

    /** Returns whether the bank has the order. Holds it if waiting will not help. */
    private boolean send(Bank bank, FinalityProver prover, Row row) throws IOException {
        Finality finality = context.isSandbox() ? new Finality(Optional.of(""), false) : prove(prover, row);
        if (finality.proof().isEmpty() && !finality.disputed()) {
            if (row.at().plus(MAX_WAIT).isBefore(context.clock().instant())) {
                report(row.id(), "bank.not-final", Map.of());
            }
            return false;
        }
        if (bank.hasReceived(row.id())) {
            return true;
        }
        if (finality.proof().isEmpty()) {
            hold(row, HoldReason.DISPUTED);
            return false;
        }
        Optional<StoredParty> payee = StoredParty.decrypt(context.keys(), row.party())
                .filter(any -> mayDisclose(row, row.party(), new DataRequest.Reader("", "bank")));
        if (payee.isEmpty()) {
            hold(row, HoldReason.PAYEE_UNAVAILABLE);
            return false;
        }
        Book book = context.transactions()
                .run(connection -> new BookRepository(connection)
                        .find(row.book())
                        .orElseThrow()
                        .book());
        byte[] file = Pain001Codec.write(new PaymentOrder(
                row.id(),
                row.at().atZone(context.config().zone()).toOffsetDateTime(),
                book.bankAccount().flatMap(book.characterSet()::convert).orElseThrow(),
                payee.get().party(),
                book.toDecimal(row.amount()),
                book.currency(),
                book.characterSet().convertText(row.purpose()),
                payee.get().salt(),
                finality.proof().get()));
        try {
            bank.submit(row.id(), file);
            problems.removeIf(problem -> problem.subject().equals(row.id()));
            return true;
        } catch (Bank.OrderRejectedException rejected) {
            report(row.id(), "bank.rejected", Map.of("reason", rejected.getMessage()));
            hold(row, HoldReason.BANK_REJECTED);
            return false;
        }
    }

    /** Hands an order that the bank does not have to the custodian's clerks, who send it again, pay it or stop it. */
    private void hold(Row order, HoldReason reason) {
        context.transactions().runWithRetry(connection -> {
            PaymentRepository payments = new PaymentRepository(connection);
            if (payments.lock(order.book(), order.id()).orElseThrow().state() == PaymentService.State.ORDERED) {
                payments.setState(order.id(), PaymentService.State.HELD);
                Pending held = new Pending(
                        order.id(),
                        "",
                        new BookChange.HeldOrder(reason, Set.of(), true),
                        context.clock().instant());
                BookProposalRepository proposals = new BookProposalRepository(connection, order.book());
                proposals.insert(held);
                proposals.record("book-change-proposed", held, held.at());
            }
            return order;
        });
    }

    private Finality prove(FinalityProver prover, Row order) {
        return context.transactions().run(connection -> {
            EngineTransaction transaction = EngineTransaction.of(connection);
            String root = transaction
                    .cases()
                    .findByNumber(order.caseNumber())
                    .orElseThrow()
                    .rootId();
            String caseName = transaction.leaves().pseudonym(root).orElseThrow();
            List<Long> leaves = DefaultBookService.findLeavesUntil(
                    connection, context.ledger(), order.caseNumber(), "payment", order.id());
            long latest = transaction.leaves().findByCase(order.caseNumber()).getLast();
            return new Finality(
                    prover.prove(caseName, leaves)
                            .map(proof -> proof.withOpening(new ReceiptIssuer(context.ledger())
                                    .open(
                                            proof.leaf(),
                                            false,
                                            event -> event.type().equals("payment-ordered")
                                                    && event.text("payment").equals(order.id()))))
                            .map(JsonCodec::write),
                    prover.isDisputed(caseName, leaves, latest));
        });
    }

    /** Keeps a file whose statement has come before its predecessor, so that a later run imports it. */
    private void importFile(Bank bank, String name) throws IOException {
        byte[] file = bank.download(name);
        List<NotPermitted> refusals = new ArrayList<>();
        try {
            for (BankStatement statement : Camt053Codec.read(file)) {
                importStatement(statement, Sha256.base64Url(file)).ifPresent(refusals::add);
            }
        } catch (MalformedMessageException e) {
            refusals.add(new NotPermitted("statement.malformed", Map.of("part", e.getMessage())));
        }
        if (refusals.isEmpty()) {
            problems.removeIf(problem -> problem.subject().equals(name));
        }
        refusals.forEach(refusal -> report(name, refusal.code(), refusal.details()));
        if (refusals.stream().noneMatch(refusal -> refusal.code().equals("statement.gap"))) {
            bank.acknowledge(name, refusals.isEmpty());
        }
    }

    private Optional<NotPermitted> importStatement(BankStatement statement, String fileHash) {
        try {
            Declared declared =
                    context.transactions().run(connection -> new BookRepository(connection).findAll()).stream()
                            .filter(this::isCustodian)
                            .filter(any -> any.book()
                                    .bankAccount()
                                    .map(BankParty::number)
                                    .equals(Optional.of(statement.account())))
                            .findFirst()
                            .orElseThrow(() -> new NotPermitted("statement.account", Map.of()));
            reconcile(declared, reconciler -> reconciler.importStatement(statement, fileHash));
            return Optional.empty();
        } catch (NotPermitted refusal) {
            return Optional.of(refusal);
        }
    }

    synchronized void matchEntries(Declared declared) {
        for (Entry untried : context.transactions().run(connection -> findUntried(connection, declared))) {
            try {
                reconcile(
                        declared,
                        reconciler -> reconciler
                                .entries()
                                .lock(untried.id())
                                .flatMap(entry -> reconciler.match(entry, context.keys()))
                                .ifPresent(problem -> reconciler.entries().setProblem(untried.id(), problem)));
            } catch (NotPermitted | InvalidInput | EngineException.Failed failure) {
                LOG.warn("Case {} was paid, but its next step failed: {}", untried.caseNumber(), failure.code());
                reconcile(
                        declared,
                        reconciler ->
                                reconciler.entries().setProblem(untried.id(), PaymentService.Problem.CASE_FAILED));
            }
        }
    }

    private void reconcile(Declared declared, Consumer<Reconciler> change) {
        UUID record = UUID.randomUUID();
        CommandIdContext.runWith(
                record,
                () -> context.transactions().runWithRetry(connection -> {
                    change.accept(new Reconciler(
                            connection,
                            declared,
                            RecordId.format(record),
                            context.clock().instant()));
                    return record;
                }));
    }

    private void report(String subject, String code, Map<String, Object> details) {
        if (problems.stream()
                .noneMatch(
                        known -> known.subject().equals(subject) && known.code().equals(code))) {
            LOG.warn("Bank exchange: {} {} {}", code, subject, details);
            problems.addFirst(new BankProblem(context.clock().instant(), subject, code, details));
            if (problems.size() > MAX_PROBLEMS) {
                problems.removeLast();
            }
        }
    }
}
