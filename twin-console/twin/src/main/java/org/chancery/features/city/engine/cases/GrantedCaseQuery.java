package org.chancery.features.city.engine.cases;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.model.DeployedModels;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.template.IssueNumberTask;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.city.api.CityCaseService.Grant;

/** Queries what closed cases have granted. */
record GrantedCaseQuery(Connection connection, DeployedModels models, Map<Object, Grant> cache) {

    private record ClosedCase(String number, String service, String root, String definition, Instant at) {}

    List<Grant> findSince(Instant since, Set<String> facts, int limit) {
        return EngineTransaction.of(connection)
                .projection()
                .query(projection -> Jdbc.query(
                        projection,
                        "select NUMBER_, SERVICE_, ROOT_ID_, DEFINITION_ID_, ENDED_AT_ from CH_CASE where ENDED_AT_ >= ?"
                                + " and STATUS_ in (?, ?) and APPLICANT_ <> ? order by ENDED_AT_ limit ?",
                        row -> new ClosedCase(
                                row.getString(1),
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                Instant.ofEpochMilli(row.getLong(5))),
                        since,
                        Status.GRANTED,
                        Status.GRANTED_IN_PART,
                        Actor.TWIN.personId(),
                        limit))
                .stream()
                .map(closed -> cache.computeIfAbsent(List.of(closed, facts), key -> toGrant(closed, facts)))
                .toList();
    }

    private Grant toGrant(ClosedCase closed, Set<String> facts) {
        Map<String, String> texts = EngineTransaction.of(connection).history().findTextVariables(closed.root());
        Map<String, String> issued = new TreeMap<>();
        for (TemplateTask template :
                models.process(closed.definition()).templates().values()) {
            if (template instanceof IssueNumberTask issue && texts.containsKey(issue.numberIn())) {
                issued.put(issue.register(), texts.get(issue.numberIn()));
            }
        }
        texts.keySet().retainAll(facts);
        return new Grant(closed.number(), closed.service(), closed.at(), issued, texts);
    }
}
