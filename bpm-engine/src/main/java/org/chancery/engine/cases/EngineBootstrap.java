package org.chancery.engine.cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.engine.BackOfficeServices;
import org.chancery.engine.CaseCertificationService;
import org.chancery.engine.CaseService;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.ErasureService;
import org.chancery.engine.ModelService;
import org.chancery.engine.ReleaseService;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.SideLedgerAdminService;
import org.chancery.engine.StateHash;
import org.chancery.engine.UserTaskService;
import org.chancery.engine.WorkbenchServices;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.backtest.DecisionReevaluator;
import org.chancery.engine.cluster.EngineServices;
import org.chancery.engine.conformance.CaseConformance;
import org.chancery.engine.documents.TaskDraftCleanupListener;
import org.chancery.engine.erasure.CaseErasureExecutor;
import org.chancery.engine.erasure.DefaultErasureService;
import org.chancery.engine.erasure.ErasureCertificateFinder;
import org.chancery.engine.form.FormInputValidator;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.inbox.CaseSearchIndexer;
import org.chancery.engine.membership.MembershipApprovalService;
import org.chancery.engine.membership.SchemaUpgrader;
import org.chancery.engine.membership.StandaloneClusterNodeService;
import org.chancery.engine.message.CrossShardMessageRelay;
import org.chancery.engine.message.SendMessageDelegate;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.model.DeploymentGuard;
import org.chancery.engine.model.FeelOnlyScriptEngineResolver;
import org.chancery.engine.model.MessageDeclarations;
import org.chancery.engine.model.ModelRuleChecker;
import org.chancery.engine.model.ProcessMetadata;
import org.chancery.engine.model.RestrictedExpressionEvaluator;
import org.chancery.engine.model.RestrictedVariableSerializer;
import org.chancery.engine.model.TemplateHandler;
import org.chancery.engine.persistence.ExceptionTranslator;
import org.chancery.engine.persistence.TransactionRunner;
import org.chancery.engine.release.ReleaseMigrationTask;
import org.chancery.engine.release.ReleaseOnlyDeploymentGuard;
import org.chancery.engine.release.ScheduledDeployer;
import org.chancery.engine.shard.DefaultShardCoordinator;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.sla.CalendarRecorder;
import org.chancery.engine.task.AuthorizedExternalTaskSelector;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.engine.task.TaskAuthorizationSession;
import org.chancery.engine.task.TaskGuardParseListener;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParseListener;
import org.operaton.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.cfg.ProcessEnginePlugin;
import org.operaton.bpm.engine.impl.history.handler.HistoryEventHandler;
import org.operaton.bpm.engine.impl.persistence.deploy.Deployer;

/**
 * Assembles everything above Operaton on a node: execution restrictions, authorisation and the services.
 * {@link #plugin()} restricts the process engine before it is built; the services are created afterwards.
 */
public final class EngineBootstrap {

    private final EngineConfig config;
    private final SubjectKeyStore keys;
    private final ShardContext shard;
    private final Map<Object, Object> handlerBeans;
    private final CaseSearchIndexer searchIndexer;

    /** The services and background components of one engine. */
    public record Components(
            EngineServices services,
            LeaderTaskScheduler leaderTasks,
            CachePrefetcher prefetcher,
            Runnable deployServices,
            DefaultModelService models) {}

    /** Creates the bootstrap for an engine without other shards. */
    public EngineBootstrap(EngineConfig config, SubjectKeyStore keys) {
        this(config, keys, ShardContext.standalone(config.clock()));
    }

    public EngineBootstrap(EngineConfig config, SubjectKeyStore keys, ShardContext shard) {
        this.shard = shard;
        this.config = config;
        this.keys = keys;
        this.handlerBeans = createHandlerBeans();
        this.searchIndexer = new CaseSearchIndexer(config.clock());
    }

    private Map<Object, Object> createHandlerBeans() {
        Map<Object, Object> beans = new HashMap<>(Map.of(
                MessageDeclarations.HANDLER_NAME,
                new SendMessageDelegate(shard, CaseLifecycleListener::findCaseNumber)));
        TemplateHandler.NAMES.forEach(name -> beans.put(name, delegate(this::findTemplate)));
        for (ServiceBundle service : config.services()) {
            for (Map.Entry<String, ServiceTaskHandler> handler :
                    service.handlers().entrySet()) {
                ServiceTaskDelegate delegate = delegate(execution -> handler.getValue());
                if (beans.put(handler.getKey(), delegate) != null) {
                    throw new IllegalArgumentException(
                            "two services define a handler named '" + handler.getKey() + "'");
                }
            }
        }
        return Map.copyOf(beans);
    }

    private ServiceTaskDelegate delegate(Function<DelegateExecution, ServiceTaskHandler> handler) {
        return new ServiceTaskDelegate(handler, keys, shard, config.clock(), config.businessCalendar());
    }

    private ServiceTaskHandler findTemplate(DelegateExecution execution) {
        ProcessMetadata process = shard.replica().models().files().process(execution.getProcessDefinitionId());
        return process.templates().get(execution.getCurrentActivityId());
    }

    /** Returns the plugin that restricts the engine. Add it to the configuration before building the engine. */
    public ProcessEnginePlugin plugin() {
        return new AbstractProcessEnginePlugin() {
            @Override
            public void preInit(ProcessEngineConfigurationImpl engine) {
                restrict(engine);
                shard.configure(engine);
            }

            @Override
            public void postInit(ProcessEngineConfigurationImpl engine) {
                RestrictedVariableSerializer.install(engine.getVariableSerializers());
            }
        };
    }

    private void restrict(ProcessEngineConfigurationImpl engine) {
        engine.setBeans(handlerBeans);
        engine.setExpressionManager(new RestrictedExpressionEvaluator(handlerBeans));
        engine.setScriptEngineResolver(new FeelOnlyScriptEngineResolver());
        engine.setScriptFactory(new FeelOnlyScriptEngineResolver.InlineScriptFactory());
        engine.setResolverFactories(List.of(new FeelOnlyScriptEngineResolver.VariableResolverFactory()));
        engine.setEnableFetchScriptEngineFromProcessApplication(false);
        engine.setEnableScriptEngineLoadExternalResources(false);
        engine.setConfigureScriptEngineHostAccess(false);
        engine.setEnableXxeProcessing(false);
        engine.setJavaSerializationFormatEnabled(false);
        engine.setEnforceHistoryTimeToLive(false); // history is part of the state and never expires

        List<BpmnParseListener> listeners = new ArrayList<>(
                Optional.ofNullable(engine.getCustomPreBPMNParseListeners()).orElse(List.of()));
        listeners.add(new CaseParseListener(new CaseLifecycleListener(config.clock())));
        listeners.add(new TaskGuardParseListener());
        listeners.add(new TaskDraftCleanupListener());
        engine.setCustomPreBPMNParseListeners(listeners);
        engine.setCustomSessionFactories(List.of(
                TaskAuthorizationSession.factory(shard, config.clock()), AuthorizedExternalTaskSelector.factory()));
        List<HistoryEventHandler> handlers = new ArrayList<>(engine.getCustomHistoryEventHandlers());
        handlers.add(searchIndexer);
        engine.setCustomHistoryEventHandlers(handlers);

        Deployer guard = new DeploymentGuard(modelCheck());
        engine.setCustomPreDeployers(
                config.directDeployment() ? List.of(guard) : List.of(new ReleaseOnlyDeploymentGuard(), guard));
    }

    private ModelRuleChecker modelCheck() {
        return new ModelRuleChecker(handlerNames(), config.checks().keySet());
    }

    private Set<String> handlerNames() {
        return handlerBeans.keySet().stream().map(Object::toString).collect(Collectors.toSet());
    }

    /**
     * Creates the services for the built engine.
     *
     * @param decryptor decrypts a leaf's private part
     * @param conformanceLookup looks up this node's conformance result for a case pseudonym
     * @param latestStateHash supplies the state hash of this node's latest snapshot
     */
    public Components open(
            ProcessEngineConfigurationImpl configuration,
            Ledger ledger,
            Function<Leaf, Optional<PrivatePart>> decryptor,
            Function<String, Optional<CaseConformance>> conformanceLookup,
            Supplier<Optional<StateHash>> latestStateHash) {
        ProcessEngine engine = configuration.getProcessEngine();
        TransactionRunner transactions = new TransactionRunner(configuration);
        DefaultModelService models = new DefaultModelService(engine, transactions);
        ScheduledDeployer deployer = new ScheduledDeployer(config, shard, ledger, engine, transactions, models);
        FormInputValidator input = new FormInputValidator(config.checks());
        CaseAccessPolicy rights = new CaseAccessPolicy(engine.getTaskService(), models.files());
        CaseFieldReader fields = new CaseFieldReader(engine.getHistoryService(), models, keys);
        DefaultCaseService cases = new DefaultCaseService(
                transactions,
                new CaseStarter(
                        transactions, models, deployer, engine.getRuntimeService(), keys, input, shard, config.clock()),
                rights,
                fields,
                new CasePositionReader(engine, models.files()),
                new AuditTrailReader(ledger, models.files(), decryptor),
                new CaseReceiptFactory(ledger, models.files(), keys, decryptor),
                new HistoricCaseReader(ledger, decryptor, models.files(), fields),
                new DecisionReevaluator(transactions, ledger, decryptor));
        DefaultUserTaskService tasks = new DefaultUserTaskService(transactions, engine, models, keys, input);
        CaseErasureExecutor erasureExecutor = new CaseErasureExecutor(transactions, keys, config.clock());
        DefaultSideLedgerAdminService ledgers =
                new DefaultSideLedgerAdminService(transactions, ledger.sideLedgers(), config.clock());
        SchemaUpgrader upgrades =
                new SchemaUpgrader(transactions, config.clock(), ledger.messaging(), shard::mainVersion);
        searchIndexer.initialize(models.files());
        List<Runnable> leaderTasks = new ArrayList<>(List.of(
                upgrades,
                () -> erasureExecutor.resume(ledger),
                shard.isMain() ? new GroupKeyRotationRecorder(transactions, ledger) : shard::replicateModels,
                shard.isMain() ? deployer::deployDue : () -> {},
                new ReleaseMigrationTask(shard, ledger, transactions, config.clock()),
                new StateHashRecorder(transactions, latestStateHash),
                new CrossShardMessageRelay(
                        shard, transactions, engine.getRuntimeService(), models.files(), config.clock()),
                ledgers));
        config.recordKey().ifPresent(key -> leaderTasks.add(new NodeKeyRecorder(transactions, config.nodeId(), key)));
        CachePrefetcher prefetcher = new CachePrefetcher();
        CaseCertificationService certifications = new DefaultCaseCertificationService(
                transactions, rights, ledger, decryptor, conformanceLookup, new PublicReasonValidator(keys));
        ErasureService erasures = new DefaultErasureService(
                transactions, models, keys, config.clock(), erasureExecutor, new ErasureCertificateFinder(ledger));
        BackOfficeServices backOffice = new BackOfficeServicesFactory(
                        config,
                        shard,
                        ledger,
                        decryptor,
                        keys,
                        engine,
                        transactions,
                        models,
                        rights,
                        cases,
                        tasks,
                        prefetcher,
                        certifications,
                        leaderTasks)
                .create();
        WorkbenchServices workbench = new WorkbenchServicesFactory(
                        config,
                        shard,
                        ledger,
                        decryptor,
                        keys,
                        engine,
                        transactions,
                        models,
                        modelCheck(),
                        rights,
                        cases,
                        backOffice,
                        deployer,
                        leaderTasks)
                .create();
        return new Components(
                new EngineServices(
                        ExceptionTranslator.wrap(
                                ModelService.class,
                                deployer.deniedAttempts()
                                        .recordingDenials(
                                                ModelService.class,
                                                models,
                                                Map.of("deploy", ReleaseService.EntryPoint.DEPLOYMENT))),
                        ExceptionTranslator.wrap(CaseService.class, cases),
                        ExceptionTranslator.wrap(UserTaskService.class, tasks),
                        backOffice,
                        workbench,
                        new CityServicesFactory(
                                        config,
                                        shard,
                                        ledger,
                                        decryptor,
                                        keys,
                                        engine,
                                        transactions,
                                        models,
                                        cases,
                                        leaderTasks)
                                .create(),
                        ExceptionTranslator.wrap(CaseCertificationService.class, certifications),
                        ExceptionTranslator.wrap(ErasureService.class, erasures),
                        new DefaultRestorationService(transactions),
                        new StandaloneClusterNodeService(upgrades),
                        ExceptionTranslator.wrap(SideLedgerAdminService.class, ledgers),
                        new DefaultShardCoordinator(transactions, ledger.sideLedgers(), shard, config.clock()),
                        ledger.messaging()
                                .map(members -> new MembershipApprovalService(
                                        transactions, config.clock(), members.membership(), upgrades))),
                new LeaderTaskScheduler(leaderTasks, config.timers().leaderTasks()),
                prefetcher,
                // new models may call handlers that nodes on the previous release do not have
                () -> upgrades.whenLatestActive(() -> deployServices(deployer, transactions)),
                models);
    }

    /** Deploys the bundled services on the main shard. Other shards adopt them and use the same calendars. */
    private void deployServices(ScheduledDeployer deployer, TransactionRunner transactions) {
        if (shard.isMain()) {
            deployer.deployBundled();
            config.businessCalendar().ifPresent(new CalendarRecorder(transactions, config.clock())::recordAll);
        }
    }
}
