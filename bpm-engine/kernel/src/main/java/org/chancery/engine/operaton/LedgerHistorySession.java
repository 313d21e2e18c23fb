package org.chancery.engine.operaton;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.ibatis.mapping.BoundSql;
import org.apache.ibatis.mapping.ParameterMapping;
import org.apache.ibatis.reflection.Reflector;
import org.apache.ibatis.session.Configuration;
import org.chancery.engine.gate.BoundParameters;
import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.gate.StorableTextValidator;
import org.operaton.bpm.engine.EntityTypes;
import org.operaton.bpm.engine.ProcessEngineException;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.db.DbEntity;
import org.operaton.bpm.engine.impl.db.FlushResult;
import org.operaton.bpm.engine.impl.db.HistoricEntity;
import org.operaton.bpm.engine.impl.db.entitymanager.operation.DbEntityOperation;
import org.operaton.bpm.engine.impl.db.entitymanager.operation.DbOperation;
import org.operaton.bpm.engine.impl.db.entitymanager.operation.DbOperationType;
import org.operaton.bpm.engine.impl.db.sql.BatchDbSqlSession;
import org.operaton.bpm.engine.impl.db.sql.DbSqlSession;
import org.operaton.bpm.engine.impl.db.sql.DbSqlSessionFactory;
import org.operaton.bpm.engine.impl.history.event.HistoryEvent;
import org.operaton.bpm.engine.impl.history.event.UserOperationLogEntryEventEntity;
import org.operaton.bpm.engine.impl.interceptor.Session;
import org.operaton.bpm.engine.impl.interceptor.SessionFactory;
import org.operaton.bpm.engine.impl.persistence.entity.ByteArrayEntity;
import org.operaton.bpm.engine.impl.persistence.entity.HistoricVariableInstanceEntity;
import org.operaton.bpm.engine.repository.ResourceTypes;

/**
 * Writes Operaton's history to the transaction's record instead of the database (ADR 0062). The row images are derived
 * from Operaton's own SQL mappings, so they hold the values that Operaton would have stored.
 */
final class LedgerHistorySession extends BatchDbSqlSession {

    private LedgerHistorySession(DbSqlSessionFactory factory) {
        super(factory);
    }

    /** Returns the factory that replaces the engine's own. */
    static SessionFactory factory(ProcessEngineConfigurationImpl engine) {
        return new SessionFactory() {
            @Override
            public Class<?> getSessionType() {
                return DbSqlSession.class;
            }

            @Override
            public Session openSession() {
                return new LedgerHistorySession(engine.getDbSqlSessionFactory());
            }
        };
    }

    @Override
    public <T extends DbEntity> T selectById(Class<T> type, String id) {
        return HistoricEntity.class.isAssignableFrom(type) ? null : super.selectById(type, id);
    }

    @Override
    public FlushResult executeDbOperations(List<DbOperation> operations) {
        List<DbOperation> stored = new ArrayList<>();
        for (DbOperation operation : operations) {
            if (operation instanceof DbEntityOperation change && isHistory(change.getEntity())) {
                try {
                    record(change.getOperationType(), change.getEntity());
                } catch (SQLException | ReflectiveOperationException e) {
                    throw new ProcessEngineException("history cannot be recorded", e);
                }
                if (isDeploymentLog(change.getEntity())) {
                    stored.add(operation);
                }
            } else {
                stored.add(operation);
            }
        }
        return super.executeDbOperations(stored);
    }

    private static boolean isHistory(DbEntity entity) {
        return entity instanceof HistoricEntity
                || entity instanceof ByteArrayEntity bytes
                        && ResourceTypes.HISTORY.getValue().equals(bytes.getType());
    }

    /** Decisions depend on who deployed a model, so the database keeps these entries too. */
    private static boolean isDeploymentLog(DbEntity entity) {
        return entity instanceof UserOperationLogEntryEventEntity entry
                && EntityTypes.DEPLOYMENT.equals(entry.getEntityType());
    }

    private void record(DbOperationType type, DbEntity entity) throws SQLException, ReflectiveOperationException {
        String statement = switch (type) {
            case INSERT -> dbSqlSessionFactory.getInsertStatement(entity);
            case UPDATE -> dbSqlSessionFactory.getUpdateStatement(entity);
            default -> throw new IllegalStateException("history cannot be deleted");
        };
        Configuration mappings = sqlSession.getConfiguration();
        BoundSql sql = mappings.getMappedStatement(dbSqlSessionFactory.mapStatement(statement))
                .getBoundSql(entity);
        BoundParameters parameters = new BoundParameters();
        Reflector getters = mappings.getReflectorFactory().findForClass(entity.getClass());
        int index = 1;
        for (ParameterMapping parameter : sql.getParameterMappings()) {
            Object value = getters.getGetInvoker(parameter.getProperty()).invoke(entity, null);
            parameters.set(index++, value instanceof String text ? StorableTextValidator.require(text) : value);
        }
        GateTransaction transaction =
                GateTransaction.of(sqlSession.getConnection()).orElseThrow();
        transaction.recordHistory(rootOf(entity), transaction.gate().deriveRowImage(sql.getSql(), parameters));
    }

    /** Returns the root process instance of a history entity, or an empty string. */
    static String rootOf(DbEntity entity) {
        String root = switch (entity) {
            case HistoryEvent event -> event.getRootProcessInstanceId();
            case HistoricVariableInstanceEntity variable -> variable.getRootProcessInstanceId();
            case ByteArrayEntity bytes -> bytes.getRootProcessInstanceId();
            default -> null;
        };
        return Objects.requireNonNullElse(root, "");
    }
}
