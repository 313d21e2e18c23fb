package org.chancery.engine.operaton;

import org.chancery.engine.gate.GateTransaction;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;
import org.operaton.bpm.engine.history.HistoricVariableInstance;
import org.operaton.bpm.engine.impl.history.event.HistoricVariableUpdateEventEntity;
import org.operaton.bpm.engine.impl.history.event.HistoryEventTypes;
import org.operaton.bpm.engine.impl.history.handler.DbHistoryEventHandler;
import org.operaton.bpm.engine.impl.persistence.entity.HistoricVariableInstanceEntity;

/** Changes historic variables without loading them first, which {@link LedgerHistorySession} cannot do. */
final class LedgerHistoryEventHandler extends DbHistoryEventHandler {

    @Override
    protected void insertHistoricVariableUpdateEntity(HistoricVariableUpdateEventEntity event) {
        String id = event.getVariableInstanceId();
        if (!event.isEventOfType(HistoryEventTypes.VARIABLE_INSTANCE_CREATE)
                && getDbEntityManager().getCachedEntity(HistoricVariableInstanceEntity.class, id) == null) {
            if (event.isEventOfType(HistoryEventTypes.VARIABLE_INSTANCE_DELETE)) {
                recordDeletion(event);
            } else {
                HistoricVariableInstanceEntity variable = new HistoricVariableInstanceEntity();
                variable.setId(id);
                getDbEntityManager().merge(variable);
            }
        }
        super.insertHistoricVariableUpdateEntity(event);
    }

    /** The variable keeps its last value. */
    private static void recordDeletion(HistoricVariableUpdateEventEntity event) {
        GateTransaction transaction = GateTransactionContext.current().orElseThrow();
        TableDefinition table = transaction.gate().schema().require("ACT_HI_VARINST");
        transaction.recordHistory(
                LedgerHistorySession.rootOf(event),
                new RowImage(
                        table,
                        RowImage.Change.UPDATE,
                        new Object[] {event.getVariableInstanceId()},
                        new int[] {table.indexOf("STATE_")},
                        new Object[] {HistoricVariableInstance.STATE_DELETED}));
    }
}
