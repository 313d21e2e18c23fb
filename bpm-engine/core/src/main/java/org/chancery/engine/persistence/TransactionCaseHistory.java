package org.chancery.engine.persistence;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseHistoryReader;
import org.operaton.bpm.engine.impl.pvm.runtime.ActivityInstanceState;

/** Gives modules the history that {@link CaseHistoryService} reads, within one transaction. */
public record TransactionCaseHistory(Connection connection) implements CaseHistoryReader {

    @Override
    public Map<String, Object> findVariables(String rootId) {
        return CaseHistoryService.findVariables(connection, rootId);
    }

    @Override
    public Map<String, String> findTextVariables(String rootId) {
        return CaseHistoryService.findTextVariables(connection, rootId);
    }

    @Override
    public Map<String, Instant> findValues(String rootId, String name) {
        return CaseHistoryService.findValues(connection, rootId, name);
    }

    @Override
    public List<Participant> findParticipants(String rootId) {
        return CaseHistoryService.findParticipants(connection, rootId);
    }

    @Override
    public List<OpenActivity> findOpenActivities(CaseEntity caseEntity, Optional<Instant> moment) {
        return CaseHistoryService.findOpenActivities(connection, caseEntity, moment);
    }

    @Override
    public String stepsSql() {
        return CaseHistoryService.STEPS;
    }

    @Override
    public String cancelledSql() {
        return "ACT_INST_STATE_ = " + ActivityInstanceState.CANCELED.getStateCode();
    }

    @Override
    public String tokensSql() {
        return "ACT_RU_EXECUTION r where r.PROC_DEF_ID_ = ? and r.IS_EVENT_SCOPE_ = false";
    }

    @Override
    public String incidentsSql() {
        return "ACT_RU_INCIDENT i join ACT_RU_EXECUTION r on r.ID_ = i.PROC_INST_ID_ where i.PROC_DEF_ID_ = ?";
    }
}
