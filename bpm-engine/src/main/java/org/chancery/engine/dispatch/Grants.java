package org.chancery.engine.dispatch;

import java.sql.Connection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch.Grant;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.model.DeployedFiles;
import org.chancery.engine.model.Template;

/** Queries what closed cases have granted. */
record Grants(Connection connection, DeployedFiles files) {

    private record Closed(String number, String service, String root, String definition, Instant at) {}

    List<Grant> since(Instant moment, Set<String> facts, int most) {
        return Sql.ask(
                        connection,
                        "select NUMBER_, SERVICE_, ROOT_ID_, DEFINITION_ID_, ENDED_AT_ from CH_CASE where ENDED_AT_ >= ?"
                                + " and STATUS_ in (?, ?) and APPLICANT_ <> ? order by ENDED_AT_ limit ?",
                        row -> new Closed(
                                row.getString(1),
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                Instant.ofEpochMilli(row.getLong(5))),
                        moment,
                        Status.GRANTED,
                        Status.GRANTED_IN_PART,
                        ControlRoom.TWIN.personId(),
                        most)
                .stream()
                .map(closed -> grant(closed, facts))
                .toList();
    }

    private Grant grant(Closed closed, Set<String> facts) {
        Map<String, String> texts = new HashMap<>();
        Sql.ask(
                connection,
                "select NAME_, TEXT_ from ACT_HI_VARINST where PROC_INST_ID_ = ? and TEXT_ is not null",
                row -> texts.put(row.getString(1), row.getString(2)),
                closed.root());
        Map<String, String> issued = new TreeMap<>();
        for (Template template : files.process(closed.definition()).templates().values()) {
            if (template instanceof Template.Issue issue && texts.containsKey(issue.numberIn())) {
                issued.put(issue.register(), texts.get(issue.numberIn()));
            }
        }
        texts.keySet().retainAll(facts);
        return new Grant(closed.number(), closed.service(), closed.at(), issued, texts);
    }
}
