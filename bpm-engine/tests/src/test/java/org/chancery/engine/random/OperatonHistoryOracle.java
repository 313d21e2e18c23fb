package org.chancery.engine.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.operaton.SharedMappingsEngineConfiguration;
import org.chancery.engine.recovery.SchemaInstaller;
import org.operaton.bpm.engine.HistoryService;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.ProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.bpmn.deployer.BpmnDeployer;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.cfg.TransactionState;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.impl.db.entitymanager.DbEntityManager;
import org.operaton.bpm.engine.impl.db.sql.BatchDbSqlSession;
import org.operaton.bpm.engine.impl.history.event.HistoricProcessInstanceEventEntity;
import org.operaton.bpm.engine.impl.history.event.HistoryEvent;
import org.operaton.bpm.engine.impl.history.handler.CompositeHistoryEventHandler;
import org.operaton.bpm.engine.impl.history.handler.DbHistoryEventHandler;
import org.operaton.bpm.engine.impl.history.handler.HistoryEventHandler;
import org.operaton.bpm.engine.impl.history.parser.HistoryParseListener;
import org.operaton.bpm.engine.impl.history.producer.CacheAwareHistoryEventProducer;
import org.operaton.bpm.engine.impl.history.producer.HistoryEventProducer;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;
import org.operaton.bpm.engine.rest.dto.history.HistoricActivityInstanceDto;
import org.operaton.bpm.engine.rest.dto.history.HistoricDetailDto;
import org.operaton.bpm.engine.rest.dto.history.HistoricExternalTaskLogDto;
import org.operaton.bpm.engine.rest.dto.history.HistoricIdentityLinkLogDto;
import org.operaton.bpm.engine.rest.dto.history.HistoricIncidentDto;
import org.operaton.bpm.engine.rest.dto.history.HistoricJobLogDto;
import org.operaton.bpm.engine.rest.dto.history.HistoricProcessInstanceDto;
import org.operaton.bpm.engine.rest.dto.history.HistoricTaskInstanceDto;
import org.operaton.bpm.engine.rest.dto.history.HistoricVariableInstanceDto;
import org.operaton.bpm.engine.rest.dto.history.UserOperationLogEntryDto;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets Operaton write its own history of a node's commands, with its own producer, handler and SQL, into a separate
 * database. Install it before the first deployment.
 */
public final class OperatonHistoryOracle implements AutoCloseable {

    private static final ObjectMapper JSON =
            JsonMapper.builderWithJackson2Defaults().build();

    private final ProcessEngine node;
    private final HikariDataSource database = H2ConnectionPool.inMemory();
    private final SharedMappingsEngineConfiguration operaton = new SharedMappingsEngineConfiguration();

    /** Operaton's side of one command. */
    private final class Shadow implements Session {
        final BatchDbSqlSession sql = new BatchDbSqlSession(operaton.getDbSqlSessionFactory());
        final DbEntityManager entities = new DbEntityManager(operaton.getIdGenerator(), sql);
        final Map<Object, HistoryEvent> twins = new IdentityHashMap<>();

        Shadow() {
            Context.getCommandContext()
                    .getTransactionContext()
                    .addTransactionListener(TransactionState.COMMITTED, context -> {
                        entities.flush();
                        sql.commit();
                    });
        }

        @Override
        public void flush() {
            // waits for the node's commit
        }

        @Override
        public void close() {
            sql.close();
        }
    }

    public OperatonHistoryOracle(ProcessEngine node) throws SQLException {
        this.node = node;
        try (Connection connection = database.getConnection()) {
            new SchemaInstaller().create(connection);
            connection.commit();
        }
        operaton.setProcessEngineName("oracle-" + UUID.randomUUID());
        operaton.setDataSource(database);
        operaton.setHistory(ProcessEngineConfiguration.HISTORY_FULL);
        operaton.setIdGenerator(() -> UUID.randomUUID().toString());
        operaton.setMetricsEnabled(false);
        operaton.setHistoryCleanupEnabled(false);
        operaton.buildProcessEngine();

        ProcessEngineConfigurationImpl engine = (ProcessEngineConfigurationImpl) node.getProcessEngineConfiguration();
        engine.getSessionFactories().put(Shadow.class, new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return Shadow.class;
            }

            @Override
            public Session openSession() {
                return new Shadow();
            }
        });
        engine.setHistoryEventProducer(producingTwins(engine.getHistoryEventProducer()));
        engine.getDeployers().stream()
                .filter(BpmnDeployer.class::isInstance)
                .forEach(deployer -> ((BpmnDeployer) deployer)
                        .getBpmnParser()
                        .getParseListeners()
                        .replaceAll(listener -> listener instanceof HistoryParseListener
                                ? new HistoryParseListener(engine.getHistoryEventProducer())
                                : listener));
        engine.getDeploymentCache().setDeployers(engine.getDeployers()); // it has its own copies
        engine.setHistoryEventHandler(new CompositeHistoryEventHandler(engine.getHistoryEventHandler(), twinHandler()));
    }

    private static Shadow shadow() {
        return Context.getCommandContext().getSession(Shadow.class);
    }

    private static HistoryEventProducer producingTwins(HistoryEventProducer ours) {
        HistoryEventProducer theirs = new CacheAwareHistoryEventProducer() {
            @Override
            protected <T extends HistoryEvent> T findInCache(Class<T> type, String id) {
                return shadow().entities.getCachedEntity(type, id);
            }
        };
        return (HistoryEventProducer) Proxy.newProxyInstance(
                HistoryEventProducer.class.getClassLoader(),
                new Class<?>[] {HistoryEventProducer.class},
                (proxy, method, arguments) -> {
                    Object result = method.invoke(ours, arguments);
                    List<?> events = result instanceof List<?> many ? many : List.of(result);
                    Object twin = method.invoke(theirs, arguments);
                    for (int i = 0; i < events.size(); i++) {
                        shadow().twins.put(events.get(i), (HistoryEvent)
                                (twin instanceof List<?> many ? many.get(i) : twin));
                    }
                    return result;
                });
    }

    private static HistoryEventHandler twinHandler() {
        return new DbHistoryEventHandler() {
            @Override
            public void handleEvent(HistoryEvent event) {
                HistoryEvent twin = shadow().twins.remove(event);
                if (event instanceof HistoricProcessInstanceEventEntity process) { // a new case gets its number late
                    ((HistoricProcessInstanceEventEntity) twin).setBusinessKey(process.getBusinessKey());
                }
                super.handleEvent(twin);
            }

            @Override
            protected DbEntityManager getDbEntityManager() {
                return shadow().entities;
            }
        };
    }

    /**
     * Compares what {@code /engine-rest/history} would return, apart from the ids that each side generates for log
     * entries, what is joined from deployments, and job failures, which the node redacts.
     */
    public void assertSameHistory() {
        compare(
                history -> history.createHistoricProcessInstanceQuery().list().stream()
                        .map(HistoricProcessInstanceDto::fromHistoricProcessInstance),
                "processDefinitionName",
                "processDefinitionVersion");
        compare(history -> history.createHistoricActivityInstanceQuery().list().stream()
                .map(activity -> {
                    HistoricActivityInstanceDto dto = new HistoricActivityInstanceDto();
                    HistoricActivityInstanceDto.fromHistoricActivityInstance(dto, activity);
                    return dto;
                }));
        compare(history -> history.createHistoricTaskInstanceQuery().list().stream()
                .map(HistoricTaskInstanceDto::fromHistoricTaskInstance));
        compare(history -> history.createHistoricVariableInstanceQuery().includeDeleted().list().stream()
                .map(HistoricVariableInstanceDto::fromHistoricVariableInstance));
        compare(history ->
                history.createHistoricIncidentQuery().list().stream().map(HistoricIncidentDto::fromHistoricIncident));
        compare(
                history ->
                        history.createHistoricDetailQuery().list().stream().map(HistoricDetailDto::fromHistoricDetail),
                "id");
        compare(
                history -> history.createHistoricIdentityLinkLogQuery().list().stream()
                        .map(HistoricIdentityLinkLogDto::fromHistoricIdentityLink),
                "id");
        compare(
                history ->
                        history.createHistoricJobLogQuery().list().stream().map(HistoricJobLogDto::fromHistoricJobLog),
                "id",
                "jobExceptionMessage");
        compare(
                history -> history.createHistoricExternalTaskLogQuery().list().stream()
                        .map(HistoricExternalTaskLogDto::fromHistoricExternalTaskLog),
                "id");
        compare(
                history -> history.createUserOperationLogQuery().list().stream().map(UserOperationLogEntryDto::map),
                "id");
    }

    private void compare(Function<HistoryService, Stream<?>> query, String... ignored) {
        Function<ProcessEngine, List<String>> entries = engine -> query.apply(engine.getHistoryService())
                .map(dto -> JSON.<ObjectNode>valueToTree(dto)
                        .remove(List.of(ignored))
                        .toString()
                        .replaceAll("\"ciphertext\":[^,}]*", "")) // the oracle's byte arrays are in the node
                .sorted()
                .toList();
        List<String> ours = awaitLoaded(() -> entries.apply(node));
        List<String> theirs = entries.apply(operaton.getProcessEngine());
        if (!ours.equals(theirs)) { // the assertion takes quadratic time
            assertThat(ours).containsExactlyInAnyOrderElementsOf(theirs);
        }
    }

    /** Repeats a query whose history did not load in time, as a client must. A failure with a cause is not repeated. */
    private static List<String> awaitLoaded(Callable<List<String>> query) {
        return await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(5))
                .ignoreExceptionsMatching(e -> e instanceof EngineException.NotCurrent && e.getCause() == null)
                .until(query, Objects::nonNull);
    }

    @Override
    public void close() {
        operaton.getProcessEngine().close();
        database.close();
    }
}
