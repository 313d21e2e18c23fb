package org.chancery.features.accounts.engine;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.api.task.FieldAnnotation;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RecordedStep;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.form.LookupExtension;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookApprovalService;
import org.chancery.features.accounts.BookService;
import org.chancery.features.accounts.PaymentService;
import org.chancery.features.accounts.SimulatedBankService;
import org.chancery.features.accounts.bank.SimulatedBank;
import org.chancery.features.accounts.conformance.BookConformance;
import org.chancery.features.registers.BalanceExtension;

/** Connects books and payments to the engine. */
public final class AccountsModule
        implements ServiceExtension,
                RowRuleExtension,
                DeploymentExtension,
                TemplateExtension,
                CaseExtension,
                ScenarioExtension,
                BalanceExtension,
                LookupExtension {

    @Override
    public String id() {
        return "accounts";
    }

    @Override
    public Set<String> requiredFeatures() {
        return Set.of("registers");
    }

    @Override
    public List<Balance> findBalances(Connection connection, String register, String key) {
        return new BookRepository(connection)
                .findAll().stream()
                        .map(BookRepository.Declared::book)
                        .flatMap(book -> book.types().entrySet().stream()
                                .filter(type -> type.getValue().holderAccess()
                                        && type.getValue().register().equals(Optional.of(register)))
                                .map(type -> new BalanceRepository(connection, book).account(type.getKey() + ":" + key))
                                .map(account -> new Balance(account.balance(), book.currency())))
                        .toList();
    }

    /** An account is only shown, and no field takes its value from a book. */
    @Override
    public boolean contains(Connection main, String source, String key) {
        return false;
    }

    @Override
    public Optional<FieldAnnotation.Entry> describe(Connection main, String process, String source, String key) {
        return ShownAccount.parse(source).flatMap(shown -> shown.describe(main, process, key));
    }

    @Override
    public void register(ModuleContext c) {
        c.services().register(BookService.class, new DefaultBookService(c));
        BankExchange exchange = new BankExchange(c);
        c.services().register(PaymentService.class, new DefaultPaymentService(c, exchange));
        c.services().register(BookApprovalService.class, new DefaultBookApprovalService(c, exchange));
        c.leaderTasks().add(() -> {
            if (c.ledger().memberScope().isShared()) {
                exchange.matchEntries();
            }
        });
        if (c.isSandbox()) {
            SimulatedBank bank = new SimulatedBank(c.clock(), order -> true, Optional.empty());
            c.services().register(SimulatedBankService.class, () -> bank);
        }
    }

    @Override
    public Set<String> declarationSuffixes() {
        return Set.of(Book.SUFFIX);
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        return new BookDeployer(connection, pack).check();
    }

    @Override
    public List<Finding> checkNewerRules(Connection connection, Pack pack) {
        BookDeployer books = new BookDeployer(connection, pack);
        return Stream.concat(new PayoutRule(pack, books::find).check().stream(), books.findLatePublications())
                .toList();
    }

    @Override
    public List<Finding> findPublications(Connection connection, Pack pack) {
        return new BookDeployer(connection, pack).findPublications();
    }

    @Override
    public Optional<StoreAccess> findStoreAccess(Connection connection, Pack pack, TemplateTask task) {
        return task instanceof MoneyTask step
                ? new BookDeployer(connection, pack)
                        .findBook(step)
                        .map(book -> new StoreAccess(book.name(), book.published(), step.recordedInputs()))
                : Optional.empty();
    }

    @Override
    public List<Finding> findExceptions(Connection connection, Pack pack) {
        return Stream.concat(
                        PayoutRule.findExceptions(pack).stream(),
                        new BookDeployer(connection, pack).findExampleAccounts())
                .toList();
    }

    @Override
    public void onDeployed(Connection connection, Pack pack) {
        new BookDeployer(connection, pack).deploy();
    }

    @Override
    public void loadDemoData(EngineServices services, String file, String content) {
        if (file.endsWith(DemoTransferLoader.SUFFIX)) {
            new DemoTransferLoader(services).load(file, content);
        }
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return MoneyTask.TEMPLATES;
    }

    @Override
    public void onCaseEnded(Connection connection, CaseEntity ended, EndedProcess instance) {
        new CaseCloser(connection, ended).close();
    }

    @Override
    public List<Suggestion> suggest(ScenarioContext scenario) {
        return AccountSentences.suggest(scenario);
    }

    @Override
    public List<Sentence> sentences() {
        return AccountSentences.ALL;
    }

    @Override
    public Set<String> caseEventTypes() {
        return new BookConformance().nonFlowTransitions();
    }

    @Override
    public List<String> messageBundles() {
        return List.of(
                "org.chancery.features.accounts.messages",
                "org.chancery.features.accounts.screens",
                "org.chancery.features.accounts.books");
    }

    @Override
    public void checkRows(RecordedRows record) throws InvalidRecordException {
        new BookRowRule(record).check();
    }

    @Override
    public Map<String, Function<RecordedStep, Optional<String>>> personalDataChecks() {
        return Map.of("payment-ordered", PayeeCheck::findDeviation);
    }
}
