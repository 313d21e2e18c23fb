package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.engine.BookRepository.Declared;
import org.chancery.ledger.Ledger;

/** Implements {@link BookService} on the main shard. */
record DefaultBookService(ModuleContext context) implements BookService {

    private static final Pattern ID = Pattern.compile("[\\w.-]{1,40}");

    /** The skew of another system's clock. */
    private static final Duration MAX_AHEAD = Duration.ofMinutes(10);

    @Override
    public List<DeployedBook> list(Actor actor) {
        return context.transactions()
                .run(connection -> new BookRepository(connection)
                        .findAll().stream()
                                .filter(declared -> canRead(actor, declared))
                                .map(declared -> describe(connection, actor, declared))
                                .toList());
    }

    @Override
    public DeployedBook get(Actor actor, String book) {
        return read(actor, book, (connection, declared) -> describe(connection, actor, declared));
    }

    private static DeployedBook describe(Connection connection, Actor actor, Declared declared) {
        return new DeployedBook(
                declared.book(), new BookRepository(connection).definitionId(declared), declared.isStaff(actor));
    }

    @Override
    public List<Account> accounts(Actor actor, String book, String type, String after) {
        return read(
                actor,
                book,
                (connection, declared) -> new BalanceRepository(connection, declared.book()).findByType(type, after));
    }

    @Override
    public Account account(Actor actor, String book, String account) {
        return read(
                actor,
                book,
                (connection, declared) -> new BalanceRepository(connection, declared.book()).account(account));
    }

    @Override
    public List<Transfer> statement(Actor actor, String book, String account, String before, int limit) {
        int rows = Math.clamp(limit, 1, MAX_BATCH);
        return readTransfers(
                actor,
                book,
                transfers -> Stream.of(TransferRepository.Side.values())
                        .flatMap(side -> transfers.findByAccount(side, account, "", before, rows).stream())
                        .sorted(Comparator.comparing(Transfer::position).reversed())
                        .limit(rows)
                        .toList());
    }

    @Override
    public List<Transfer> journal(Actor actor, String book, String after) {
        return readTransfers(actor, book, transfers -> transfers.findAfter(after, MAX_BATCH));
    }

    @Override
    public List<Transfer> latest(Actor actor, String book, int limit) {
        return readTransfers(actor, book, transfers -> transfers.findLatest(Math.clamp(limit, 1, MAX_BATCH)));
    }

    @Override
    public List<Flow> flows(Actor actor, String book, String account) {
        return read(
                actor,
                book,
                (connection, declared) -> Stream.of(TransferRepository.Side.TO, TransferRepository.Side.FROM)
                        .flatMap(side ->
                                new TransferRepository(connection, declared.book()).findFlows(side, account).stream())
                        .toList());
    }

    @Override
    public Transfer transfer(Actor actor, String book, String id) {
        return readTransfers(actor, book, transfers -> List.of(require(transfers, id)))
                .getFirst();
    }

    @Override
    public long leaf(Actor actor, String book, String id) {
        return read(actor, book, (connection, declared) -> {
            TransferRepository transfers = new TransferRepository(connection, declared.book());
            return require(transfers, id)
                    .caseNumber()
                    .map(number -> findLeavesUntil(connection, context.ledger(), number, "id", id)
                            .getLast())
                    .orElseGet(() -> context.ledger()
                            .find(RecordId.parse(transfers.findRecord(id)))
                            .orElseThrow()
                            .index());
        });
    }

    /** Returns the case's records up to the last one with an event that has this member. */
    static List<Long> findLeavesUntil(
            Connection connection, Ledger ledger, String caseNumber, String member, String value) {
        return EngineTransaction.of(connection).leaves().findByCase(caseNumber).reversed().stream()
                .dropWhile(leaf -> new ParsedRecord(ledger.leaf(leaf))
                        .transitions().stream()
                                .noneMatch(event -> event.text(member).equals(value)))
                .toList()
                .reversed();
    }

    private static Transfer require(TransferRepository transfers, String id) {
        return transfers.find(id).orElseThrow(() -> new NotFound("transfer", id));
    }

    private List<Transfer> readTransfers(Actor actor, String book, Function<TransferRepository, List<Transfer>> query) {
        return read(
                actor,
                book,
                (connection, declared) -> query.apply(new TransferRepository(connection, declared.book())).stream()
                        .map(transfer -> declared.isStaff(actor) ? transfer : withoutCase(transfer))
                        .toList());
    }

    private static Transfer withoutCase(Transfer it) {
        return new Transfer(
                it.id(),
                it.position(),
                it.at(),
                it.kind(),
                it.from(),
                it.to(),
                it.amount(),
                it.purpose(),
                it.reference(),
                it.flagged(),
                Optional.empty());
    }

    private <T> T read(Actor actor, String book, BiFunction<Connection, Declared, T> query) {
        return context.transactions()
                .run(connection -> query.apply(
                        connection,
                        new BookRepository(connection).require(book, declared -> canRead(actor, declared))));
    }

    private static boolean canRead(Actor actor, Declared declared) {
        return declared.book().published() || declared.isStaff(actor);
    }

    @Override
    public void importTransfers(Actor actor, String book, List<Posting> postings) {
        if (postings.isEmpty() || postings.size() > MAX_BATCH) {
            throw new NotPermitted("book.batch-size", Map.of("max", MAX_BATCH));
        }
        context.transactions().executeWithId(actor, (connection, record) -> {
            Declared declared = new BookRepository(connection)
                    .require(book, found -> canRead(actor, found) || isWorker(actor, found));
            if (!declared.isCustodian(actor) && !isWorker(actor, declared)) {
                throw new NotPermitted("book.custodian-only", Map.of("book", book));
            }
            Bookkeeper keeper = new Bookkeeper(
                    connection,
                    declared,
                    postings.stream()
                            .flatMap(posting -> Stream.of(posting.from(), posting.to()))
                            .toList(),
                    Optional.empty(),
                    "");
            TransferRepository transfers = new TransferRepository(connection, declared.book());
            Set<String> ids = new HashSet<>();
            List<Map<String, Object>> posted = new ArrayList<>();
            for (int index = 0; index < postings.size(); index++) {
                Posting posting = postings.get(index);
                try {
                    if (!ID.matcher(posting.id()).matches() || !ids.add(posting.id())) {
                        throw new NotPermitted("book.import-id", Map.of());
                    }
                    post(keeper, posting, transfers.find(posting.id()))
                            .map(keeper::toPublic)
                            .ifPresent(posted::add);
                } catch (NotPermitted refusal) {
                    throw new InvalidInput(String.valueOf(index), refusal.code(), refusal.details());
                }
            }
            keeper.save(record);
            if (!posted.isEmpty()) {
                CaseEventRecorder.annotate(
                        connection,
                        new BusinessTransition(
                                        "transfers-imported", context.clock().instant())
                                .with("book", book)
                                .with("transfers", posted));
            }
        });
    }

    private static boolean isWorker(Actor actor, Declared declared) {
        return actor.groups().contains(declared.book().custodian() + "-worker");
    }

    /** Returns empty if the same transfer was imported before. */
    private Optional<Transfer> post(Bookkeeper keeper, Posting posting, Optional<Transfer> existing) {
        Book book = keeper.book();
        Movement.requireCurrency(book, posting.currency());
        Movement movement = new Movement(
                Movement.requireAccount(book, posting.from()),
                Movement.requireAccount(book, posting.to()),
                Movement.requireAmount(book, posting.amount()),
                posting.purpose(),
                posting.reference());
        if (existing.isPresent()) {
            Transfer before = existing.get();
            if (!movement.equals(new Movement(
                    before.from(),
                    before.to(),
                    before.amount().unscaledValue().longValue(),
                    before.purpose(),
                    before.reference()))) {
                throw new NotPermitted("book.import-id", Map.of());
            }
            return Optional.empty();
        }
        String route = Book.typeOf(posting.from()) + " > " + Book.typeOf(posting.to());
        if (!book.imports().contains(route)) {
            throw new NotPermitted("book.import-route", Map.of("route", route));
        }
        Instant now = context.clock().instant();
        Instant at = posting.at().orElse(now);
        if (at.isBefore(Instant.EPOCH) || at.isAfter(now.plus(MAX_AHEAD))) {
            throw new NotPermitted("book.import-time", Map.of());
        }
        return Optional.of(keeper.post(posting.id(), Kind.IMPORT, movement, at.truncatedTo(ChronoUnit.MILLIS)));
    }
}
