package org.chancery.perf.cluster;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.chancery.engine.fixtures.PostgresServer;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.ProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.cfg.StandaloneProcessEngineConfiguration;
import org.operaton.bpm.engine.impl.persistence.StrongUuidGenerator;
import org.operaton.bpm.engine.repository.DeploymentBuilder;
import org.operaton.bpm.engine.task.Task;

/** Calls unmodified Operaton. As in Chancery, each change names its user. */
record OperatonClient(ProcessEngine engine, String user) implements BenchModel.Client {

    /** The same pool size as a node. */
    private static final int CONNECTIONS = 24;

    /** Starts Operaton with full history and its defaults, apart from UUIDs, which it recommends for production. */
    static ProcessEngine startEngine(String jdbcUrl) {
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl(jdbcUrl);
        pool.setUsername(PostgresServer.USER);
        pool.setAutoCommit(false);
        pool.setMaximumPoolSize(CONNECTIONS);
        StandaloneProcessEngineConfiguration configuration = new StandaloneProcessEngineConfiguration();
        configuration.setDataSource(new HikariDataSource(pool));
        configuration.setDatabaseSchemaUpdate(ProcessEngineConfiguration.DB_SCHEMA_UPDATE_TRUE);
        configuration.setHistory(ProcessEngineConfiguration.HISTORY_FULL);
        configuration.setIdGenerator(new StrongUuidGenerator());
        configuration.setEnforceHistoryTimeToLive(false);
        ProcessEngine engine = configuration.buildProcessEngine();
        for (BenchModel model : BenchModel.values()) {
            DeploymentBuilder deployment = engine.getRepositoryService().createDeployment();
            model.bundle()
                    .resources()
                    .forEach((name, file) -> deployment.addInputStream(name, new ByteArrayInputStream(file)));
            deployment.deploy();
        }
        return engine;
    }

    @Override
    public String start(String process, long serial, Map<String, Object> variables) {
        engine.getIdentityService().setAuthenticatedUserId(user); // for all later calls on this thread
        return engine.getRuntimeService()
                        .startProcessInstanceByKey(process, "case-" + serial, variables)
                        .getId() + " case-" + serial;
    }

    @Override
    public List<String> findTasks(String caseId) {
        return engine.getTaskService().createTaskQuery().processInstanceId(caseId.split(" ")[0]).list().stream()
                .map(Task::getId)
                .toList();
    }

    @Override
    public void claim(String task) {
        engine.getTaskService().claim(task, user);
    }

    @Override
    public void complete(String task, Map<String, Object> variables) {
        engine.getTaskService().complete(task, variables);
    }

    @Override
    public void work(String caseId) {
        work(engine, user, caseId.split(" ")[1]);
    }

    static void work(ProcessEngine engine, String worker, String businessKey) {
        String task = engine.getExternalTaskService()
                .fetchAndLock(1, worker)
                .topic(BenchModel.TOPIC, Duration.ofMinutes(1).toMillis())
                .businessKey(businessKey)
                .execute()
                .getFirst()
                .getId();
        engine.getExternalTaskService().complete(task, worker);
    }
}
