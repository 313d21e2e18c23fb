package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.BookService.Transfer;
import org.chancery.features.accounts.PaymentService;
import org.chancery.features.accounts.engine.BookRepository.Declared;
import org.chancery.features.accounts.engine.StepRepository.Step;

/** Leaves no money behind when a case ends: voids its open reservations, and moves what its own accounts hold to suspense. */
record CaseCloser(Connection connection, CaseEntity ended) {

    void close() {
        StepRepository repository = new StepRepository(connection, ended.number());
        List<Step> steps = repository.findAll();
        steps.stream()
                .collect(Collectors.groupingBy(Step::book, TreeMap::new, Collectors.toList()))
                .forEach(this::close);
        if (!steps.isEmpty()) {
            repository.deleteAll();
        }
    }

    private void close(String book, List<Step> steps) {
        Declared declared = new BookRepository(connection).find(book).orElseThrow();
        List<Step> reserved = steps.stream()
                .filter(step -> step.state() == StepRepository.State.RESERVED)
                .toList();
        List<String> own = declared.book().types().keySet().stream()
                .filter(declared.book()::isPerCase)
                .map(type -> type + ":" + ended.number())
                .toList();
        List<String> accounts = Stream.concat(
                        own.stream(),
                        reserved.stream().map(step -> step.movement().from()))
                .toList();
        Bookkeeper keeper = new Bookkeeper(connection, declared, accounts, Optional.of(ended.number()), "");
        for (Step step : reserved) {
            keeper.release(step.movement());
            record("reservation-lapsed", book, Map.of("step", step.name()));
        }
        Instant now = EngineTransaction.now();
        for (String account : own) {
            long left = keeper.balance(account).available();
            if (left > 0) {
                Transfer swept = keeper.post(BookService.Kind.BANK, new Movement(account, Book.SUSPENSE, left), now);
                new BankEntryRepository(connection, book)
                        .insert(new BankEntryRepository.Entry(
                                swept.id(),
                                left,
                                "",
                                "",
                                ended.number(),
                                "",
                                Optional.of(PaymentService.Problem.LEFT_IN_CASE),
                                now));
                record("balance-swept", book, keeper.toPublic(swept));
            }
        }
        keeper.save("");
    }

    private void record(String type, String book, Map<String, Object> members) {
        CaseEventRecorder events = new CaseEventRecorder(connection, ended.rootId());
        BusinessTransition event = events.newTransition(type).with("book", book);
        members.forEach(event::with);
        events.add(event);
    }
}
