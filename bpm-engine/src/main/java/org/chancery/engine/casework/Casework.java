package org.chancery.engine.casework;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.engine.Cases;
import org.chancery.engine.Enactments;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.Erasures;
import org.chancery.engine.Ledgers;
import org.chancery.engine.Models;
import org.chancery.engine.Seals;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.StateHash;
import org.chancery.engine.Tasks;
import org.chancery.engine.Work;
import org.chancery.engine.Workbench;
import org.chancery.engine.Workplace;
import org.chancery.engine.backtest.Reruns;
import org.chancery.engine.casefile.PlainFailures;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.cluster.Desks;
import org.chancery.engine.conformance.CaseJudgement;
import org.chancery.engine.deadline.CalendarRecords;
import org.chancery.engine.enactment.CasesInFlight;
import org.chancery.engine.enactment.Commencement;
import org.chancery.engine.enactment.OnlyEnacted;
import org.chancery.engine.erasure.CaseErasing;
import org.chancery.engine.erasure.Certificates;
import org.chancery.engine.erasure.ErasureDesk;
import org.chancery.engine.form.FormInput;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.inbox.CaseTerms;
import org.chancery.engine.membership.NodeDesk;
import org.chancery.engine.membership.SingleNode;
import org.chancery.engine.membership.Upgrades;
import org.chancery.engine.message.PostRound;
import org.chancery.engine.message.SendMessage;
import org.chancery.engine.model.ConfinedExpressions;
import org.chancery.engine.model.ConfinedScripts;
import org.chancery.engine.model.ConfinedVariables;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.model.DeploymentGuard;
import org.chancery.engine.model.Messaging;
import org.chancery.engine.model.ModelCheck;
import org.chancery.engine.model.ProcessFile;
import org.chancery.engine.model.Template;
import org.chancery.engine.papers.DraftEnds;
import org.chancery.engine.rights.CaseRights;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.shard.RegistryDesk;
import org.chancery.engine.task.DutyParseListener;
import org.chancery.engine.task.DutySession;
import org.chancery.engine.task.OfferedWork;
import org.chancery.engine.task.TaskDesk;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.PersonKeys;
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
public final class Casework {

    private final EngineConfig config;
    private final PersonKeys keys;
    private final OwnShard shard;
    private final Map<Object, Object> works;
    private final CaseTerms terms;

    /** The services and background components of one engine. */
    public record Faces(
            Desks desks, Rounds rounds, ReadAhead readAhead, Runnable deployServices, DeployedModels models) {}

    /** Creates the bootstrap for an engine without other shards. */
    public Casework(EngineConfig config, PersonKeys keys) {
        this(config, keys, OwnShard.alone(config.clock()));
    }

    public Casework(EngineConfig config, PersonKeys keys, OwnShard shard) {
        this.shard = shard;
        this.config = config;
        this.keys = keys;
        this.works = works();
        this.terms = new CaseTerms(config.clock());
    }

    private Map<Object, Object> works() {
        Map<Object, Object> beans = new HashMap<>(Map.of(Messaging.WORK, new SendMessage(shard, CaseListener::number)));
        Template.WORKS.forEach(name -> beans.put(name, delegate(this::template)));
        for (ServiceBundle service : config.services()) {
            for (Map.Entry<String, Work> work : service.works().entrySet()) {
                WorkDelegate delegate = delegate(execution -> work.getValue());
                if (beans.put(work.getKey(), delegate) != null) {
                    throw new IllegalArgumentException("two services define a handler named '" + work.getKey() + "'");
                }
            }
        }
        return Map.copyOf(beans);
    }

    private WorkDelegate delegate(Function<DelegateExecution, Work> work) {
        return new WorkDelegate(work, keys, shard, config.clock(), config.counting());
    }

    private Work template(DelegateExecution at) {
        ProcessFile process = shard.copy().models().files().process(at.getProcessDefinitionId());
        return process.templates().get(at.getCurrentActivityId());
    }

    /** Returns the plugin that restricts the engine. Add it to the configuration before building the engine. */
    public ProcessEnginePlugin plugin() {
        return new AbstractProcessEnginePlugin() {
            @Override
            public void preInit(ProcessEngineConfigurationImpl engine) {
                confine(engine);
                shard.configure(engine);
            }

            @Override
            public void postInit(ProcessEngineConfigurationImpl engine) {
                ConfinedVariables.confine(engine.getVariableSerializers());
            }
        };
    }

    private void confine(ProcessEngineConfigurationImpl engine) {
        engine.setBeans(works);
        engine.setExpressionManager(new ConfinedExpressions(works));
        engine.setScriptEngineResolver(new ConfinedScripts());
        engine.setScriptFactory(new ConfinedScripts.InPlace());
        engine.setResolverFactories(List.of(new ConfinedScripts.VariablesOnly()));
        engine.setEnableFetchScriptEngineFromProcessApplication(false);
        engine.setEnableScriptEngineLoadExternalResources(false);
        engine.setConfigureScriptEngineHostAccess(false);
        engine.setEnableXxeProcessing(false);
        engine.setJavaSerializationFormatEnabled(false);
        engine.setEnforceHistoryTimeToLive(false); // history is part of the state and never expires

        List<BpmnParseListener> listeners = new ArrayList<>(
                Optional.ofNullable(engine.getCustomPreBPMNParseListeners()).orElse(List.of()));
        listeners.add(new CaseParseListener(new CaseListener(config.clock())));
        listeners.add(new DutyParseListener());
        listeners.add(new DraftEnds());
        engine.setCustomPreBPMNParseListeners(listeners);
        engine.setCustomSessionFactories(List.of(DutySession.factory(shard, config.clock()), OfferedWork.factory()));
        List<HistoryEventHandler> handlers = new ArrayList<>(engine.getCustomHistoryEventHandlers());
        handlers.add(terms);
        engine.setCustomHistoryEventHandlers(handlers);

        Deployer guard = new DeploymentGuard(modelCheck());
        engine.setCustomPreDeployers(config.directDeployment() ? List.of(guard) : List.of(new OnlyEnacted(), guard));
    }

    private ModelCheck modelCheck() {
        return new ModelCheck(workNames(), config.checks().keySet());
    }

    private Set<String> workNames() {
        return works.keySet().stream().map(Object::toString).collect(Collectors.toSet());
    }

    /**
     * Creates the services for the built engine.
     *
     * @param opening decrypts a leaf's private part
     * @param opinion looks up this node's conformance result for a case pseudonym
     * @param reached supplies the state hash of this node's latest snapshot
     */
    public Faces open(
            ProcessEngineConfigurationImpl configuration,
            Ledger ledger,
            Function<Leaf, Optional<PrivatePart>> opening,
            Function<String, Optional<CaseJudgement>> opinion,
            Supplier<Optional<StateHash>> reached) {
        ProcessEngine engine = configuration.getProcessEngine();
        Transactions transactions = new Transactions(configuration);
        DeployedModels models = new DeployedModels(engine, transactions);
        Commencement commencement = new Commencement(config, shard, ledger, engine, transactions, models);
        FormInput input = new FormInput(config.checks());
        CaseRights rights = new CaseRights(engine.getTaskService(), models.files());
        CaseFields fields = new CaseFields(engine.getHistoryService(), models, keys);
        CaseDesk cases = new CaseDesk(
                transactions,
                new CaseStart(
                        transactions,
                        models,
                        commencement,
                        engine.getRuntimeService(),
                        keys,
                        input,
                        shard,
                        config.clock()),
                rights,
                fields,
                new CasePosition(engine, models.files()),
                new CaseTrail(ledger, models.files(), opening),
                new CaseReceipts(ledger, models.files(), keys, opening),
                new CasePast(ledger, opening, models.files(), fields),
                new Reruns(transactions, ledger, opening));
        TaskDesk tasks = new TaskDesk(transactions, engine, models, keys, input);
        CaseErasing carrying = new CaseErasing(transactions, keys, config.clock());
        LedgerRecords ledgers = new LedgerRecords(transactions, ledger.sides(), config.clock());
        Upgrades upgrades = new Upgrades(transactions, config.clock(), ledger.members(), shard::mainVersion);
        terms.open(models.files());
        List<Runnable> rounds = new ArrayList<>(List.of(
                upgrades,
                () -> carrying.resume(ledger),
                shard.isMain() ? new GroupKeyRecords(transactions, ledger) : shard::adoptModels,
                shard.isMain() ? commencement::round : () -> {},
                new CasesInFlight(shard, ledger, transactions, config.clock()),
                new StateHashRecords(transactions, reached),
                new PostRound(shard, transactions, engine.getRuntimeService(), models.files(), config.clock()),
                ledgers));
        config.recordKey().ifPresent(key -> rounds.add(new NodeKeyRecords(transactions, config.nodeId(), key)));
        ReadAhead readAhead = new ReadAhead();
        Seals seals = new SealDesk(transactions, rights, ledger, opening, opinion, new PublicGround(keys));
        Erasures erasures =
                new ErasureDesk(transactions, models, keys, config.clock(), carrying, new Certificates(ledger));
        Workplace workplace = new WorkplaceDesks(
                        config,
                        shard,
                        ledger,
                        opening,
                        keys,
                        engine,
                        transactions,
                        models,
                        rights,
                        cases,
                        tasks,
                        readAhead,
                        seals,
                        rounds)
                .open();
        Workbench workbench = new WorkbenchDesks(
                        config,
                        shard,
                        ledger,
                        opening,
                        keys,
                        engine,
                        transactions,
                        models,
                        modelCheck(),
                        rights,
                        cases,
                        workplace,
                        commencement,
                        rounds)
                .open();
        return new Faces(
                new Desks(
                        PlainFailures.of(
                                Models.class,
                                commencement
                                        .attempts()
                                        .watching(Models.class, models, Map.of("deploy", Enactments.Way.DEPLOYMENT))),
                        PlainFailures.of(Cases.class, cases),
                        PlainFailures.of(Tasks.class, tasks),
                        workplace,
                        workbench,
                        new ControlRoomDesks(
                                        config,
                                        shard,
                                        ledger,
                                        opening,
                                        keys,
                                        engine,
                                        transactions,
                                        models,
                                        cases,
                                        rounds)
                                .open(),
                        PlainFailures.of(Seals.class, seals),
                        PlainFailures.of(Erasures.class, erasures),
                        new RestorationRecords(transactions),
                        new SingleNode(upgrades),
                        PlainFailures.of(Ledgers.class, ledgers),
                        new RegistryDesk(transactions, ledger.sides(), shard, config.clock()),
                        ledger.members()
                                .map(members ->
                                        new NodeDesk(transactions, config.clock(), members.roster(), upgrades))),
                new Rounds(rounds, config.timers().rounds()),
                readAhead,
                // new models may call handlers that nodes on the previous release do not have
                () -> upgrades.whenNewest(() -> deployServices(commencement, transactions)),
                models);
    }

    /** Deploys the bundled services on the main shard. Other shards adopt them and use the same calendars. */
    private void deployServices(Commencement commencement, Transactions transactions) {
        if (shard.isMain()) {
            commencement.deployShipped();
            config.counting().ifPresent(new CalendarRecords(transactions, config.clock())::tell);
        }
    }
}
