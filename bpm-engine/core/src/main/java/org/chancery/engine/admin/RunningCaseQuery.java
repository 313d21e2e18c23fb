package org.chancery.engine.admin;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.chancery.engine.api.admin.ProcessAdminService.BatchAction;
import org.chancery.engine.api.admin.ProcessAdminService.Request;
import org.chancery.engine.api.admin.ProcessAdminService.Service;
import org.chancery.engine.api.admin.ProcessAdminService.Version;
import org.chancery.engine.spi.sql.Jdbc;

/** Finds the cases that run on each process version, as root or called process. */
record RunningCaseQuery(Connection connection) {

    private static final String RUNNING =
            " from CH_CASE c join ACT_RU_EXECUTION e on e.ROOT_PROC_INST_ID_ = c.ROOT_ID_ and e.ID_ = e.PROC_INST_ID_";
    private static final int SUSPENDED = 2;

    /** Returns all processes with their case counts, ordered by key. */
    List<Service> services() {
        Map<String, long[]> counts = new TreeMap<>();
        Jdbc.query(
                connection,
                "select e.PROC_DEF_ID_, count(distinct c.NUMBER_), count(distinct case when e.SUSPENSION_STATE_ = "
                        + SUSPENDED + " then c.NUMBER_ end)" + RUNNING
                        + " where c.ENDED_AT_ is null group by e.PROC_DEF_ID_",
                row -> counts.put(row.getString(1), new long[] {row.getLong(2), row.getLong(3)}));
        Map<String, List<Version>> versions = new TreeMap<>();
        Jdbc.query(connection, "select KEY_, VERSION_, ID_ from ACT_RE_PROCDEF order by VERSION_ desc", row -> {
            long[] count = counts.getOrDefault(row.getString(3), new long[2]);
            return versions.computeIfAbsent(row.getString(1), key -> new ArrayList<>())
                    .add(new Version(row.getInt(2), row.getString(3), count[0], count[1]));
        });
        return versions.entrySet().stream()
                .map(one -> new Service(
                        one.getKey(),
                        ServiceSuspensionRepository.isSuspended(connection, one.getKey()),
                        List.copyOf(one.getValue())))
                .toList();
    }

    /** Returns the numbers of the cases that a request for a version affects, oldest first. */
    List<String> findAffectedCases(Request request) {
        String state = request.act() == BatchAction.MIGRATE
                ? ""
                : " and e.SUSPENSION_STATE_ " + (request.act() == BatchAction.RESUME ? "= " : "<> ") + SUSPENDED;
        return Jdbc.strings(
                connection,
                "select distinct c.NUMBER_, c.STARTED_AT_" + RUNNING
                        + " join ACT_RE_PROCDEF d on d.ID_ = e.PROC_DEF_ID_" + " where d.KEY_ = ? and d.VERSION_ = ?"
                        + state + " order by c.STARTED_AT_, c.NUMBER_",
                request.subject(),
                request.from());
    }
}
