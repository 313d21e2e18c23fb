package org.chancery.engine.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.engine.account.AccountTransactions;
import org.chancery.engine.account.AssurancePolicy;
import org.chancery.engine.account.DefaultAccountService;
import org.chancery.engine.account.DefaultIdentityBindingService;
import org.chancery.engine.account.DefaultMandateService;
import org.chancery.engine.account.SecurityNoticeDispatcher;
import org.chancery.engine.admin.DefaultProcessAdminService;
import org.chancery.engine.admin.MigrationDeviationRecorder;
import org.chancery.engine.admin.NonPersonalTextValidator;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.cases.AppealService;
import org.chancery.engine.api.cases.ApplicationDraftService;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.api.node.SideLedgerAdminService;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.StandardActionService;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.api.transparency.PublicCaseService;
import org.chancery.engine.appeal.CaseReopener;
import org.chancery.engine.appeal.DefaultAppealService;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.cases.CaseGroupRecorder;
import org.chancery.engine.cases.CaseLifecycleListener;
import org.chancery.engine.cases.CaseOpeningHandler;
import org.chancery.engine.cases.CaseParseListener;
import org.chancery.engine.cases.CaseStarter;
import org.chancery.engine.cases.DefaultCaseCertificationService;
import org.chancery.engine.cases.DefaultCaseService;
import org.chancery.engine.cases.DefaultPartyService;
import org.chancery.engine.cases.DefaultPublicCaseService;
import org.chancery.engine.cases.PublicReasonValidator;
import org.chancery.engine.cases.ServiceTaskDelegate;
import org.chancery.engine.cases.SuspendedStartFilter;
import org.chancery.engine.cases.TotalsPublisher;
import org.chancery.engine.cluster.CommandSigner;
import org.chancery.engine.cluster.RestorationService;
import org.chancery.engine.command.AuthorizationInterceptor;
import org.chancery.engine.command.ServiceInvoker;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.engine.conformance.CaseConformance;
import org.chancery.engine.delegation.DefaultOrganisationService;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.deployment.DeploymentGuard;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.deployment.ReleaseOnlyDeploymentGuard;
import org.chancery.engine.deployment.ReleaseScheduler;
import org.chancery.engine.documents.DefaultDocumentService;
import org.chancery.engine.documents.DefaultStandardActionService;
import org.chancery.engine.documents.PersonalValueSession;
import org.chancery.engine.documents.TaskDraftCleanupListener;
import org.chancery.engine.erasure.CaseErasureExecutor;
import org.chancery.engine.erasure.DefaultErasureService;
import org.chancery.engine.erasure.ErasureReceiptFinder;
import org.chancery.engine.flow.ControlFlowPlugin;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.inbox.CaseSearchIndexer;
import org.chancery.engine.inbox.DefaultInboxService;
import org.chancery.engine.login.DefaultLoginService;
import org.chancery.engine.mandate.MandateInterceptor;
import org.chancery.engine.mandate.MandatePolicy;
import org.chancery.engine.mandate.RecoveredAccountPolicy;
import org.chancery.engine.membership.DefaultMembershipApprovalService;
import org.chancery.engine.membership.MembershipApprovalService;
import org.chancery.engine.membership.SchemaUpgrader;
import org.chancery.engine.membership.StandaloneClusterNodeService;
import org.chancery.engine.message.CaseOpener;
import org.chancery.engine.message.CrossShardMessageRelay;
import org.chancery.engine.message.SendMessageDelegate;
import org.chancery.engine.model.ModelRuleChecker;
import org.chancery.engine.module.EngineComponents;
import org.chancery.engine.module.ReleaseExtension;
import org.chancery.engine.notification.AccountContactSession;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.operaton.ExceptionTranslator;
import org.chancery.engine.organisation.StaffPositionInterceptor;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.routing.CrossShardCaseCertificationService;
import org.chancery.engine.routing.CrossShardCaseService;
import org.chancery.engine.routing.CrossShardDocumentService;
import org.chancery.engine.routing.CrossShardErasureService;
import org.chancery.engine.routing.CrossShardInboxService;
import org.chancery.engine.routing.CrossShardLoginService;
import org.chancery.engine.routing.CrossShardPartyService;
import org.chancery.engine.routing.CrossShardProcessAdminService;
import org.chancery.engine.routing.CrossShardPublicCaseService;
import org.chancery.engine.routing.CrossShardSlaService;
import org.chancery.engine.routing.CrossShardUserTaskService;
import org.chancery.engine.scripting.InlineScriptFactory;
import org.chancery.engine.scripting.OfficeZone;
import org.chancery.engine.scripting.RestrictedExpressionEvaluator;
import org.chancery.engine.scripting.RestrictedVariableSerializer;
import org.chancery.engine.shard.DefaultShardCoordinator;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardCoordinator;
import org.chancery.engine.signing.CommandRecordMatcher;
import org.chancery.engine.signing.PersonalDataChecker;
import org.chancery.engine.sla.AwaitedStepListener;
import org.chancery.engine.sla.CalendarRecorder;
import org.chancery.engine.sla.DefaultSlaService;
import org.chancery.engine.sla.SlaEscalationTask;
import org.chancery.engine.spi.form.FormInputValidator;
import org.chancery.engine.spi.form.LookupExtension;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.model.MessageDeclarations;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.privacy.PublicReasonFormat;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.engine.task.AuthorizedExternalTaskSelector;
import org.chancery.engine.task.DefaultUserTaskService;
import org.chancery.engine.task.TaskAuthorizationSession;
import org.chancery.engine.task.TaskGuardParseListener;
import org.chancery.engine.task.UnclaimableTaskMonitor;
import org.chancery.engine.template.TaskTemplates;
import org.chancery.engine.waiting.WaitingStepBehavior;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParseListener;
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

    /** Kept when a sandbox opens the services again, because it caches only parsed files, by unique ids. */
    private DefaultModelService models;

    /**
     * The services and background components of one engine.
     *
     * @param local the part of the interceptor chain that executes calls on this node
     */
    public record Components(
            ServiceRegistry registry,
            ServiceInvoker local,
            LeaderTaskScheduler leaderTasks,
            CachePrefetcher prefetcher,
            List<Runnable> stopActions,
            Runnable deployServices,
            DefaultModelService models,
            TotalsPublisher totals,
            CommandSigner.RecordMatcher recordMatcher,
            PersonalDataChecker personalData) {

        /** Returns the services without forwarding to a leader. */
        public EngineServices services() {
            return registry.proxies(local);
        }
    }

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
        TaskTemplates.all().forEach(template -> beans.put(template.name(), delegate(this::findTemplate)));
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
        return new ServiceTaskDelegate(handler, keys, shard, config);
    }

    private ServiceTaskHandler findTemplate(DelegateExecution execution) {
        ProcessMetadata process = shard.replica().models().files().process(execution.getProcessDefinitionId());
        return process.templates().get(execution.getCurrentActivityId());
    }

    /** Returns the plugin that restricts the engine. Add it to the configuration before building the engine. */
    public ProcessEnginePlugin plugin() {
        return plugin(shard.isMain());
    }

    /** @param startTimers whether timer start events open cases in this engine */
    public ProcessEnginePlugin plugin(boolean startTimers) {
        return new ControlFlowPlugin(startTimers) {
            @Override
            public void preInit(ProcessEngineConfigurationImpl engine) {
                super.preInit(engine);
                restrict(engine);
                OfficeZone.install(engine, config.zone());
                shard.configure(engine);
            }

            @Override
            public void postInit(ProcessEngineConfigurationImpl engine) {
                super.postInit(engine);
                SuspendedStartFilter.install(engine, shard);
                RestrictedVariableSerializer.install(engine.getVariableSerializers());
            }
        };
    }

    private void restrict(ProcessEngineConfigurationImpl engine) {
        engine.setBeans(handlerBeans);
        engine.setExpressionManager(new RestrictedExpressionEvaluator(handlerBeans));
        engine.setScriptFactory(new InlineScriptFactory());

        engine.setEnableXxeProcessing(false);
        engine.setJavaSerializationFormatEnabled(false);
        engine.setEnforceHistoryTimeToLive(false); // history is part of the state and never expires

        List<BpmnParseListener> listeners = new ArrayList<>(
                Optional.ofNullable(engine.getCustomPreBPMNParseListeners()).orElse(List.of()));
        listeners.add(new CaseParseListener(new CaseLifecycleListener(config.clock())));
        listeners.add(new WaitingStepBehavior.ParseListener());
        listeners.add(
                new AwaitedStepListener(config, () -> shard.replica().models().files()));
        listeners.add(new TaskGuardParseListener());
        listeners.add(new TaskDraftCleanupListener());
        engine.setCustomPreBPMNParseListeners(listeners);
        engine.setCustomPostMigrationInstructionValidators(List.of(WaitingStepBehavior.MIGRATION_RULE));
        engine.setCustomSessionFactories(List.of(
                TaskAuthorizationSession.factory(shard, config.clock()),
                AuthorizedExternalTaskSelector.factory(),
                OwnedJobSelector.factory(),
                AccountContactSession.factory(shard, config.channels()),
                PersonalValueSession.factory(
                        keys, () -> shard.replica().models().files())));
        List<HistoryEventHandler> handlers = new ArrayList<>(engine.getCustomHistoryEventHandlers());
        handlers.add(new CaseOpeningHandler(shard, config.officeClock()));
        handlers.add(new CaseGroupRecorder());
        handlers.add(searchIndexer);
        engine.setCustomHistoryEventHandlers(handlers);

        Deployer guard = new DeploymentGuard(modelCheck());
        engine.setCustomPreDeployers(
                config.directDeployment() ? List.of(guard) : List.of(new ReleaseOnlyDeploymentGuard(), guard));
    }

    private ModelRuleChecker modelCheck() {
        return new ModelRuleChecker(handlerNames(), config.checks());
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
        TransactionRunner transactions = new CommandTransactionRunner(configuration);
        if (models == null) {
            models = new DefaultModelService(engine, transactions);
        }
        ReleaseScheduler deployer = EngineModules.implementing(ReleaseExtension.class)
                .getFirst()
                .newScheduler(config, shard, ledger, engine, transactions, models);
        FormInputValidator input = new FormInputValidator(config, (source, key) -> isListed(transactions, source, key));
        CaseAccessPolicy rights = new CaseAccessPolicy(engine.getTaskService(), models.files());
        AssurancePolicy assurance = new AssurancePolicy(shard, config.clock());
        CaseStarter starter = new CaseStarter(
                transactions,
                models,
                deployer,
                engine.getRuntimeService(),
                keys,
                input,
                assurance,
                shard,
                config.officeClock(),
                config.filingsPerHour());
        DefaultCaseService cases = new DefaultCaseService(
                transactions, starter, rights, engine, models, keys, ledger, decryptor, assurance, shard.disclosures());
        DefaultUserTaskService tasks =
                new DefaultUserTaskService(transactions, engine, models, keys, input, assurance, shard.disclosures());
        CaseErasureExecutor erasureExecutor =
                new CaseErasureExecutor(transactions, keys, ledger, models.files(), config.clock());
        DefaultSideLedgerAdminService ledgers =
                new DefaultSideLedgerAdminService(transactions, ledger.sideLedgers(), config.clock());
        SchemaUpgrader upgrades =
                new SchemaUpgrader(transactions, config.clock(), ledger.messaging(), shard::mainVersions);
        searchIndexer.initialize(models.files());
        List<Runnable> leaderTasks = new ArrayList<>(List.of(
                new MemberTimeRecorder(transactions, ledger, config.clock()),
                ModuleContext.onLeader(ledger, upgrades),
                () -> erasureExecutor.resume(ledger),
                shard.isMain()
                        ? ModuleContext.onLeader(ledger, new GroupKeyRotationRecorder(transactions, ledger))
                        : shard::replicateModels,
                shard.isMain() ? deployer::deployDue : () -> {},
                deployer.newMigrationTask(),
                ModuleContext.onLeader(ledger, new StateHashRecorder(transactions, latestStateHash)),
                new CrossShardMessageRelay(
                        shard,
                        transactions,
                        engine.getRuntimeService(),
                        models.files(),
                        new CaseOpener(shard, starter, input, config.clock()),
                        config.clock()),
                () -> {
                    if (!ledger.memberScope().isShared()) {
                        ledgers.run();
                    }
                }));
        config.recordKey().ifPresent(key -> leaderTasks.add(new NodeKeyRecorder(transactions, config.nodeId(), key)));
        CachePrefetcher prefetcher = new CachePrefetcher();
        CaseCertificationService certifications = new DefaultCaseCertificationService(
                transactions, rights, ledger, decryptor, conformanceLookup, new PublicReasonValidator(keys));
        ErasureService erasures = new DefaultErasureService(
                transactions,
                models,
                keys,
                config.clock(),
                erasureExecutor,
                new ErasureReceiptFinder(ledger),
                assurance,
                shard.disclosures());

        ServiceRegistry services = new ServiceRegistry();
        services.register(ModelService.class, models);
        services.register(CaseService.class, cases, CrossShardCaseService.class);
        services.register(
                PublicCaseService.class,
                new DefaultPublicCaseService(transactions, models.files(), ledger, shard.name(), config.zone()),
                CrossShardPublicCaseService.class);
        services.register(UserTaskService.class, tasks, CrossShardUserTaskService.class);
        var parties = new DefaultPartyService(
                transactions, rights, assurance, models.files(), engine.getTaskService(), keys, ledger, decryptor);
        services.register(PartyService.class, parties, CrossShardPartyService.class);
        services.register(CaseCertificationService.class, certifications, CrossShardCaseCertificationService.class);
        services.register(ErasureService.class, erasures, CrossShardErasureService.class);
        services.register(RestorationService.class, new DefaultRestorationService(transactions));
        services.register(SideLedgerAdminService.class, ledgers);
        services.register(
                ShardCoordinator.class,
                new DefaultShardCoordinator(transactions, ledger.sideLedgers(), shard, config.clock()));
        if (ledger.messaging().isPresent()) {
            ClusterMembership membership = ledger.messaging().get().membership();
            services.register(
                    MembershipApprovalService.class,
                    new DefaultMembershipApprovalService(transactions, config.clock(), membership, upgrades));
        } else {
            services.register(ClusterNodeService.class, new StandaloneClusterNodeService(upgrades));
        }
        EngineComponents context = new EngineComponents(
                services,
                leaderTasks,
                new ArrayList<>(),
                transactions,
                config,
                shard,
                ledger,
                keys,
                decryptor,
                engine,
                models,
                modelCheck(),
                deployer,
                cases,
                tasks);
        DefaultStandardActionService actions = registerCasework(context, rights, input, prefetcher);
        registerProcessAdmin(context, certifications);
        leaderTasks.add(context.onPortal(new SharedCalendarRecorder(context)));
        TotalsPublisher totals = new TotalsPublisher(transactions, config.officeClock());
        if (!context.isSandbox()) {
            leaderTasks.add(context.onPortal(totals));
        }
        EngineModules.implementing(ServiceExtension.class).forEach(module -> register(module, context, leaderTasks));

        return new Components(
                services,
                new ExceptionTranslator(deployer.recordDenials(new AuthorizationInterceptor(
                        config.clock(),
                        new MandateInterceptor(
                                transactions,
                                new MandatePolicy(shard),
                                new RecoveredAccountPolicy(shard, models.files()),
                                new StaffPositionInterceptor(shard, services))))),
                new LeaderTaskScheduler(leaderTasks, config.timers().leaderTasks()),
                prefetcher,
                context.stopActions(),
                // new models may call handlers that nodes on the previous release do not have
                () -> upgrades.whenLatestActive(() -> deployServices(context)),
                models,
                totals,
                new CommandRecordMatcher(
                        transactions, starter, tasks, actions, parties, new MandatePolicy(shard), keys, config),
                new PersonalDataChecker(context));
    }

    /** The background tasks of a feature start once it is enabled. */
    private static void register(ServiceExtension module, ModuleContext context, List<Runnable> leaderTasks) {
        int first = leaderTasks.size();
        module.register(context);
        if (!EngineModules.isEnabled(module.id())) {
            leaderTasks.subList(first, leaderTasks.size()).replaceAll(task -> () -> {
                if (EngineModules.isEnabled(module.id())) {
                    task.run();
                }
            });
        }
    }

    private boolean isListed(TransactionRunner transactions, String source, String key) {
        return (shard.isMain() ? transactions : shard.replicas().main().transactions())
                .run(main -> LookupExtension.isListed(main, source, key));
    }

    private DefaultStandardActionService registerCasework(
            EngineComponents c, CaseAccessPolicy rights, FormInputValidator input, CachePrefetcher prefetcher) {
        TransactionRunner transactions = c.transactions();
        DeploymentResourceCache files = c.models().files();
        var organisation = new DefaultOrganisationService(transactions, shard, c.tasks(), c.models(), c.clock());
        var inboxes = new DefaultInboxService(
                c.engine(), transactions, c.ledger(), keys, files, c.tasks(), organisation, rights, c.clock());
        var documents = new DefaultDocumentService(
                config,
                c.ledger(),
                c.decryptor(),
                keys,
                transactions,
                c.models(),
                rights,
                c.tasks(),
                new CaseHistoryService(c.engine()),
                shard.disclosures());
        var sla = new DefaultSlaService(
                transactions, rights, files, config.businessCalendar(), inboxes::countAhead, c.clock());
        var logins = new DefaultLoginService(transactions, keys, c.ledger()::memberScope, c.clock());
        c.services().register(OrganisationService.class, organisation);
        c.services().register(InboxService.class, inboxes, CrossShardInboxService.class);
        c.services().register(DocumentService.class, documents, CrossShardDocumentService.class);
        var actions = documents.standardActions(
                c.tasks(), input, new AssurancePolicy(shard, c.clock()), config.businessCalendar());
        c.services().register(StandardActionService.class, actions);
        var applicationDrafts = documents.applicationDrafts();
        c.services().register(ApplicationDraftService.class, applicationDrafts);
        c.leaderTasks().add(applicationDrafts::eraseExpired);
        c.services().register(AppealService.class, new DefaultAppealService(c, input));
        c.leaderTasks().add(new CaseReopener(c, input, documents));
        c.services().register(SlaService.class, sla, CrossShardSlaService.class);
        c.services().register(LoginService.class, logins, CrossShardLoginService.class);
        var accountChanges = new AccountTransactions(transactions, keys, c.ledger(), c.clock());
        var accounts = new DefaultAccountService(accountChanges, organisation);
        c.services().register(AccountService.class, accounts);
        c.services().register(IdentityBindingService.class, new DefaultIdentityBindingService(accountChanges));
        c.services().register(MandateService.class, new DefaultMandateService(accountChanges, c));
        c.leaderTasks().add(accounts::destroyErasedKeys);
        c.leaderTasks().add(accounts::addDepartments);
        c.leaderTasks().add(new SecurityNoticeDispatcher(accountChanges, config.channels()));
        c.leaderTasks().add(new UnclaimableTaskMonitor(transactions, c.engine().getRuntimeService(), c.clock()));
        c.leaderTasks().add(new SlaEscalationTask(transactions, c.clock()));
        prefetcher.add(inboxes::warmUp);
        return actions;
    }

    private void registerProcessAdmin(EngineComponents c, CaseCertificationService certifications) {
        PublicReasonValidator reasons = new PublicReasonValidator(keys);
        NonPersonalTextValidator texts = (connection, caseEntities, text) -> {
            caseEntities.forEach(caseEntity -> reasons.validate(connection, caseEntity, text));
            return PublicReasonFormat.validate(text);
        };
        var deviations = new MigrationDeviationRecorder(certifications, c.cases());
        var admin = new DefaultProcessAdminService(
                config, shard, c.engine(), c.transactions(), c.models().files(), keys, texts, deviations);
        c.services().register(ProcessAdminService.class, admin, CrossShardProcessAdminService.class);
        c.leaderTasks().add(admin.backgroundTask());
    }

    /** Deploys the bundled services on the main shard. Other shards adopt them and use the same calendars. */
    private void deployServices(EngineComponents c) {
        // On a shared ledger, each release and calendar needs the other organisations' approval.
        if (shard.isMain() && !c.ledger().memberScope().isShared()) {
            c.releases().deployBundled();
            config.businessCalendar().ifPresent(new CalendarRecorder(c.transactions(), config.clock())::recordAll);
            for (DeploymentExtension module : EngineModules.implementing(DeploymentExtension.class)) {
                config.services()
                        .forEach(service -> service.demoData()
                                .forEach((file, content) ->
                                        module.loadDemoData(c.services().direct(), file, content)));
            }
        }
    }
}
