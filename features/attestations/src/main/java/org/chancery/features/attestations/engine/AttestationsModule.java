package org.chancery.features.attestations.engine;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.cases.CaseTable;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.form.LookupExtension;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.model.DeploymentExtension.Pack;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.SealExtension;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension.Sentence;
import org.chancery.engine.spi.shard.LocalShard;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.DossierRecordService;
import org.chancery.features.attestations.EndorsementService;
import org.chancery.features.attestations.OfficeService;
import org.chancery.features.attestations.PresentationService;
import org.chancery.features.attestations.SignatureService;
import org.chancery.features.attestations.conformance.AttestationConformance;
import org.chancery.features.attestations.pki.SealStore;
import org.chancery.features.attestations.token.Jwt;
import org.chancery.features.attestations.token.TrustedIssuer;
import org.chancery.ledger.Violation;

/** Connects credentials, signatures and endorsements to the engine. */
public final class AttestationsModule
        implements ServiceExtension,
                RowRuleExtension,
                DeploymentExtension,
                TemplateExtension,
                CaseExtension,
                LookupExtension,
                SealExtension,
                ScenarioExtension {

    private static final List<TaskTemplate> TEMPLATES = List.of(
            VerifyCredentialTask.TEMPLATE,
            PrepareDocumentTask.TEMPLATE,
            CheckSignatureTask.TEMPLATE,
            SealDocumentTask.TEMPLATE,
            EndorseTask.TEMPLATE,
            AwaitEndorsementTask.TEMPLATE);

    @Override
    public String id() {
        return "attestations";
    }

    @Override
    public Set<String> requiredFeatures() {
        return Set.of("registers");
    }

    @Override
    public void register(ModuleContext c) {
        DefaultOfficeService office = new DefaultOfficeService(c.keys(), c.ledger(), c.clock());
        AttestationContext context = new AttestationContext(c);
        Optional<SimulatedIssuers> simulated =
                Optional.of(new SimulatedIssuers(c.clock())).filter(any -> c.isSandbox());
        ForeignStatusLists foreign = new ForeignStatusLists(
                context,
                simulated
                        .<Function<String, Optional<String>>>map(issuers -> issuers::fetch)
                        .orElse(ForeignStatusLists::download));
        OwnStatusLists own = new OwnStatusLists(context);
        DefaultPresentationService presentations = new DefaultPresentationService(context, own, foreign);
        c.services().register(OfficeService.class, office);
        c.services().register(CredentialService.class, new DefaultCredentialService(context, own));
        c.services().register(CredentialWriteService.class, new DefaultCredentialWriteService(context));
        c.services().register(PresentationService.class, presentations);
        c.services().register(StoredCredentialService.class, presentations);
        c.services().register(EndorsementService.class, new DefaultEndorsementService(context));
        c.services().register(SignatureService.class, new DefaultSignatureService(context));
        c.services().register(DossierRecordService.class, new DefaultDossierRecordService(context));
        c.leaderTasks().add(new SealWorker(context));
        if (c.shard().isMain()) {
            c.leaderTasks().addAll(List.of(c.onPortal(presentations::deleteExpired), c.onPortal(foreign::refresh)));
        }
        simulated.ifPresent(issuers -> {
            office.configure(OfficeService.Settings.builtIn(SimulatedIssuers.urlOf(TrustedIssuer.SELF)));
            c.services().register(SimulatedIssuerService.class, issuers);
        });
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        List<Finding> findings = new ArrayList<>();
        pack.tasks()
                .forEach(task -> findProblem(task, pack)
                        .ifPresent(code -> findings.add(new Finding(task.file(), task.element(), code, Map.of()))));
        return findings;
    }

    private static Optional<String> findProblem(Task task, Pack pack) {
        Stream<PrepareDocumentTask> prepared = pack.tasks().stream()
                .map(Task::template)
                .filter(PrepareDocumentTask.class::isInstance)
                .map(PrepareDocumentTask.class::cast);
        return Optional.ofNullable(
                switch (task.template()) {
                    case VerifyCredentialTask any when task.sharded() -> "attestation.main-shard";
                    case AwaitEndorsementTask any when task.sharded() -> "attestation.main-shard";
                    case AwaitEndorsementTask wait
                    when !task.checkedFacts().contains(wait.commitment()) -> "attestation.private-commitment";
                    case AwaitEndorsementTask any when task.multiInstance() -> "attestation.multi-instance";
                    case SealDocumentTask any when task.multiInstance() -> "attestation.multi-instance";
                    case PrepareDocumentTask any when task.multiInstance() -> "attestation.multi-instance";
                    case PrepareDocumentTask prepare
                    when prepare.signers().contains(SignatureService.APPLICANT)
                            && ProcessMetadata.of(pack.files(), task.process())
                                    .filter(process -> process.applicants().allowsCompanies())
                                    .isPresent() -> "attestation.company-signer";
                    case CheckSignatureTask any when task.multiInstance() -> "attestation.multi-instance";
                    case SealDocumentTask seal
                    when prepared.noneMatch(other -> other.document().equals(seal.document())) ->
                        "attestation.unknown-document";
                    case CheckSignatureTask check
                    when prepared.noneMatch(other -> other.document().equals(check.document())
                            && other.signers().contains(check.signer())) -> "attestation.unknown-signer";
                    default -> null;
                });
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return TEMPLATES;
    }

    @Override
    public void onCaseEnded(Connection connection, CaseEntity ended, EndedProcess instance) {
        new PendingStepRepository(connection).deleteByCase(ended.number());
        PresentationRepository.release(connection, ended.number());
    }

    /** The field only says whose credential the user has presented. The step after the form verifies that. */
    @Override
    public boolean contains(Connection main, String source, String key) {
        return source.startsWith(PresentationService.LOOKUP) && key.matches(TemplateProperties.CODE);
    }

    @Override
    public String sign(LocalShard shard, String department, String type, Map<String, ?> claims) {
        return Jwt.sign(seals(shard).require(department), type, claims);
    }

    @Override
    public List<Map<String, Object>> listPublicKeys(LocalShard shard, String department) {
        return seals(shard).departmentKeys(department).stream()
                .map(seal -> Jwt.publicKey(seal).toJSONObject())
                .toList();
    }

    private static SealStore seals(LocalShard shard) {
        return AttestationContext.mainService(shard, OfficeService.class)
                .office()
                .seals();
    }

    @Override
    public List<Sentence> sentences() {
        return AttestationSentences.ALL;
    }

    @Override
    public Set<String> caseEventTypes() {
        return new AttestationConformance().nonFlowTransitions();
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.attestations.messages");
    }

    @Override
    public List<CaseTable> caseTables() {
        return List.of(
                CaseTable.byNumber("CH_PREPARED_DOCUMENT", "CASE_"), CaseTable.byNumber("CH_SIGNATURE", "CASE_"));
    }

    @Override
    public void checkRows(RecordedRows record) throws InvalidRecordException {
        for (RowChange presentation : record.changes("CH_PRESENTATION")) {
            boolean isEmptied = presentation.row().text("CONTENT_").isEmpty();
            InvalidRecordException.require(
                    record.executor().isPortal()
                            || presentation.isDelete()
                            || !presentation.isInsert()
                                    && !presentation.updates("ATTEMPT_", "PERSON_", "TYPE_", "AT_")
                                    && (isEmptied
                                            || !presentation.updates("CONTENT_")
                                                    && presentation
                                                            .before()
                                                            .orElseThrow()
                                                            .text("CASE_")
                                                            .isEmpty()),
                    Violation.Rule.AUTHORITY,
                    "only the portal accepts a presentation");
        }
        for (RowChange signature : record.changes("CH_SIGNATURE")) {
            InvalidRecordException.require(
                    !signature.isDelete()
                            && record.events().stream()
                                    .filter(event -> record.caseNumber(event)
                                            .equals(signature.row().text("CASE_")))
                                    .anyMatch(event -> event.type().equals("document-sealed") && signature.isInsert()
                                            || event.type().equals("document-signed")
                                                    && event.text("signer")
                                                            .equals(signature
                                                                    .row()
                                                                    .text("SIGNER_"))),
                    Violation.Rule.ROWS,
                    "no event states its signature");
        }
    }

    @Override
    public Map<String, PersonalAct> personalActs() {
        return Map.of("document-signed", new PersonalAct("signatures.sign", DefaultSignatureService::states));
    }
}
