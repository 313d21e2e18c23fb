package org.chancery.engine.casework;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Restoration;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.cluster.Restorations;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.register.RegisterTables;
import org.operaton.bpm.engine.impl.util.ClockUtil;

/**
 * Records the {@code rows-restored} transition, which belongs to no case. It contains the {@code node}, the row counts
 * in {@code tables}, the reason ({@code ground}), and either a {@code role} or {@code by} = {@code operator}. The list
 * of {@code rows} is committed to and stored in the private part, because row keys could link the records of a case.
 */
final class RestorationRecords implements Restorations {

    private static final String REGISTER = "rows-restored";

    private final Transactions transactions;

    RestorationRecords(Transactions transactions) {
        this.transactions = transactions;
    }

    @Override
    public void ordered(Actor administrator, Restoration what) {
        if (!administrator.is(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("integrity.administrators-only", Map.of());
        }
        Acting.as(
                administrator,
                () -> transactions.run(
                        connection -> entered(connection, what, "role", Actor.Role.ADMINISTRATOR.name())));
    }

    @Override
    public void byOperator(Restoration what) {
        transactions.run(connection -> entered(connection, what, "by", "operator"));
    }

    private static boolean entered(Connection connection, Restoration what, String member, String who) {
        boolean first = new RegisterTables(connection).enter(REGISTER, what.id(), what.node());
        if (first) {
            CaseTransitions.annotate(connection, transition(what).with(member, who));
        }
        return first;
    }

    private static Transition transition(Restoration what) {
        Map<String, Long> tables = what.rows().stream()
                .collect(Collectors.groupingBy(Restoration.Row::table, TreeMap::new, Collectors.counting()));
        List<Map<String, Object>> rows = what.rows().stream()
                .map(row -> Map.<String, Object>of(
                        "table", row.table(),
                        "key", row.key(),
                        "columns", row.columns()))
                .toList();
        return new Transition("rows-restored", ClockUtil.getCurrentTime().toInstant())
                .with("node", what.node())
                .with("tables", tables)
                .with("ground", PublicGround.inForm(what.ground()))
                .withholding("rows", rows);
    }
}
