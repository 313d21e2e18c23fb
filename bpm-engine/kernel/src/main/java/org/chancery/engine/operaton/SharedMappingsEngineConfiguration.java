package org.chancery.engine.operaton;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ibatis.datasource.unpooled.UnpooledDataSource;
import org.apache.ibatis.session.Configuration;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.defaults.DefaultSqlSession;
import org.apache.ibatis.session.defaults.DefaultSqlSessionFactory;
import org.apache.ibatis.transaction.Transaction;
import org.chancery.engine.expression.DmnModel;
import org.chancery.engine.scripting.CaseValueSerializer;
import org.chancery.engine.scripting.CommandBudget;
import org.chancery.engine.scripting.DmnEngineAdapter;
import org.chancery.engine.scripting.FeelScriptingEnvironment;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.bpmn.parser.BpmnParseListener;
import org.operaton.bpm.engine.impl.cfg.IdGenerator;
import org.operaton.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.dmn.deployer.DecisionRequirementsDefinitionDeployer;
import org.operaton.bpm.engine.impl.history.handler.CompositeHistoryEventHandler;
import org.operaton.bpm.engine.impl.history.handler.HistoryEventHandler;

/**
 * An engine configuration that parses the SQL mappings once per JVM, because parsing takes seconds and dominates
 * startup. Unlike with Operaton's own sharing option, each engine keeps its own database.
 */
public final class SharedMappingsEngineConfiguration extends StandaloneProcessEngineConfiguration {

    /** The settings that the mappings depend on. */
    private record Dialect(String database, String tablePrefix, boolean batches, Integer timeoutSeconds) {}

    private static final Map<Dialect, Configuration> PARSED = new ConcurrentHashMap<>();

    /** Stops endless loops: every step needs an id, and a complete business registration fewer than a thousand. */
    private static final CommandBudget IDS = new CommandBudget(50_000);

    final ModelHashCache models = new ModelHashCache();

    private boolean historyInLedger;

    public SharedMappingsEngineConfiguration() {
        scriptingEnvironment = new FeelScriptingEnvironment();
        dmnEngine = new DmnEngineAdapter();
        cacheCapacity = DmnModel.MAX_DECISIONS; // a file is loaded as a whole
        bpmnParseFactory = SharedSchemaBpmnParse::new;
        CaseValueSerializer.install(this);
        skipOutputMappingOnCanceledActivities = true; // their results do not exist
    }

    /**
     * Parses the mappings, so that they are ready when the first engine is built.
     *
     * @param databaseType {@code h2} or {@code postgres}
     */
    public static void preload(String databaseType) {

        SharedMappingsEngineConfiguration unused = new SharedMappingsEngineConfiguration();
        unused.setDatabaseType(databaseType);
        unused.setDataSource(new UnpooledDataSource());
        unused.initTransactionFactory();
        unused.initSqlSessionFactory();
    }

    @Override
    public ProcessEngine buildProcessEngine() {
        ProcessEngineCount.increment();
        return super.buildProcessEngine();
    }

    @Override
    protected List<BpmnParseListener> getDefaultBPMNParseListeners() {
        List<BpmnParseListener> listeners = super.getDefaultBPMNParseListeners();
        listeners.add(new ExpressionParseListener());
        return listeners;
    }

    @Override
    protected DecisionRequirementsDefinitionDeployer getDecisionRequirementsDefinitionDeployer() {
        DecisionRequirementsDefinitionDeployer deployer = new DmnEngineAdapter.GraphDeployer();
        deployer.setIdGenerator(idGenerator);
        return deployer;
    }

    @Override
    protected void initSqlSessionFactory() {
        Dialect dialect = new Dialect(databaseType, databaseTablePrefix, isJdbcBatchProcessing(), jdbcStatementTimeout);
        Configuration mappings = PARSED.computeIfAbsent(dialect, first -> parse());
        sqlSessionFactory = new DefaultSqlSessionFactory(mappings) {
            @Override
            public SqlSession openSession() {
                Transaction transaction = transactionFactory.newTransaction(dataSource, null, false);
                return new DefaultSqlSession(mappings, mappings.newExecutor(transaction), false);
            }
        };
    }

    /** Makes a gated engine write its history to the ledger. Call it before the engine is built. */
    public void setHistoryInLedger(boolean enabled) {
        historyInLedger = enabled;
    }

    @Override
    protected void initPersistenceProviders() {
        super.initPersistenceProviders();
        if (historyInLedger) {
            addSessionFactory(LedgerHistorySession.factory(this));
        }
    }

    @Override
    protected void initHistoryEventHandler() {
        if (historyInLedger) {
            List<HistoryEventHandler> handlers = new ArrayList<>(customHistoryEventHandlers);
            handlers.add(new LedgerHistoryEventHandler());
            historyEventHandler = new CompositeHistoryEventHandler(handlers);
        }
        super.initHistoryEventHandler();
    }

    @Override
    protected void initIdGenerator() {
        super.initIdGenerator();
        IdGenerator unlimited = idGenerator;
        idGenerator = () -> {
            IDS.spend(1);
            return unlimited.getNextId();
        };
    }

    private Configuration parse() {
        super.initSqlSessionFactory();
        Configuration mappings = sqlSessionFactory.getConfiguration();
        mappings.setEnvironment(null); // prevents access to the first engine's database
        return mappings;
    }
}
