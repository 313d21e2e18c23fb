package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.api.printing.DocumentContent;
import org.chancery.engine.api.task.FieldAnnotation;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.cases.CaseTable;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.form.LookupExtension;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.model.DeploymentExtension.Pack;
import org.chancery.engine.spi.module.CompanyExtension;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.QualificationExtension;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.registers.EntryErasureService;
import org.chancery.features.registers.HoldingService;
import org.chancery.features.registers.IssuedDocumentService;
import org.chancery.features.registers.RegisterAccessService;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterLoadService;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.StateProofService;
import org.chancery.features.registers.conformance.RegisterConformance;

/** Connects registers to the engine. */
public final class RegistersModule
        implements ServiceExtension,
                RowRuleExtension,
                DeploymentExtension,
                TemplateExtension,
                CaseExtension,
                ScenarioExtension,
                LookupExtension,
                CompanyExtension,
                QualificationExtension {

    /** The document whose {@code validUntil} and {@code suspendedIf} apply to a certificate. */
    private static final String CERTIFICATE = "certificate";

    @Override
    public String id() {
        return "registers";
    }

    @Override
    public void register(ModuleContext c) {
        StateMap map = new StateMap(
                c.config().stateDirectory().map(directory -> directory.resolve("state-map.mv.db")),
                c.ledger(),
                c.transactions(),
                c.clock());
        DefaultRegisterLoadService loads = new DefaultRegisterLoadService(c);
        c.services().register(RegisterService.class, new DefaultRegisterService(c, map, new NoticeAttachmentFinder(c)));
        c.services()
                .register(
                        StateProofService.class,
                        (register, keys) -> map.proveAll(register, false, keys)
                                .map(proofs -> new StateProofService.Proofs(
                                        proofs.stream()
                                                .map(proof -> proof.value().isPresent())
                                                .toList(),
                                        proofs.stream()
                                                .map(StateMap.Proof::proof)
                                                .toList(),
                                        c.ledger()
                                                .receipt(proofs.getFirst().rootLeaf())
                                                .text())));
        c.services().register(RegisterLoadService.class, loads);
        c.services().register(HoldingService.class, new DefaultHoldingService(c));
        c.services().register(IssuedDocumentService.class, new DefaultIssuedDocumentService(c));
        c.services().register(EntryErasureService.class, new DefaultEntryErasureService(c));
        c.services().register(RegisterAccessService.class, new DefaultRegisterAccessService(c));
        c.leaderTasks().addAll(List.of(loads::resume, new DateRuleRunner(c)::run, c.onLeader(map::recordRoots)));
        c.stopActions().addAll(List.of(loads::close, map::close));
    }

    @Override
    public Set<String> declarationSuffixes() {
        return Set.of(RegisterDeclaration.SUFFIX);
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        return new RegisterDeployer(connection, pack).check();
    }

    @Override
    public List<Finding> checkNewerRules(Connection connection, Pack pack) {
        return new RegisterDeployer(connection, pack).checkTwoPersonRule();
    }

    @Override
    public List<Finding> findWarnings(Connection connection, Pack pack) {
        return new RegisterDeployer(connection, pack).findUnstoredAnswers();
    }

    @Override
    public Map<String, Set<String>> findDocumentFields(Connection connection, Pack pack) {
        return new RegisterDeployer(connection, pack).findDocumentFields();
    }

    @Override
    public List<DocumentContent> listDocuments(ScenarioContext scenario) {
        IssuedDocumentService documents = scenario.service(IssuedDocumentService.class);
        return documents.list(scenario.applicant(), scenario.caseNumber()).stream()
                .map(document ->
                        documents.read(scenario.applicant(), document.code()).content())
                .toList();
    }

    @Override
    public List<Finding> findPublications(Connection connection, Pack pack) {
        return new RegisterDeployer(connection, pack).findPublications();
    }

    @Override
    public Optional<StoreAccess> findStoreAccess(Connection connection, Pack pack, TemplateTask task) {
        if (!(task instanceof RegisterTask step)) {
            return Optional.empty();
        }
        return new RegisterDeployer(connection, pack)
                .find(step.register())
                .map(found -> new StoreAccess(
                        step.register(), found.declaration().open(), step.writes() ? step.inputs() : Set.of()));
    }

    @Override
    public boolean allowsPersonalInput(Connection connection, Pack pack, TemplateTask task, String input) {
        return task instanceof RegisterTask step
                && input.equals(step.key())
                && new RegisterDeployer(connection, pack).isPersonal(step.register());
    }

    @Override
    public void onDeployed(Connection connection, Pack pack) {
        new RegisterDeployer(connection, pack).deploy();
    }

    @Override
    public void loadDemoData(EngineServices services, String file, String content) {
        if (file.matches(TemplateProperties.CODE + "\\.csv")) { // other modules' files have a second suffix
            new DemoDataLoader(services).load(file, content);
        }
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return Stream.concat(RegisterTask.TEMPLATES.stream(), Stream.of(FindHoldingsTask.TEMPLATE))
                .toList();
    }

    @Override
    public void onCaseEnded(Connection connection, CaseEntity ended, EndedProcess instance) {
        EntryRepository.releaseAll(connection, ended.number());
    }

    @Override
    public boolean contains(Connection main, String register, String key) {
        LocalDate today = LocalDate.ofInstant(EngineTransaction.now(), EngineTransaction.zone());
        return register.startsWith(HoldingService.LOOKUP)
                || new EntryRepository(main, register)
                        .find(key, today, Optional.empty())
                        .filter(entry -> !entry.closed())
                        .isPresent();
    }

    @Override
    public Optional<FieldAnnotation.Entry> describe(Connection main, String process, String source, String key) {
        return new RegisterReader(main).describe(source.replaceFirst("^" + HoldingService.LOOKUP, ""), key, process);
    }

    /** Asks for each missing right, and has two clerks of the custodian approve it. */
    @Override
    public boolean resolveInSandbox(EngineServices sandbox, Finding finding) {
        if (!finding.code().equals(RegisterDeployer.NO_ACCESS)) {
            return false;
        }
        UnaryOperator<String> detail = name -> finding.details().get(name).toString();
        RegisterAccessService access = sandbox.service(RegisterAccessService.class);
        String grant = access.request(
                new Actor("p-analyst", "office", Set.of(Actor.Role.ANALYST), Set.of()),
                detail.apply("register"),
                detail.apply("name"),
                Set.of(detail.apply("fields").split(", ")),
                "Sandbox");
        access.approve(ScenarioActors.named(detail.apply("department")), grant);
        access.approve(ScenarioActors.named(detail.apply("department") + "#2"), grant);
        return true;
    }

    @Override
    public Optional<Company> findCompany(EngineServices main, String code) {
        return main.service(HoldingService.class).findCompany(code);
    }

    @Override
    public List<String> findRepresented(EngineServices main, String identifier) {
        return main.service(HoldingService.class).findRepresented(identifier);
    }

    /** A loaded version does not count, because two clerks of the custodian could load one for either of them. */
    @Override
    public boolean isCertified(Connection main, String register, String personId, LocalDate day) {
        return new RegisterReader(main)
                .findDeclaration(register)
                .flatMap(declaration -> declaration.document(CERTIFICATE))
                .flatMap(type -> new EntryRepository(main, register)
                        .find(personId, day, Optional.empty())
                        .filter(entry -> !entry.closed()
                                && entry.change() != RegisterService.Change.LOAD
                                && entry.change() != RegisterService.Change.DATE_RULE)
                        .filter(entry -> !entry.suspends(type) && !entry.hasExpired(type, day)))
                .isPresent();
    }

    @Override
    public List<Sentence> sentences() {
        return RegisterSentences.ALL;
    }

    @Override
    public Set<String> caseEventTypes() {
        return RegisterConformance.STEP_EVENTS;
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.registers.messages", "org.chancery.features.registers.screens");
    }

    @Override
    public List<CaseTable> caseTables() {
        return List.of(CaseTable.byNumber("CH_ISSUED_DOCUMENT", "CASE_"));
    }

    /** A step's event shows how often an entry has changed, and so what other cases have done to it. */
    @Override
    public Set<String> witnessOnlyEvents() {
        return Set.of(
                "entry-read",
                "entry-written",
                "entry-refused",
                "entry-held",
                "entry-released",
                "document-issued",
                "state-key");
    }

    @Override
    public void checkRows(RecordedRows record) throws InvalidRecordException {
        new RegisterRowRule(record).check();
    }
}
