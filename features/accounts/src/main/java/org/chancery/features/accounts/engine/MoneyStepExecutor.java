package org.chancery.features.accounts.engine;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.spi.cases.CaseStaff;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookApprovalService.HoldReason;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.BookService.Transfer;
import org.chancery.features.accounts.PaymentService;
import org.chancery.features.accounts.bank.BankCharacterSet;
import org.chancery.features.accounts.bank.BankParty;
import org.chancery.features.accounts.bank.CreditorReference;
import org.chancery.features.accounts.engine.BookRepository.Declared;
import org.chancery.features.accounts.engine.StepRepository.Step;
import org.chancery.features.registers.engine.RegisterReader;

/**
 * Runs one {@link MoneyTask} in its case's transaction. Unless it only reads, it records exactly one event. A
 * refusal {@code money.CODE} or {@code money.CODE-DETAIL} becomes the BPMN error {@code CODE}.
 */
final class MoneyStepExecutor {

    private static final String REFUSAL = "money.";

    private final MoneyTask task;
    private final ServiceTaskContext context;
    private final StepRepository steps;
    private final String name;

    MoneyStepExecutor(MoneyTask task, ServiceTaskContext context) {
        this.task = task;
        this.context = context;
        this.steps = new StepRepository(context.connection(), context.caseNumber());
        this.name =
                context.processKey() + "/" + task.find(MoneyTask.EARLIER_STEP).orElseGet(context::elementId);
    }

    void execute() {
        if (!context.shard().isMain()) {
            throw new NotPermitted("book.other-shard", Map.of());
        }
        try {
            switch (task.operation()) {
                case TRANSFER, RESERVE -> transferOrReserve();
                case SETTLE -> settle(earlier(StepRepository.State.RESERVED));
                case VOID -> voidReservation(earlier(StepRepository.State.RESERVED));
                case REVERSE -> reverse(earlier(StepRepository.State.POSTED));
                case FREEZE -> setFrozen(true);
                case UNFREEZE -> setFrozen(false);
                case BALANCE -> readBalance();
                case COLLECT -> collect();
                case PAYER -> readPayer();
                case PAY -> pay();
                case REFUND -> refund(earlier(StepRepository.State.RECEIVED));
            }
        } catch (NotPermitted refusal) {
            if (!refusal.code().startsWith(REFUSAL)) {
                throw refusal;
            }
            String error = refusal.code().substring(REFUSAL.length()).split("-")[0];
            context.transitions()
                    .add(context.transitions().newTransition("transfer-refused").with("reason", error));
            throw context.error(error, refusal);
        }
    }

    private void transferOrReserve() {
        Declared declared = ownBook();
        Movement movement =
                readMovement(declared.book(), account(declared, MoneyTask.FROM), account(declared, MoneyTask.TO));
        if (steps.lock(name)
                .filter(step -> step.state() == StepRepository.State.RESERVED)
                .isPresent()) {
            throw new NotPermitted("money.taken", Map.of());
        }
        boolean reserves = task.operation() == MoneyOperation.RESERVE;
        if (!reserves) {
            requireApprovedCredit(declared, movement.to());
        }
        Bookkeeper keeper = open(declared, movement.from(), movement.to());
        Map<String, Object> members = reserves
                ? keeper.toPublic(movement, keeper.reserve(movement))
                : keeper.toPublic(keeper.post(BookService.Kind.STEP, movement, context.now()));
        steps.save(new Step(
                name,
                declared.book().name(),
                reserves ? StepRepository.State.RESERVED : StepRepository.State.POSTED,
                movement,
                ""));
        finish(keeper, reserves ? "transfer-reserved" : "transfer-posted", members);
        task.find(MoneyTask.FLAGGED_IN)
                .ifPresent(variable -> context.setVariable(variable, members.containsKey("flagged")));
    }

    /**
     * Refuses to put money where it can be withdrawn on one person's word. Only a process and a book that both have the
     * format of release 1.0.0 are exempt, because a transfer cannot wait; the payments of such a pack are held instead.
     */
    private void requireApprovedCredit(Declared declared, String account) {
        if (!declared.book().isWithdrawable(account)
                || hasFirstFormat(context.definitionId())
                        && hasFirstFormat(new BookRepository(context.connection()).definitionId(declared))) {
            return;
        }
        CaseStaff staff = context.staff();
        boolean exempt = isExempt()
                && !hasFirstFormat(context.definitionId())
                && (staff.operators().isEmpty() || steps.lock(name).isEmpty());
        if (!exempt && !staff.approvedByTwo()) {
            throw new NotPermitted("money.invalid-approval", Map.of());
        }
    }

    /** An amount counts as computed only in the service's own cases, because a caller could pass it any inputs. */
    private boolean isExempt() {
        return task.exception()
                .filter(declared -> declared == MoneyTask.TO_PAYER
                        || EngineTransaction.of(context.connection())
                                .cases()
                                .findByNumber(context.caseNumber())
                                .orElseThrow()
                                .service()
                                .equals(context.processKey()))
                .isPresent();
    }

    private boolean hasFirstFormat(String definitionId) {
        return EngineTransaction.of(context.connection()).findPackFormat(definitionId) == PackManifest.FIRST_FORMAT;
    }

    private void settle(Step reserved) {
        requireApprovedCredit(
                new BookRepository(context.connection()).find(reserved.book()).orElseThrow(),
                reserved.movement().to());
        Bookkeeper keeper = open(reserved);
        Movement movement = task.find(MoneyTask.PART)
                .map(variable ->
                        reserved.movement().withAmount(Movement.requireAmount(keeper.book(), context.read(variable))))
                .orElse(reserved.movement());
        if (movement.amount() > reserved.movement().amount()) {
            throw new NotPermitted("money.invalid-settlement", Map.of());
        }
        keeper.release(reserved.movement());
        Transfer transfer = keeper.post(BookService.Kind.STEP, movement, context.now());
        steps.save(new Step(name, reserved.book(), StepRepository.State.POSTED, movement, ""));
        finish(keeper, "transfer-settled", keeper.toPublic(transfer));
    }

    private void voidReservation(Step reserved) {
        Bookkeeper keeper = open(reserved);
        keeper.release(reserved.movement());
        steps.save(reserved.withState(StepRepository.State.UNDONE));
        finish(keeper, "transfer-voided", keeper.toPublic(reserved.movement(), false));
    }

    private void reverse(Step posted) {
        Bookkeeper keeper = open(posted);
        Movement movement = posted.movement();
        Transfer transfer =
                keeper.post(BookService.Kind.REVERSAL, movement.between(movement.to(), movement.from()), context.now());
        steps.save(posted.withState(StepRepository.State.UNDONE));
        finish(keeper, "transfer-reversed", keeper.toPublic(transfer));
    }

    private void setFrozen(boolean frozen) {
        Declared declared = ownBook();
        String account = account(declared, MoneyTask.ACCOUNT);
        Bookkeeper keeper = open(declared, account);
        keeper.setFrozen(account, frozen);
        finish(keeper, frozen ? "account-frozen" : "account-unfrozen", Map.of("account", keeper.toPublic(account)));
    }

    /** Locks the account, so that a step in the same record can rely on the result. */
    private void readBalance() {
        Declared declared = ownBook();
        String account = account(declared, MoneyTask.ACCOUNT);
        context.setVariable(
                task.find(MoneyTask.BALANCE_IN).orElseThrow(),
                declared.book()
                        .toDecimal(open(declared, account).balance(account).available()));
    }

    private void collect() {
        Declared declared = ownBook();
        Movement movement = readMovement(declared.book(), Book.SUSPENSE, account(declared, MoneyTask.TO));
        Bookkeeper keeper = open(declared);
        Set<String> subjects = Stream.concat(task.values(MoneyTask.PAYER), Stream.of("applicant"))
                .map(variable -> context.readPersonal(variable).subjects())
                .filter(found -> !found.isEmpty()) // an empty field belongs to nobody
                .findFirst()
                .orElseThrow();
        String reference = CreditorReference.random();
        insertPayment(keeper, reference, PaymentService.Kind.REQUEST, movement, String.join("\n", subjects));
        Map<String, Object> members = keeper.toPublic(movement, false);
        members.put("payment", reference);
        finish(keeper, "payment-requested", members);
    }

    /** The name is null unless the payment has arrived, and the bank has named one account as its payer. */
    private void readPayer() {
        String stored = steps.lock(name).map(Step::payer).orElse("");
        context.setPersonalVariable(
                task.find(MoneyTask.PAYER_NAME_IN).orElseThrow(),
                StoredParty.decrypt(context.keys(), stored)
                        .map(payer -> new PersonalValue(payer.party().name(), StoredParty.subjectsOf(stored), Set.of()))
                        .orElseGet(() -> new PersonalValue(
                                null, context.readPersonal("applicant").subjects(), Set.of())));
    }

    private void pay() {
        Declared declared = ownBook();
        Movement movement = readMovement(declared.book(), account(declared, MoneyTask.FROM), Book.TRANSIT);
        Book book = declared.book();
        boolean registered = task.find(MoneyTask.PAYEE_REGISTER).isPresent();
        RegisterReader.Payee found = registered ? findRegisteredPayee() : readTypedPayee();
        BankParty entered = BankParty.parse(found.name(), found.account(), found.bank());
        if (!entered.isValid() || entered.hasWrongIban() || registered && !entered.identifiesBank()) {
            throw new NotPermitted("money.invalid-payee", Map.of());
        }
        BankParty payee = book.characterSet()
                .convert(entered)
                .orElseThrow(() -> new NotPermitted("money.invalid-characters", Map.of()));
        // Witnesses recompute the commitment to a public payee, unless the engine has changed or added anything.
        boolean published = !registered
                && book.characterSet() == BankCharacterSet.UNICODE
                && task.find(MoneyTask.PAYEE_BANK).isEmpty()
                && task.values(MoneyTask.PAYEE_NAME, MoneyTask.PAYEE_ACCOUNT).allMatch(context::isCheckedFact);
        if (published && !payee.number().equals(found.account().replace(" ", ""))) {
            throw new NotPermitted("money.invalid-payee", Map.of());
        }
        StoredParty stored = published ? new StoredParty(payee, "") : StoredParty.salted(payee);
        Optional<BookChange.HeldOrder> hold = findHold(payee);
        order(open(declared, movement.from()), movement, stored.commitment(), stored.encrypt(found.subjects()), hold);
    }

    private RegisterReader.Payee findRegisteredPayee() {
        return new RegisterReader(context.connection())
                .findPayee(
                        task.find(MoneyTask.PAYEE_REGISTER).orElseThrow(),
                        toText(context.read(task.find(MoneyTask.PAYEE_KEY).orElseThrow())),
                        context.processKey(),
                        LocalDate.ofInstant(context.now(), context.config().zone()))
                .orElseThrow(() -> new NotPermitted("money.invalid-unregistered", Map.of()));
    }

    private RegisterReader.Payee readTypedPayee() {
        Set<String> subjects = new HashSet<>();
        Function<Property, String> text = property -> {
            Object value = task.find(property).map(context::readProtected).orElse(null);
            if (value instanceof PersonalValue personal) {
                subjects.addAll(personal.subjects());
                return toText(personal.value());
            }
            return toText(value);
        };
        return new RegisterReader.Payee(
                text.apply(MoneyTask.PAYEE_NAME),
                text.apply(MoneyTask.PAYEE_ACCOUNT),
                text.apply(MoneyTask.PAYEE_BANK),
                subjects);
    }

    /** Decides from what has really happened in the case, and not from its model, whether the order must wait. */
    private Optional<BookChange.HeldOrder> findHold(BankParty payee) {
        CaseStaff staff = context.staff();
        boolean exempt = isExempt();
        Set<String> excluded = new HashSet<>(staff.operators());
        excluded.addAll(staff.clerks());
        HoldReason reason;
        if (hasFirstFormat(context.definitionId())) {
            reason = HoldReason.OLD_FORMAT;
        } else if (!exempt && hasPaid(payee)) {
            reason = HoldReason.REPEATED;
        } else if (!exempt && !staff.approvedByTwo()) {
            reason = HoldReason.NOT_APPROVED;
        } else if (!staff.operators().isEmpty()) {
            reason = HoldReason.INTERVENTION;
            if (staff.approvedByTwo()) {
                excluded.removeAll(staff.clerks()); // an office with only these two clerks must be able to go on
            }
        } else {
            return Optional.empty();
        }
        boolean vouched = !staff.clerks().isEmpty() || task.operation() == MoneyOperation.REFUND;
        return Optional.of(new BookChange.HeldOrder(reason, excluded, vouched));
    }

    private boolean hasPaid(BankParty payee) {
        return new PaymentRepository(context.connection())
                .findByCase(context.caseNumber()).stream()
                        .filter(row -> row.kind() == PaymentService.Kind.ORDER
                                && row.step().equals(context.processKey() + "/" + context.elementId()))
                        .anyMatch(row -> StoredParty.decrypt(context.keys(), row.party())
                                .map(earlier -> earlier.party().number().equals(payee.number()))
                                .orElse(true));
    }

    /**
     * If the payer is not known, the order has no payee, and the next exchange with the bank holds it for the clerks.
     */
    private void refund(Step received) {
        Optional<StoredParty> payer = StoredParty.decrypt(context.keys(), received.payer());
        Movement movement = received.movement().between(received.movement().to(), Book.TRANSIT);
        Optional<BookChange.HeldOrder> hold = payer.map(StoredParty::party).flatMap(this::findHold);
        order(open(received), movement, payer.map(StoredParty::commitment).orElse(""), received.payer(), hold);
        steps.save(received.withState(StepRepository.State.UNDONE));
    }

    private void order(
            Bookkeeper keeper,
            Movement movement,
            String commitment,
            String encrypted,
            Optional<BookChange.HeldOrder> hold) {
        Map<String, Object> members = keeper.toPublic(keeper.post(BookService.Kind.STEP, movement, context.now()));
        String id = UUID.randomUUID().toString().replace("-", "");
        boolean refund = task.operation() == MoneyOperation.REFUND;
        insertPayment(keeper, id, refund ? PaymentService.Kind.REFUND : PaymentService.Kind.ORDER, movement, encrypted);
        hold.ifPresent(held -> {
            new PaymentRepository(context.connection()).setState(id, PaymentService.State.HELD);
            new BookProposalRepository(context.connection(), keeper.book().name())
                    .insert(new BookProposalRepository.Pending(id, "", held, context.now()));
            members.put("held", held.reason().name());
        });
        members.putAll(Map.of(
                "payment",
                id,
                "payee",
                commitment,
                "currency",
                keeper.book().currency(),
                "bankAccount",
                keeper.book().bankAccount().orElseThrow().number()));
        finish(keeper, "payment-ordered", members);
    }

    private void insertPayment(
            Bookkeeper keeper, String id, PaymentService.Kind kind, Movement movement, String party) {
        boolean request = kind == PaymentService.Kind.REQUEST;
        new PaymentRepository(context.connection())
                .insert(new PaymentRepository.Row(
                        id,
                        keeper.book().name(),
                        kind,
                        request ? PaymentService.State.REQUESTED : PaymentService.State.ORDERED,
                        context.caseNumber(),
                        context.processKey() + "/" + context.elementId(),
                        request ? context.executionId() : "",
                        request ? movement.to() : movement.from(),
                        movement.amount(),
                        movement.purpose(),
                        party,
                        context.now()));
    }

    /** Checks the task again, because a later version of the book may no longer fit the case's model. */
    private Declared ownBook() {
        String book = task.find(MoneyTask.BOOK).orElseThrow();
        return new BookRepository(context.connection())
                .find(book)
                .filter(declared -> BookDeployer.findProblems(declared, context.processKey(), task)
                        .isEmpty())
                .orElseThrow(() -> new NotPermitted("book.no-right", Map.of("book", book)));
    }

    private Step earlier(StepRepository.State state) {
        return steps.lock(name)
                .filter(step -> step.state() == state)
                .orElseThrow(() -> new NotPermitted("money.absent", Map.of()));
    }

    private Bookkeeper open(Step step) {
        return open(
                new BookRepository(context.connection()).find(step.book()).orElseThrow(),
                step.movement().from(),
                step.movement().to());
    }

    private Bookkeeper open(Declared declared, String... accounts) {
        return new Bookkeeper(
                context.connection(),
                declared,
                List.of(accounts),
                Optional.of(context.caseNumber()),
                context.processKey());
    }

    private String account(Declared declared, Property property) {
        String[] parts = task.find(property).orElseThrow().split(":");
        if (declared.book().isPerCase(parts[0])) {
            return parts[0] + ":" + context.caseNumber();
        }
        return Movement.requireAccount(
                declared.book(), parts.length == 1 ? parts[0] : parts[0] + ":" + toText(context.read(parts[1])));
    }

    private Movement readMovement(Book book, String from, String to) {
        task.find(MoneyTask.CURRENCY).ifPresent(variable -> Movement.requireCurrency(book, context.read(variable)));
        return new Movement(
                from,
                to,
                Movement.requireAmount(
                        book, context.read(task.find(MoneyTask.AMOUNT).orElseThrow())),
                toText(task.find(MoneyTask.PURPOSE).map(context::read).orElse(null)),
                toText(task.find(MoneyTask.REFERENCE).map(context::read).orElse(null)));
    }

    private static String toText(Object value) {
        return value == null ? "" : CaseValues.toText(value).strip();
    }

    private void finish(Bookkeeper keeper, String type, Map<String, Object> members) {
        keeper.save("");
        BusinessTransition event = context.transitions()
                .newTransition(type)
                .with("book", keeper.book().name());
        members.forEach(event::with);
        if (type.equals("payment-ordered")) {
            context.transitions().add(event.withFindingKey());
            keeper.publishTransfers();
        } else {
            context.transitions().add(keeper.book().published() && members.containsKey("id") ? event.publish() : event);
        }
    }
}
